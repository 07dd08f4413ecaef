package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ClockSkewTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ClusterStatus.ClockSkew clocks = new ClusterStatus.ClockSkew(nanos::get);

    @Test
    void clock_skew_alert_names_the_server_until_the_skew_is_corrected() {
        try (LogCapture log = new LogCapture(ClusterStatus.ClockSkew.class)) {
            clocks.compare(2, TimeUnit.HOURS.toMillis(75));
            clocks.compare(3, -TimeUnit.SECONDS.toMillis(11));
            clocks.compare(2, TimeUnit.HOURS.toMillis(75) + 1);
            assertThat(clocks.alerts())
                    .satisfiesExactly(
                            second -> assertThat(second)
                                    .startsWith("the clock of server 2 is 3 days and 3 hours ahead of this server's"),
                            third -> assertThat(third)
                                    .startsWith("the clock of server 3 is 11 seconds behind this server's"));
            assertThat(clocks.maxSkewMs()).isEqualTo(TimeUnit.HOURS.toMillis(75) + 1);
            assertThat(log.messages()).as("each change is logged once").hasSize(2);
        }
        clocks.compare(2, 40);
        clocks.forget(3);
        assertThat(clocks.alerts()).isEmpty();
        assertThat(clocks.maxSkewMs()).isEqualTo(40);
    }

    @Test
    void statuses_that_arrived_during_a_pause_raise_no_alert_but_a_lasting_difference_does() {
        clocks.compare(2, 0);
        for (int pause = 0; pause < 2; pause++) {
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            for (long ageMs = 60_000; ageMs >= 0; ageMs -= 1_000) {
                clocks.compare(2, -ageMs);
                assertThat(clocks.alerts()).isEmpty();
            }
        }
        clocks.compare(2, -60_000);
        nanos.addAndGet(ClusterStatus.ClockSkew.CONFIRMATION_NANOS);
        clocks.compare(2, -60_000);
        assertThat(clocks.alerts()).hasSize(1);
    }

    @Test
    void skew_at_the_threshold_raises_no_alert() {
        clocks.compare(2, -ClusterStatus.ClockSkew.SKEW_MS_MAX);
        assertThat(clocks.alerts()).isEmpty();
    }
}
