package io.latchkey.client.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.election.QueueElection.JoinFailureLogger;
import io.latchkey.client.testing.LogCapture;
import org.junit.jupiter.api.Test;

class JoinFailureLoggerTest {
    @Test
    void each_failure_reason_is_logged_once_until_the_candidate_rejoins() {
        JoinFailureLogger logger = new JoinFailureLogger("captain");
        try (LogCapture log = new LogCapture(QueueElection.class)) {
            logger.end();
            assertThat(log.messages()).isEmpty();
            logger.report("no connection in time; last trouble: /127.0.0.1:2181: no answer for 3433 ms");
            logger.report("no connection in time; last trouble: b.example/10.0.0.2:2181: no answer for 3501 ms");
            logger.report("no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            logger.report("no connection in time; last trouble: b.example/10.0.0.2:2181: no answer for 3502 ms");
            assertThat(log.messages())
                    .containsExactly(
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: no answer for 3433 ms",
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            log.clear();
            logger.end();
            logger.end();
            logger.report("no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
            assertThat(log.messages())
                    .containsExactly(
                            "rejoined election captain",
                            "cannot join election captain; retrying:"
                                    + " no connection in time; last trouble: /127.0.0.1:2181: Connection refused");
        }
    }
}
