package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the output of bin/latchkey-sim. */
class SimMainTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Test
    void multi_seed_run_prints_a_summary() throws InterruptedException {
        assertThat(run("--seeds", "3", "--first-seed", "7", "--jobs", "2", "--nodes", "3", "--profile", "stalls"))
                .isZero();
        assertThat(output())
                .containsPattern("seeds: 3, violations: 0, simulated hours: 0\\.\\d, speed: \\d+ times real time");
    }

    @Test
    void first_30_seeds_have_no_violation() throws InterruptedException {
        assertNoViolation(new Seeds(1, 30));
    }

    @Test
    @Tag("e2e")
    void seeds_31_to_100_have_no_violation() throws InterruptedException {
        assertNoViolation(new Seeds(31, 100));
    }

    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void new_seeds_have_no_violation() throws InterruptedException {
        assertNoViolation(Seeds.forLongRun(10_000));
    }

    /** The output includes the replay command of each failed seed. */
    private void assertNoViolation(Seeds seeds) throws InterruptedException {
        int exitCode = run("--seeds", "" + seeds.count(), "--first-seed", "" + seeds.first(), "--jobs", "2");
        System.out.print(output());
        assertThat(exitCode).as("exit code, with this output:%n%s", output()).isZero();
    }

    @Test
    void coverage_option_reports_reached_and_unreachable_cells() throws InterruptedException {
        assertThat(run("--seed", "1", "--coverage")).isZero();
        assertThat(output())
                .contains("  Propose of an equal epoch at FOLLOWING BROADCAST")
                .contains("  Propose of a higher epoch at FOLLOWING BROADCAST: unreachable, because a leader")
                .contains("| `SESSION_EXPIRED` | a session expires |")
                .containsPattern("\\d+ of \\d+ legal cells of message x phase x epoch seen");
    }

    @Test
    void help_prints_usage_and_exits_with_zero() throws InterruptedException {
        assertThat(run("--help")).isZero();
        assertThat(output())
                .startsWith("usage: bin/latchkey-sim")
                .contains("mixed, crashes, flapping, stalls, snapshots");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--nodes 4|--nodes must be 1, 3, 5, or 7 for five and two observers",
                "--nodes 9|--nodes must be from 1 to 7, not 9",
                "--seeds many|--seeds needs a whole number, not many",
                "--seeds|--seeds needs a value",
                "--profile fine|--profile must be one of mixed, crashes, flapping, stalls, snapshots,"
                        + " changes, stale, partitions, not fine",
                "--speed 2|unknown option --speed"
            })
    void invalid_arguments_print_the_reason_and_usage(String line, String message) throws InterruptedException {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(output()).startsWith("latchkey-sim: " + message).contains("usage:");
    }

    @Test
    void replay_command_includes_only_overridden_options() {
        Setup drawn = Setup.of(17);
        assertThat(drawn.replay()).isEqualTo("bin/latchkey-sim --seed 17");
        int other = drawn.size() == 3 ? 5 : 3;
        assertThat(drawn.withNodes(other).replay()).isEqualTo("bin/latchkey-sim --seed 17 --nodes " + other);
        FaultProfile profile = drawn.profile() == FaultProfile.STALLS ? FaultProfile.CRASHES : FaultProfile.STALLS;
        assertThat(drawn.withProfile(profile).replay())
                .isEqualTo("bin/latchkey-sim --seed 17 --profile " + profile.option());
    }

    private int run(String... args) throws InterruptedException {
        return SimMain.run(args, new PrintStream(bytes, true, StandardCharsets.UTF_8));
    }

    private String output() {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
