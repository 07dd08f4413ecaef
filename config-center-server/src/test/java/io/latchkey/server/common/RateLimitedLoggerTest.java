package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RateLimitedLoggerTest {
    private final LogCapture capture = new LogCapture(RateLimitedLoggerTest.class);
    private long seconds;
    private final RateLimitedLogger log = new RateLimitedLogger(
            LoggerFactory.getLogger(RateLimitedLoggerTest.class), () -> TimeUnit.SECONDS.toNanos(seconds));

    @AfterEach
    void close() {
        capture.close();
    }

    private void eachSecondFor(int duration, String message) {
        for (long end = seconds + duration; seconds < end; seconds++) {
            log.warn("trouble", message);
        }
    }

    @Test
    void warning_repeated_for_a_day_is_logged_with_increasing_intervals() {
        eachSecondFor(86_400, "x");
        assertThat(capture.messages()).hasSizeBetween(20, 30);
        assertThat(capture.messages().subList(0, 3))
                .containsExactly("x", "x (59 similar messages suppressed)", "x (359 similar messages suppressed)");
    }

    @Test
    void new_message_reset_or_quiet_period_restarts_the_backoff() {
        eachSecondFor(3_600, "x");
        int before = capture.messages().size();
        eachSecondFor(10, "y");
        assertThat(capture.messages()).hasSize(before + 1);
        log.reset("trouble");
        eachSecondFor(1, "y");
        assertThat(capture.messages()).hasSize(before + 2);
        eachSecondFor(3_600, "y");
        int then = capture.messages().size();
        seconds += TimeUnit.NANOSECONDS.toSeconds(RateLimitedLogger.RESET_NANOS) + 1;
        eachSecondFor(1, "y");
        assertThat(capture.messages()).hasSize(then + 1);
    }

    @Test
    void warn_if_persistent_logs_only_after_ten_seconds() {
        log.warnIfPersistent("start", "x");
        seconds = 9;
        log.warnIfPersistent("start", "x");
        assertThat(capture.messages()).isEmpty();
        seconds = 10;
        log.warnIfPersistent("start", "x");
        assertThat(capture.messages()).containsExactly("x");
    }
}
