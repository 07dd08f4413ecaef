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
    private final ActiveAlerts alerts = new ActiveAlerts();
    private final CredentialReaper.JumpFilteringClock time = new CredentialReaper.JumpFilteringClock(
            () -> wallMs, () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs), alerts);

    private void advance(long ms) {
        wallMs += ms;
        elapsedMs += ms;
    }

    @Test
    void clock_jump_raises_an_alert_and_takes_effect_after_a_day() {
        for (long jumpMs : new long[] {DAY_MS, -DAY_MS}) {
            long beforeMs = time.nowMs();
            wallMs += jumpMs;
            assertThat(time.nowMs()).isEqualTo(beforeMs);
            assertThat(alerts.active()).singleElement().asString().contains("jumped by " + jumpMs / 1_000 + " s");
            advance(HOUR_MS);
            assertThat(time.nowMs()).isEqualTo(beforeMs + HOUR_MS);
            advance(DAY_MS);
            assertThat(time.nowMs()).isEqualTo(wallMs);
            assertThat(alerts.active()).isEmpty();
        }
    }

    @Test
    void clock_jump_reverted_within_a_day_has_no_effect() {
        wallMs += DAY_MS;
        time.nowMs();
        advance(DAY_MS - HOUR_MS);
        wallMs -= DAY_MS;
        assertThat(time.nowMs()).isEqualTo(wallMs);
        advance(2 * HOUR_MS);
        assertThat(time.nowMs()).isEqualTo(wallMs);
    }

    @Test
    void small_clock_steps_apply_immediately() {
        wallMs += 30_000;
        assertThat(time.nowMs()).isEqualTo(wallMs);
    }
}
