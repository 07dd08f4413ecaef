package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a small Git repository whose build script copies one source file to the jar. */
@Tag("e2e")
class BuildTest {
    @TempDir
    Path dir;

    private Path repository;
    private Path cache;

    @BeforeEach
    void createRepository() throws Exception {
        repository = Files.createDirectory(dir.resolve("repository"));
        cache = dir.resolve("cache");
        Path script = Files.createDirectory(repository.resolve("bin")).resolve("latchkey");
        Files.writeString(script, "#!/bin/sh\nset -e\nmkdir -p module/target\ncp source module/target/latchkey.jar\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Files.writeString(repository.resolve("jvm.options"), "");
        git("init", "--quiet");
    }

    private void commit() throws Exception {
        git("add", "--all");
        git("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--quiet", "--message", "Change");
    }

    private void git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
        command.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    @Test
    void commit_is_built_once_without_touching_the_working_tree() throws Exception {
        Path source = Files.writeString(repository.resolve("source"), "committed");
        commit();
        Files.writeString(source, "edited");

        Build build = Build.of("HEAD", repository, cache);

        assertThat(build.jar()).hasContent("committed");
        assertThat(build.jvmOptions()).startsWith(cache);
        assertThat(source).hasContent("edited");
        Files.writeString(build.jar(), "not rebuilt");
        assertThat(Build.of("HEAD", repository, cache).jar()).hasContent("not rebuilt");
    }

    @Test
    void a_failed_build_is_not_cached() throws Exception {
        commit();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> Build.of("HEAD", repository, cache))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("exit code 1");
        }
    }

    @Test
    void an_unknown_revision_or_an_unbuilt_directory_is_an_error() throws Exception {
        commit();

        assertThatThrownBy(() -> Build.of("--output=file", repository, cache))
                .hasMessageContainingAll("--output=file", "commit");
        assertThatThrownBy(() -> Build.of(repository.toString(), repository, cache))
                .hasMessageContaining("latchkey.jar");
    }
}
