package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ActiveAlertsTest {
    private long nanos;
    private final ActiveAlerts alerts = new ActiveAlerts(() -> nanos);

    @Test
    void alert_stays_active_until_it_is_cleared() {
        assertThat(alerts.raise("disk", "full")).isTrue();
        assertThat(alerts.raise("disk", "full")).as("duplicate alert").isFalse();
        nanos += TimeUnit.DAYS.toNanos(1);
        assertThat(alerts.active()).containsExactly("full");
        assertThat(alerts.clear("disk")).isTrue();
        assertThat(alerts.clear("disk")).isFalse();
        assertThat(alerts.active()).isEmpty();
    }

    @Test
    void transient_alert_expires_when_it_stops_recurring() {
        alerts.raiseTransient("clients", "one too many");
        nanos += TimeUnit.MINUTES.toNanos(4);
        alerts.raiseTransient("clients", "one too many");
        nanos += TimeUnit.MINUTES.toNanos(4);
        assertThat(alerts.active()).containsExactly("one too many");
        nanos += TimeUnit.MINUTES.toNanos(2);
        assertThat(alerts.active()).isEmpty();
    }

    @Test
    void alerts_from_sources_are_included_without_duplicates() {
        alerts.raise("a", "same");
        alerts.addSource("source", () -> List.of("same", "other"));
        assertThat(alerts.active()).containsExactly("same", "other");
    }
}
