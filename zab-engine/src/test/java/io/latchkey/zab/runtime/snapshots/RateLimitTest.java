package io.latchkey.zab.runtime.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitTest {
    private static final long MS = 1_000_000;

    private final AtomicLong now = new AtomicLong();
    private final RateLimit limit = new RateLimit(1_000_000, now::get); // one byte per microsecond

    @Test
    void pause_is_proportional_to_the_bytes_written() {
        assertThat(limit.pauseNanos(2_000)).isEqualTo(2 * MS);
        now.addAndGet(2 * MS);
        assertThat(limit.pauseNanos(3_000)).isEqualTo(3 * MS);
    }

    @Test
    void slow_work_is_not_followed_by_a_pause() {
        limit.pauseNanos(2_000);
        now.addAndGet(12 * MS);
        assertThat(limit.pauseNanos(2_000)).isNotPositive();
        assertThat(limit.pauseNanos(9_000)).isEqualTo(MS);
    }

    @Test
    void burst_after_an_idle_period_is_bounded() {
        limit.pauseNanos(1_000);
        now.addAndGet(3_600_000 * MS);
        assertThat(limit.pauseNanos(20_000)).isZero();
        assertThat(limit.pauseNanos(5_000)).isEqualTo(5 * MS);
    }
}
