package io.latchkey.server.security.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.ActiveAlerts;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClockJumpTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long DAY_MS = 24 * HOUR_MS;

    private long wallMs = 1_000 * DAY_MS;
    private long elapsedMs;
    private final ActiveAlerts attention = new ActiveAlerts();
    private final CredentialReaper.JumpFilteringClock time = new CredentialReaper.JumpFilteringClock(
            () -> wallMs, () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs), attention);

    private void pass(long ms) {
        wallMs += ms;
        elapsedMs += ms;
    }

    @Test
    void a_jump_counts_a_day_later_if_nobody_takes_it_back() {
        for (long jumpMs : new long[] {DAY_MS, -DAY_MS}) {
            long beforeMs = time.nowMs();
            wallMs += jumpMs;
            assertThat(time.nowMs()).isEqualTo(beforeMs);
            assertThat(attention.active()).singleElement().asString().contains("jumped by " + jumpMs / 1_000 + " s");
            pass(HOUR_MS);
            assertThat(time.nowMs()).isEqualTo(beforeMs + HOUR_MS);
            pass(DAY_MS);
            assertThat(time.nowMs()).isEqualTo(wallMs);
            assertThat(attention.active()).isEmpty();
        }
    }

    @Test
    void a_clock_that_is_put_right_has_never_counted() {
        wallMs += DAY_MS;
        time.nowMs();
        pass(DAY_MS - HOUR_MS);
        wallMs -= DAY_MS;
        assertThat(time.nowMs()).isEqualTo(wallMs);
        pass(2 * HOUR_MS);
        assertThat(time.nowMs()).isEqualTo(wallMs);
    }

    @Test
    void small_steps_are_followed() {
        wallMs += 30_000;
        assertThat(time.nowMs()).isEqualTo(wallMs);
    }
}
