package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.monitoring.MetricHistory.Sample;
import io.latchkey.zab.core.Zxid;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    private static final long START_MS = 1_000_000;

    private final MetricHistory history = new MetricHistory();

    @Test
    void commit_rate_is_per_second_and_restarts_with_each_epoch() {
        history.sample(START_MS, Zxid.of(1, 100), 3, 0);
        assertThat(history.samples()).isEmpty();
        history.sample(START_MS + 10_000, Zxid.of(1, 600), 4, 7);
        history.sample(START_MS + 20_000, Zxid.of(2, 30), 5, 8);
        assertThat(history.samples()).containsExactly(new Sample(50, 4, 7), new Sample(3, 5, 8));
        assertThat(history.lastSampleMs()).isEqualTo(START_MS + 20_000);
    }

    @Test
    void six_hours_of_samples_are_retained() {
        int samples = 2_200;
        for (int i = 0; i <= samples; i++) {
            history.sample(START_MS + i * 10_000L, Zxid.of(1, i), i, 0);
        }
        assertThat(history.samples())
                .hasSize(2_160)
                .extracting(Sample::sessions)
                .startsWith(41L, 42L)
                .endsWith((long) samples);
    }
}
