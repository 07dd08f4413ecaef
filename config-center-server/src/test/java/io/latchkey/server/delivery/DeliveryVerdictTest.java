package io.latchkey.server.delivery;

import static io.latchkey.server.delivery.DeliveryState.APPLIED;
import static io.latchkey.server.delivery.DeliveryState.OFFLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.api.delivery.Verdict;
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
                false,
                false);
    }

    private static Verdict verdict(boolean complete, ClientStatus... clients) {
        return DeliveryVerdict.of(
                new DeliveryReport(List.of(clients), List.of()),
                subscriber -> subscriber.labels().containsKey(DENIED),
                complete,
                NOW_MS);
    }

    private static Verdict withApplied(ClientStatus other) {
        return verdict(true, instance("a", APPLIED, 0), other);
    }

    @Test
    void success_needs_a_connected_instance() {
        assertThat(verdict(true)).isEqualTo(Verdict.NO_INSTANCES);
        assertThat(verdict(true, instance("a", OFFLINE, 60_000))).isEqualTo(Verdict.NO_INSTANCES);
        assertThat(verdict(true, instance("a", APPLIED, 0))).isEqualTo(Verdict.APPLIED);
    }

    @Test
    void an_offline_instance_counts_while_it_may_reconnect_or_is_denied() {
        assertThat(withApplied(instance("b", OFFLINE, 29_999))).isEqualTo(Verdict.PENDING);
        assertThat(withApplied(instance("b", OFFLINE, 30_000))).isEqualTo(Verdict.APPLIED_WHERE_CONNECTED);
        assertThat(withApplied(instance("b", OFFLINE, 60_000, DENIED))).isEqualTo(Verdict.PENDING);
    }

    /** Returns the status of an instance that went offline at 50 s, for version 2 with zxid 7. */
    private static ClientStatus lost(long acknowledged, long committedMs, DeliveryRemark... remarks) {
        ConfigSubscriber subscriber = instance("b", OFFLINE, 0).known().subscriber();
        DeliveryAck ack = new DeliveryAck(SubscriberPresence.LOST, 50_000, acknowledged, 0, List.of(remarks));
        ExpectedValues wanted = new ExpectedValues() {
            @Override
            public LastChange lastFor(ConfigSubscriber any) {
                return new LastChange(7, committedMs);
            }

            @Override
            public Integer version(String key) {
                return 2;
            }

            @Override
            public Map<String, Integer> gray(ConfigSubscriber any) {
                return Map.of();
            }

            @Override
            public long grayZxid(SubscriberEntry any) {
                return 0;
            }
        };
        return DeliveryReport.of(List.of(new SubscriberEntry(subscriber, ack, 0)), wanted)
                .clients()
                .getFirst();
    }

    @Test
    void an_instance_that_the_change_may_have_crashed_keeps_counting() {
        DeliveryRemark refusal = new DeliveryRemark("pool", 2, DeliveryRemark.Kind.REFUSED, "invalid");

        assertThat(withApplied(lost(6, 49_000))).isEqualTo(Verdict.PENDING);
        assertThat(withApplied(lost(7, 49_000, refusal))).isEqualTo(Verdict.PENDING);
        assertThat(withApplied(lost(7, 49_000))).isEqualTo(Verdict.APPLIED_WHERE_CONNECTED);
        assertThat(withApplied(lost(6, 51_000))).isEqualTo(Verdict.APPLIED_WHERE_CONNECTED);
    }

    @Test
    void the_revoked_identity_of_a_connected_instance_is_ignored() {
        assertThat(withApplied(instance("a", OFFLINE, 0, DENIED))).isEqualTo(Verdict.APPLIED);
    }

    @Test
    void an_incomplete_report_can_only_prove_a_failure() {
        assertThat(verdict(false, instance("a", APPLIED, 0))).isEqualTo(Verdict.PENDING);
        assertThat(verdict(false, instance("a", DeliveryState.RESTART, 0))).isEqualTo(Verdict.NOT_APPLIED);
    }
}
