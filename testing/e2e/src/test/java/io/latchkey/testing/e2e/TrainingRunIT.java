package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's training runs, which create the AOT caches on the first start of an installation. */
class TrainingRunIT {
    @TempDir
    Path dir;

    private Path launcher;
    private Path lib;

    @BeforeEach
    void install() throws IOException {
        launcher = Files.createDirectories(dir.resolve("home/bin")).resolve("latchkey");
        lib = Files.createDirectory(dir.resolve("home/lib"));
        Files.copy(Repository.DISTRIBUTION.resolve("bin/latchkey"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Program.JAR, lib.resolve("latchkey.jar"));
    }

    /** Returns the environment for a JDK whose {@code java} first runs the given shell code. */
    private Map<String, String> jdk(String code) throws IOException {
        Path java = Files.createDirectories(dir.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n" + code + "\nexec '" + Program.java() + "' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return Map.of("JAVA_HOME", dir.resolve("jdk").toString());
    }

    /** Runs the launcher in a pipe, which stays open for as long as any process has inherited it. */
    private String run(Map<String, String> environment, int exitCode, String arguments) throws Exception {
        List<String> command = List.of(
                "bash", "-c", "set -o pipefail; \"$0\" " + arguments + " 2>&1 9>&1 200>&1 | cat", launcher.toString());
        try (Program program = Program.start(Files.createTempFile(dir, "output", ""), command, environment)) {
            assertThat(program.awaitExit()).as(program.output()).isEqualTo(exitCode);
            return program.output();
        }
    }

    private File cache() {
        File[] caches = lib.toFile().listFiles((_, name) -> name.endsWith(".jsa"));
        assertThat(caches).hasSize(1);
        return caches[0];
    }

    @Tag("e2e")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void first_command_creates_the_cache_for_later_ones(int cores) throws Exception {
        String options = "-XX:ActiveProcessorCount=" + cores;
        // At its usual low priority, the training run would starve beside other tests.
        Path nice = Files.writeString(
                Files.createDirectory(dir.resolve("path")).resolve("nice"), "#!/bin/sh\nexec \"$@\"\n");
        assertThat(nice.toFile().setExecutable(true)).isTrue();
        String path = nice.getParent() + ":" + System.getenv("PATH");
        assertThat(run(Map.of("LATCHKEY_COMMAND_JAVA_OPTS", options, "PATH", path), 0, "--version"))
                .startsWith("Latchkey");

        Waiting.until("the training run has written the cache", () -> cache().length() > 0);
        assertThat(run(Map.of("LATCHKEY_COMMAND_JAVA_OPTS", options + " -Xlog:class+load"), 0, "--version"))
                .contains("io.latchkey.cli.Main source: shared objects file");
    }

    @Tag("e2e")
    @ParameterizedTest
    @ValueSource(strings = {"--version", "server --help"})
    void hanging_training_run_delays_no_program_and_is_not_repeated(String arguments) throws Exception {
        Files.createFile(Files.createDirectory(dir.resolve("home/conf")).resolve("jvm.options"));
        Path runs = Files.createFile(dir.resolve("runs"));
        Map<String, String> jdk = jdk("case $* in *AOTCacheOutput*) echo $$ >>'" + runs + "' && exec sleep 600; esac");

        run(jdk, 0, arguments);
        Waiting.until("the training run has started", () -> runs.toFile().length() > 0);
        run(jdk, 0, arguments);

        assertThat(Files.readAllLines(runs))
                .singleElement()
                .satisfies(
                        pid -> assertThat(ProcessHandle.of(Long.parseLong(pid)).map(ProcessHandle::destroy))
                                .as("the training run was still running")
                                .contains(true));
    }

    @Tag("e2e")
    @Test
    void explicit_training_run_reports_its_failure() throws Exception {
        assertThat(run(jdk("case $* in *AOTCacheOutput*) exit 1; esac"), 1, "--create-cache"))
                .contains("training run", "failed");
    }

    @Tag("e2e")
    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_402-b06", "17.0.19+10", "24+36"})
    void older_java_is_rejected_with_the_required_version(String version) throws Exception {
        assertThat(run(jdk("echo 'openjdk full version \"" + version + "\"' >&2; exit"), 1, "--version"))
                .contains(version, "Java 25 or later");
    }

    @Tag("long")
    @Test
    void training_run_ignores_the_production_settings_and_jvm_options() throws Exception {
        Path real = Files.createDirectory(dir.resolve("real"));
        Files.writeString(
                Files.createDirectory(dir.resolve("home/conf")).resolve("jvm.options"),
                Files.readString(Repository.DISTRIBUTION.resolve("conf/jvm.options"))
                        + "-Xmx256m -XX:TieredStopAtLevel=1 -Xlog:gc:file=" + real + "/options-%p\n");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS", "-Xlog:gc:file=" + real + "/variable-%p",
                "LATCHKEY_DATA_LOG_DIR", real.resolve("journal").toString());

        run(environment, 0, "server --create-cache");

        assertThat(real).isEmptyDirectory();
        assertThat(cache()).isNotEmpty();
    }

    @Tag("long")
    @Test
    void rehearsal_started_without_the_launcher_ignores_environment_settings() throws Exception {
        Path journal = dir.resolve("journal");
        List<String> command = List.of(
                "sh",
                "-c",
                "exec \"$0\" -XX:TieredStopAtLevel=1 -jar \"$1\" server --data-dir \"$2\" --client-port 0"
                        + " --http-port 0 --rehearse --end-with " + Integer.MAX_VALUE,
                Program.java(),
                Program.JAR.toString(),
                dir.resolve("data").toString());
        Map<String, String> environment = Map.of("LATCHKEY_DATA_LOG_DIR", journal.toString(), "LATCHKEY_ID", "7");
        try (Program server = Program.start(dir.resolve("output"), command, environment)) {
            assertThat(server.awaitExit()).as(server.output()).isZero();
            assertThat(server.output()).contains("server 1 of [1] is accepting");
        }
        assertThat(journal).doesNotExist();
    }
}
