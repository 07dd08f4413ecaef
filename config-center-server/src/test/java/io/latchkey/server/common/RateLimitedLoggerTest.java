package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RateLimitedLoggerTest {
    private final LogCapture told = new LogCapture(RateLimitedLoggerTest.class);
    private long seconds;
    private final RateLimitedLogger log = new RateLimitedLogger(
            LoggerFactory.getLogger(RateLimitedLoggerTest.class), () -> TimeUnit.SECONDS.toNanos(seconds));

    @AfterEach
    void close() {
        told.close();
    }

    private void eachSecondFor(int more, String message) {
        for (long end = seconds + more; seconds < end; seconds++) {
            log.warn("trouble", message);
        }
    }

    @Test
    void a_day_of_the_same_trouble_takes_few_lines() {
        eachSecondFor(86_400, "x");
        assertThat(told.messages()).hasSizeBetween(20, 30);
        assertThat(told.messages().subList(0, 3))
                .containsExactly("x", "x (59 similar messages suppressed)", "x (359 similar messages suppressed)");
    }

    @Test
    void another_text_comes_soon_and_so_does_trouble_that_was_over() {
        eachSecondFor(3_600, "x");
        int before = told.messages().size();
        eachSecondFor(10, "y");
        assertThat(told.messages()).hasSize(before + 1);
        log.reset("trouble");
        eachSecondFor(1, "y");
        assertThat(told.messages()).hasSize(before + 2);
        eachSecondFor(3_600, "y");
        int then = told.messages().size();
        seconds += TimeUnit.NANOSECONDS.toSeconds(RateLimitedLogger.RESET_NANOS) + 1;
        eachSecondFor(1, "y");
        assertThat(told.messages()).hasSize(then + 1);
    }

    @Test
    void what_is_usual_for_a_moment_is_told_if_it_lasts() {
        log.warnIfPersistent("start", "x");
        seconds = 9;
        log.warnIfPersistent("start", "x");
        assertThat(told.messages()).isEmpty();
        seconds = 10;
        log.warnIfPersistent("start", "x");
        assertThat(told.messages()).containsExactly("x");
    }
}
