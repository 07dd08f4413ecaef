package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's training runs, which create the class archives on the first start of an installation. */
@Tag("long")
class TrainingRunIT {
    @TempDir
    Path dir;

    @Test
    void training_run_ignores_the_production_settings_and_jvm_options() throws Exception {
        Path home = Files.createDirectory(dir.resolve("home"));
        Path real = Files.createDirectory(dir.resolve("real"));
        Path launcher = Files.createDirectory(home.resolve("bin")).resolve("latchkey");
        Path lib = Files.createDirectory(home.resolve("lib"));
        Files.copy(Repository.DISTRIBUTION.resolve("bin/latchkey"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Program.JAR, lib.resolve("latchkey.jar"));
        Files.writeString(
                Files.createDirectory(home.resolve("conf")).resolve("jvm.options"),
                Files.readString(Repository.DISTRIBUTION.resolve("conf/jvm.options"))
                        + "-Xmx256m -XX:TieredStopAtLevel=1 -Xlog:gc:file=" + real + "/options-%p\n");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS", "-Xlog:gc:file=" + real + "/variable-%p",
                "LATCHKEY_DATA_LOG_DIR", real.resolve("journal").toString());

        List<String> command = List.of(launcher.toString(), "server", "--help");
        try (Program program = Program.start(dir.resolve("output"), command, environment)) {
            assertThat(program.awaitExit()).as(program.output()).isZero();
        }

        try (Stream<Path> written = Files.list(real);
                Stream<Path> installed = Files.list(lib)) {
            assertThat(written.map(file -> file.getFileName().toString().replaceAll("-\\d+", "")))
                    .as("the files of the real JVM, which only printed its help")
                    .containsExactlyInAnyOrder("options", "variable");
            assertThat(installed.filter(file -> file.toString().endsWith(".jsa")))
                    .singleElement()
                    .satisfies(archive -> assertThat(archive).isNotEmptyFile());
        }
    }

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
