package io.latchkey.zab.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineStatus.DurationCounts;
import org.junit.jupiter.api.Test;

/** Tests the histogram's bucket boundaries. */
class DurationCountsTest {
    @Test
    void bucket_upper_bounds_are_inclusive() {
        for (int bucket = 0; bucket < DurationCounts.BUCKETS - 1; bucket++) {
            DurationCounts counts = new DurationCounts();
            long bound = Math.round(DurationCounts.boundSeconds(bucket) * 1e9);
            counts.record(bound);
            counts.record(bound + 1);
            assertThat(counts.count(bucket)).as("up to %d ns", bound).isEqualTo(1);
            assertThat(counts.count(bucket + 1)).isEqualTo(1);
            assertThat(counts.sumSeconds()).isEqualTo((2 * bound + 1) / 1e9);
        }
    }

    @Test
    void zero_and_one_hour_fall_into_the_first_and_last_bucket() {
        DurationCounts counts = new DurationCounts();
        counts.record(0);
        counts.record(3_600_000_000_000L);
        assertThat(counts.count(0)).isEqualTo(1);
        assertThat(counts.count(DurationCounts.BUCKETS - 1)).isEqualTo(1);
        assertThat(DurationCounts.boundSeconds(3)).isEqualTo(0.001);
        assertThat(DurationCounts.boundSeconds(DurationCounts.BUCKETS - 1)).isInfinite();
    }
}
