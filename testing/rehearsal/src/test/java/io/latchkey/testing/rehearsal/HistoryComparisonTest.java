package io.latchkey.testing.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.faults.check.Verdict;
import io.latchkey.testing.faults.history.LockHold;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryComparisonTest {
    private static String entry(long token, String outcome) {
        return """
                {"name": "orders/java", "token": "%d", "outcome": "%s", "lost": %s}""".formatted(token, outcome, outcome.equals("SESSION_EXPIRED"));
    }

    private static Verdict compare(boolean lost, Operation operation, String... entries) throws IOException {
        HistoryComparison comparison = new HistoryComparison();
        comparison.compare(
                List.of(new LockHold("java", "orders/java", 7, 0, 1, lost)),
                "{\"holds\": [" + String.join(",", entries) + "]}",
                Instant.EPOCH,
                operation,
                operation == Operation.DEPLOY ? Set.of("java") : Set.of());
        return comparison.result.verdict();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  STOP_MAJORITY, SESSION_EXPIRED, VALID
            true,  STOP_MAJORITY, SESSION_CLOSED,  INVALID
            true,  STOP_MAJORITY, RELEASED,        INVALID
            true,  STOP_MAJORITY, HELD,            INVALID
            true,  STOP_MAJORITY, UNKNOWN,         INVALID
            true,  START_EMPTY,   UNKNOWN,         VALID
            false, PUBLISH,       RELEASED,        VALID
            false, PUBLISH,       HELD,            VALID
            false, PUBLISH,       SESSION_CLOSED,  INVALID
            false, KILL_SERVER,   SESSION_EXPIRED, INVALID
            false, DEPLOY,        SESSION_CLOSED,  VALID
            false, DEPLOY,        SESSION_EXPIRED, INVALID
            false, STOP_MAJORITY, SESSION_EXPIRED, VALID
            false, STOP_MAJORITY, SESSION_CLOSED,  INVALID
            """)
    void recorded_outcome_must_match_what_the_application_observed(
            boolean lost, Operation operation, String outcome, Verdict expected) throws IOException {
        assertThat(compare(lost, operation, entry(7, outcome))).isEqualTo(expected);
    }

    @Test
    void hold_with_a_successor_must_have_ended() throws IOException {
        assertThat(compare(false, Operation.PUBLISH, entry(7, "HELD"), entry(8, "RELEASED")))
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void hold_must_not_be_missing_outside_a_declared_gap() throws IOException {
        assertThat(compare(false, Operation.START_EMPTY)).isEqualTo(Verdict.INVALID);
    }
}
