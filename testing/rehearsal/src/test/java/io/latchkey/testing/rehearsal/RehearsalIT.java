package io.latchkey.testing.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class RehearsalIT {
    @Tag("long")
    @Test
    void applications_survive_a_denial_and_a_rolling_restart() throws Exception {
        rehearse(6, List.of(Operation.REMOVE_READ_RULE, Operation.RESTART_SERVERS));
    }

    /** Omits the upgrade and the downgrade, which build an earlier commit and so require the Git history. */
    @Test
    @Tag("long")
    void applications_survive_every_operation_in_a_random_order() throws Exception {
        long seed = Long.getLong("test.seed", 6);
        List<Operation> operations = Operation.plan(new Random(seed));
        operations.removeIf(Operation::changesVersion);
        rehearse(seed, operations);
    }

    /** The wait is generous, because the speed of the machine is not the subject. */
    private static void rehearse(long seed, List<Operation> operations) throws Exception {
        List.of("curl", "haproxy", "node", "openssl", "promtool", "python3", "unshare")
                .forEach(Tools::require);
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
                        "--seed=" + seed,
                        "--operations="
                                + operations.stream().map(Operation::toString).collect(Collectors.joining(",")),
                        "--wait-max=30",
                        "--output=" + results)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int exitCode = process.waitFor();
            assertThat(Files.readString(output))
                    .as("seed %d, operations %s", seed, operations)
                    .contains("Verdict: valid");
            assertThat(exitCode).isZero();
        } finally {
            process.destroy();
        }
    }
}
