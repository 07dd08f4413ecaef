package io.latchkey.testing.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.faults.check.CheckResult;
import io.latchkey.testing.faults.check.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvariantsTest {
    private final Invariants invariants = new Invariants(Duration.ofNanos(50));

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            values in order         | PUBLISH       | READ 30 30 old LIVE; READ 31 31 new LIVE       |
            a default               | START_EMPTY   | READ 30 30 default STALE                       | published values
            a superseded value      | PUBLISH       | READ 30 30 new LIVE; READ 31 31 old LIVE       | published values
            a withheld value        | PUBLISH       | READ 10 10 new LIVE                            | published values
            two leaders             | STOP_MAJORITY | HELD 1 9 dispatcher 1; HELD 5 6 dispatcher 2   | mutual exclusion
            a lower fencing token   | START_EMPTY   | HELD 1 2 dispatcher 2; HELD 5 6 dispatcher 1   | fencing tokens
            a failed routine call   | UPGRADE       | FAILED 1 2 dispatcher error                    | availability
            a briefly failed call   | FILL_DISK     | FAILED 1 2 dispatcher error                    |
            a loss with a quorum    | FILL_DISK     | LOST 1 2 dispatcher 1                          | availability
            a loss without a quorum | STOP_MAJORITY | LOST 1 2 dispatcher 1                          |
            a long interruption     | KILL_SERVER   | HELD 1 2 dispatcher 1; HELD 60 61 dispatcher 2 | availability
            a tick that ran twice   | DEPLOY        | RAN 1 1 job 7; RAN 2 2 job 7                   | once per tick
            a missed tick           | DEPLOY        | RAN 1 1 job 7; RAN 2 2 job 9                   | once per tick
            a tick without a quorum | STOP_MAJORITY | RAN 1 1 job 7; RAN 2 2 job 9                   |
            """)
    void reports_exactly_the_violated_invariant(String name, Operation operation, String lines, String violated) {
        invariants.published(0, "old");
        invariants.published(20, "new");
        invariants.performed(operation, 0, 100);
        List<Observation> observations = Stream.of(lines.split("; "))
                .map(line -> Observation.parse("java", "@ " + line, 0))
                .toList();

        assertThat(invariants.check(observations, List.of()).results())
                .as(name)
                .filteredOn(result -> result.verdict() == Verdict.INVALID)
                .extracting(CheckResult::name)
                .isEqualTo(Stream.ofNullable(violated).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "java, 20, 30, VALID",
        "java, 20, 90, VALID",
        "java, 0, 1, INVALID",
        "java, 70, 90, INVALID",
        "python, 20, 30, INVALID"
    })
    void a_restart_excuses_only_an_overlapping_wait_of_that_application(
            String restarted, long start, long end, Verdict verdict) {
        invariants.restarted(restarted, start, end);
        invariants.performed(Operation.DOWNGRADE, 0, 100);
        List<Observation> observations = List.of(
                Observation.parse("java", "@ HELD 1 2 dispatcher 1", 0),
                Observation.parse("java", "@ HELD 60 61 dispatcher 2", 0));

        assertThat(invariants.check(observations, List.of()).results())
                .filteredOn(result -> result.name().equals("availability"))
                .extracting(CheckResult::verdict)
                .containsExactly(verdict);
    }

    @ParameterizedTest
    @CsvSource({"7, 1000, 2000, VALID", "8, 1000, 2000, INVALID", "7, 1500, 2000, INVALID", "7, 1000, 1500, INVALID"})
    void history_must_cover_each_observed_hold(int token, int startMs, int endMs, Verdict verdict) throws Exception {
        Observation held = Observation.parse("java", "@ HELD 1000000000 2000000000 job 7", 0);
        String json = """
                {"holds": [{"name": "job", "token": "%d", "startMs": %d, "endMs": %d, "outcome": "RELEASED"}]}""".formatted(token, startMs, endMs);

        invariants.history.compare(
                Invariants.holds(List.of(held)), json, Instant.EPOCH, Operation.START_EMPTY, Set.of());

        assertThat(invariants.history.result.verdict()).isEqualTo(verdict);
    }

    @Test
    void a_run_without_observations_is_not_valid() {
        assertThat(invariants.check(List.of(), List.of()).verdict()).isEqualTo(Verdict.UNKNOWN);
    }
}
