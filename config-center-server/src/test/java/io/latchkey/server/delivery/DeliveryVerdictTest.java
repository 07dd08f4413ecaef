package io.latchkey.server.delivery;

import static io.latchkey.server.delivery.DeliveryState.APPLIED;
import static io.latchkey.server.delivery.DeliveryState.OFFLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.delivery.DeliveryReport.ClientStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeliveryVerdictTest {
    private static final long NOW_MS = 100_000;
    private static final String DENIED = "denied";

    private static ClientStatus instance(String name, DeliveryState state, long ageMs, String... labels) {
        ConfigSubscriber subscriber = new ConfigSubscriber(
                1, 0, "orders", "", "shop", name, "", labels.length == 0 ? Map.of() : Map.of(labels[0], ""));
        DeliveryAck ack = new DeliveryAck(SubscriberPresence.CONNECTED, 0, 0, 0, List.of());
        return new ClientStatus(
                new SubscriberEntry(subscriber, ack, 0),
                state,
                NOW_MS - ageMs,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                false);
    }

    private static DeliveryVerdict verdict(boolean complete, ClientStatus... clients) {
        return DeliveryVerdict.of(
                new DeliveryReport(List.of(clients), List.of()),
                subscriber -> subscriber.labels().containsKey(DENIED),
                complete,
                NOW_MS);
    }

    private static DeliveryVerdict withApplied(ClientStatus other) {
        return verdict(true, instance("a", APPLIED, 0), other);
    }

    @Test
    void success_needs_a_connected_instance() {
        assertThat(verdict(true)).isEqualTo(DeliveryVerdict.NO_INSTANCES);
        assertThat(verdict(true, instance("a", OFFLINE, 60_000))).isEqualTo(DeliveryVerdict.NO_INSTANCES);
        assertThat(verdict(true, instance("a", APPLIED, 0))).isEqualTo(DeliveryVerdict.APPLIED);
    }

    @Test
    void an_offline_instance_counts_while_it_may_reconnect_or_is_denied() {
        assertThat(withApplied(instance("b", OFFLINE, 29_999))).isEqualTo(DeliveryVerdict.PENDING);
        assertThat(withApplied(instance("b", OFFLINE, 30_000))).isEqualTo(DeliveryVerdict.APPLIED_WHERE_CONNECTED);
        assertThat(withApplied(instance("b", OFFLINE, 60_000, DENIED))).isEqualTo(DeliveryVerdict.PENDING);
    }

    @Test
    void the_revoked_identity_of_a_connected_instance_is_ignored() {
        assertThat(withApplied(instance("a", OFFLINE, 0, DENIED))).isEqualTo(DeliveryVerdict.APPLIED);
    }

    @Test
    void an_incomplete_report_can_only_prove_a_failure() {
        assertThat(verdict(false, instance("a", APPLIED, 0))).isEqualTo(DeliveryVerdict.PENDING);
        assertThat(verdict(false, instance("a", DeliveryState.RESTART, 0))).isEqualTo(DeliveryVerdict.NOT_APPLIED);
    }
}
