package io.latchkey.testing.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class RehearsalIT {
    /** The wait is generous, because the speed of the machine is not the subject. */
    @Test
    void applications_survive_a_full_disk_a_denial_a_rolling_restart_and_a_restore() throws Exception {
        List.of("curl", "node", "openssl", "promtool", "python3", "unshare").forEach(Tools::require);
        Path results = Files.createDirectories(Path.of("target", "test-output").toAbsolutePath());
        Path output = results.resolve("rehearsal.txt");
        Process process = new ProcessBuilder(
                        "unshare",
                        "--map-root-user",
                        "--mount",
                        System.getProperty("java.home") + "/bin/java",
                        Build.JVM_OPTION,
                        "-Dlatchkey.home=" + Repository.ROOT,
                        "--class-path=" + System.getProperty("java.class.path"),
                        RehearsalCommand.class.getName(),
                        "--seed=6",
                        "--operations=fill-disk,remove-read-rule,restart-servers,start-empty",
                        "--wait-max=30",
                        "--output=" + results)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int exitCode = process.waitFor();
            assertThat(Files.readString(output)).contains("Verdict: valid");
            assertThat(exitCode).isZero();
        } finally {
            process.destroy();
        }
    }
}
