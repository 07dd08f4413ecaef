package io.latchkey.client.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.election.QueueElection.JoinFailureLogger;
import io.latchkey.client.testing.LogCapture;
import org.junit.jupiter.api.Test;

class AbsenceLogTest {
    @Test
    void a_reason_is_told_once_until_there_is_a_place_again() {
        JoinFailureLogger absence = new JoinFailureLogger("captain");
        try (LogCapture log = new LogCapture(QueueElection.class)) {
            absence.end();
            assertThat(log.messages()).isEmpty();
            absence.report("no connection in time; last trouble: /127.0.0.1:2181: no answer for 3433 ms");
            absence.report("no connection in time; last trouble: b.example/10.0.0.2:2181: no answer for 3501 ms");
            absence.report("no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            absence.report("no connection in time; last trouble: b.example/10.0.0.2:2181: no answer for 3502 ms");
            assertThat(log.messages())
                    .containsExactly(
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: no answer for 3433 ms",
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            log.clear();
            absence.end();
            absence.end();
            absence.report("no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            assertThat(log.messages())
                    .containsExactly(
                            "rejoined election captain",
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
        }
    }
}
