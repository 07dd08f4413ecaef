package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.monitoring.MetricHistory.Sample;
import io.latchkey.zab.core.Zxid;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    private static final long BEGIN = 1_000_000;

    private final MetricHistory figures = new MetricHistory();

    @Test
    void commits_are_counted_a_second_and_each_epoch_begins_anew() {
        figures.sample(BEGIN, Zxid.of(1, 100), 3, 0);
        assertThat(figures.samples()).isEmpty();
        figures.sample(BEGIN + 10_000, Zxid.of(1, 600), 4, 7);
        figures.sample(BEGIN + 20_000, Zxid.of(2, 30), 5, 8);
        assertThat(figures.samples()).containsExactly(new Sample(50, 4, 7), new Sample(3, 5, 8));
        assertThat(figures.lastSampleMs()).isEqualTo(BEGIN + 20_000);
    }

    @Test
    void six_hours_are_kept() {
        int samples = 2_200;
        for (int i = 0; i <= samples; i++) {
            figures.sample(BEGIN + i * 10_000L, Zxid.of(1, i), i, 0);
        }
        assertThat(figures.samples())
                .hasSize(2_160)
                .extracting(Sample::sessions)
                .startsWith(41L, 42L)
                .endsWith((long) samples);
    }
}
