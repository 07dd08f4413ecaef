package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeliveryReportTest {
    private static final long CHANGED = 100;
    private static final long CHANGED_MS = 5_000;

    /**
     * Only keys under {@code db} have changed. {@code db/url} is at version 3, and gray release 2 gives client 7
     * another value for it.
     */
    private static final ExpectedValues EXPECTED = new ExpectedValues() {
        @Override
        public LastChange lastFor(ConfigSubscriber subscriber) {
            return subscriber.prefix().equals("db") || subscriber.prefix().isEmpty()
                    ? new LastChange(CHANGED, CHANGED_MS)
                    : LastChange.NONE;
        }

        @Override
        public @Nullable Integer version(String key) {
            if (!key.startsWith("db/")) {
                return null;
            }
            return "db/url".equals(key) ? 3 : 1;
        }

        @Override
        public Map<String, Integer> gray(ConfigSubscriber subscriber) {
            return subscriber.client() == 7 ? Map.of("db/url", 2) : Map.of();
        }

        /** The gray releases have changed after the zxid that client 8 acknowledged. */
        @Override
        public long grayZxid(SubscriberEntry entry) {
            return entry.subscriber().client() == 8 ? CHANGED + 10 : 0;
        }
    };

    private static SubscriberEntry client(
            int id, String prefix, SubscriberPresence presence, long zxid, DeliveryRemark... rejected) {
        return new SubscriberEntry(
                subscriber(id, prefix, "i" + id), new DeliveryAck(presence, 1, zxid, 0, List.of(rejected)), 0);
    }

    private static ConfigSubscriber subscriber(int id, String prefix, String instance) {
        return new ConfigSubscriber(id, 0, "shop", prefix, "app", instance, "10.0.0.1", Map.of());
    }

    private static DeliveryReport.ClientStatus only(SubscriberEntry entry) {
        return DeliveryReport.of(List.of(entry), EXPECTED).clients().get(0);
    }

    private static DeliveryState of(SubscriberEntry entry) {
        return only(entry).state();
    }

    @Test
    void state_depends_on_presence_and_on_changes_under_the_subscribed_prefix() {
        assertThat(of(client(1, "db", SubscriberPresence.CONNECTED, CHANGED))).isEqualTo(DeliveryState.APPLIED);
        assertThat(of(client(2, "db", SubscriberPresence.CONNECTED, CHANGED - 1)))
                .isEqualTo(DeliveryState.PENDING);
        assertThat(of(client(3, "web", SubscriberPresence.CONNECTED, 5))).isEqualTo(DeliveryState.APPLIED);
        assertThat(of(client(4, "db", SubscriberPresence.LOST, CHANGED))).isEqualTo(DeliveryState.OFFLINE);
    }

    @Test
    void rejection_applies_only_to_the_current_version_of_the_key() {
        assertThat(of(client(
                        1, "db", SubscriberPresence.CONNECTED, CHANGED, DeliveryRemark.decode("db/url", 3, "no URL"))))
                .isEqualTo(DeliveryState.REFUSED);
        assertThat(of(client(
                        2, "db", SubscriberPresence.CONNECTED, CHANGED, DeliveryRemark.decode("db/url", 2, "no URL"))))
                .isEqualTo(DeliveryState.APPLIED);
        assertThat(of(client(
                        3, "db", SubscriberPresence.CONNECTED, CHANGED, DeliveryRemark.decode("web/url", 1, "no URL"))))
                .as("a rejection of a key outside the query")
                .isEqualTo(DeliveryState.APPLIED);
    }

    @Test
    void rejected_deletion_is_reported_as_refused_at_the_current_version() {
        SubscriberEntry entry = client(
                1,
                "db",
                SubscriberPresence.CONNECTED,
                CHANGED,
                DeliveryRemark.decode("db/url", DeliveryRemark.GONE, "is missing"));
        assertThat(of(entry)).isEqualTo(DeliveryState.REFUSED);
        assertThat(only(entry).refused()).containsExactly(DeliveryRemark.decode("db/url", 3, "is missing"));
    }

    @Test
    void most_severe_rejection_reason_determines_the_state() {
        DeliveryRemark overridden = DeliveryRemark.decode("db/url", 3, "overridden by the command line");
        DeliveryRemark restart = DeliveryRemark.decode("db/pool", 1, "needs a restart: Pool is a record");
        assertThat(of(client(1, "db", SubscriberPresence.CONNECTED, CHANGED, overridden)))
                .isEqualTo(DeliveryState.OVERRIDDEN);
        assertThat(of(client(1, "db", SubscriberPresence.CONNECTED, CHANGED, overridden, restart)))
                .isEqualTo(DeliveryState.RESTART);
        assertThat(of(client(
                        1,
                        "db",
                        SubscriberPresence.CONNECTED,
                        CHANGED,
                        restart,
                        DeliveryRemark.decode("db/max", 1, "no Integer"))))
                .isEqualTo(DeliveryState.REFUSED);
    }

    private static DeliveryRemark note(DeliveryRemark.Kind kind, int version) {
        return new DeliveryRemark("db/url", version, kind, "bean 'pool'");
    }

    @Test
    void unconfirmed_note_affects_only_the_version_that_it_refers_to() {
        DeliveryRemark note = note(DeliveryRemark.Kind.UNCONFIRMED, 3);
        SubscriberEntry entry = client(1, "db", SubscriberPresence.CONNECTED, CHANGED, note);
        assertThat(of(entry)).isEqualTo(DeliveryState.UNCONFIRMED);
        assertThat(only(entry).unconfirmed()).containsExactly(note);
        assertThat(only(entry).refused()).isEmpty();
        assertThat(of(client(
                        1,
                        "db",
                        SubscriberPresence.CONNECTED,
                        CHANGED,
                        note(DeliveryRemark.Kind.UNCONFIRMED, DeliveryRemark.GONE))))
                .isEqualTo(DeliveryState.UNCONFIRMED);
        assertThat(of(client(1, "db", SubscriberPresence.CONNECTED, CHANGED, note(DeliveryRemark.Kind.UNCONFIRMED, 2))))
                .isEqualTo(DeliveryState.APPLIED);
        assertThat(of(client(7, "db", SubscriberPresence.CONNECTED, CHANGED, note)))
                .isEqualTo(DeliveryState.GRAY);
        assertThat(of(client(
                        1,
                        "db",
                        SubscriberPresence.CONNECTED,
                        CHANGED,
                        DeliveryRemark.decode("db/url", 3, "unconfirmed: x"))))
                .as("a rejection whose reason merely looks like a note")
                .isEqualTo(DeliveryState.REFUSED);
    }

    @Test
    void subscriber_with_an_unread_note_is_reported_as_applied() {
        SubscriberEntry entry =
                client(1, "db", SubscriberPresence.CONNECTED, CHANGED, note(DeliveryRemark.Kind.UNREAD, 3));
        assertThat(of(entry)).isEqualTo(DeliveryState.APPLIED);
        assertThat(only(entry).unread()).hasSize(1);
    }

    @Test
    void gray_subscriber_is_reported_as_gray_unless_it_rejects_that_value() {
        SubscriberEntry entry = client(7, "db", SubscriberPresence.CONNECTED, CHANGED);
        assertThat(of(entry)).isEqualTo(DeliveryState.GRAY);
        assertThat(only(entry).gray()).containsEntry("db/url", 2);
        assertThat(of(client(
                        7, "db", SubscriberPresence.CONNECTED, CHANGED, DeliveryRemark.decode("db/url", -3, "no URL"))))
                .as("the instance rejected the gray value")
                .isEqualTo(DeliveryState.REFUSED);
        assertThat(of(client(
                        7, "db", SubscriberPresence.CONNECTED, CHANGED, DeliveryRemark.decode("db/url", -4, "no URL"))))
                .as("the rejection concerns another gray release")
                .isEqualTo(DeliveryState.GRAY);
    }

    @Test
    void subscriber_is_pending_until_it_acknowledges_the_gray_release_change() {
        assertThat(of(client(8, "db", SubscriberPresence.CONNECTED, CHANGED + 9)))
                .isEqualTo(DeliveryState.PENDING);
        assertThat(of(client(8, "db", SubscriberPresence.CONNECTED, CHANGED + 10)))
                .isEqualTo(DeliveryState.APPLIED);
    }

    @Test
    void clients_are_sorted_by_instance_name_and_counted_by_state() {
        DeliveryReport report = DeliveryReport.of(
                List.of(
                        client(2, "db", SubscriberPresence.CONNECTED, 1),
                        client(1, "db", SubscriberPresence.CONNECTED, CHANGED)),
                EXPECTED);
        assertThat(report.clients())
                .extracting(each -> each.known().subscriber().instance())
                .containsExactly("i1", "i2");
        assertThat(report.count(DeliveryState.PENDING)).isEqualTo(1);
    }

    @Test
    void since_timestamp_is_the_change_time_unless_the_subscriber_was_paused() {
        AtomicLong now = new AtomicLong(1_000);
        DeliveryTable table = new DeliveryTable(now::get);
        ConfigSubscriber subscriber = subscriber(1, "db", "a");
        table.joined(subscriber, 1);
        table.acknowledge(subscriber, 50, 10, List.of());
        now.set(CHANGED_MS + 30);
        table.acknowledge(subscriber, CHANGED, 10, List.of());
        assertThat(only(table.of(DataTree.empty(), "shop").get(0)).sinceMs())
                .as("applied immediately")
                .isEqualTo(CHANGED_MS);
        now.set(90_000);
        table.acknowledge(subscriber, CHANGED + 1, 10, List.of(), true);
        assertThat(only(table.of(DataTree.empty(), "shop").get(0)).sinceMs())
                .as("a paused instance may also have received this change")
                .isEqualTo(90_000);
    }

    @Test
    void new_client_with_the_same_instance_name_replaces_the_lost_one() {
        AtomicLong now = new AtomicLong();
        DeliveryTable table = new DeliveryTable(now::incrementAndGet);
        ConfigSubscriber killed = subscriber(1, "db", "shop-1");
        ConfigSubscriber other = subscriber(2, "db", "shop-2");
        table.joined(killed, 1);
        table.joined(other, 2);
        table.unregister(killed, false);
        table.unregister(other, false);
        assertThat(table.of(DataTree.empty(), "shop")).hasSize(2);
        ConfigSubscriber successor = subscriber(3, "db", "shop-1");
        table.joined(successor, 3);
        table.unregister(successor, false);
        assertThat(table.of(DataTree.empty(), "shop"))
                .as("only the latest of two lost instances is retained")
                .hasSize(2);
        table.joined(successor, 4);
        assertThat(table.of(DataTree.empty(), "shop"))
                .extracting(each -> each.subscriber().client())
                .containsExactlyInAnyOrder(2L, 3L);
        table.unregister(successor, true);
        assertThat(table.of(DataTree.empty(), "shop"))
                .as("a replaced instance does not reappear after its successor leaves")
                .extracting(each -> each.subscriber().client())
                .containsExactly(2L);
    }

    @Test
    void cleanly_closed_subscriber_does_not_reappear_from_a_peers_lost_entry() {
        AtomicLong now = new AtomicLong(1_000);
        DeliveryTable table = new DeliveryTable(now::get);
        ConfigSubscriber subscriber = subscriber(1, "db", "a");
        table.peerUpdate(2, subscriber, new DeliveryAck(SubscriberPresence.LOST, now.get(), CHANGED, 0, List.of()));
        now.addAndGet(5);
        table.joined(subscriber, 1);
        table.unregister(subscriber, true);
        for (long passed = 0; passed <= DeliveryTable.LOST_MS; passed += 5_000) {
            now.addAndGet(5_000);
            table.evictExpired();
            assertThat(table.of(DataTree.empty(), "shop")).isEmpty();
        }
    }

    @Test
    void subscriber_marked_pending_stays_pending_until_it_acknowledges() {
        DeliveryTable table = new DeliveryTable(() -> 1_000);
        ConfigSubscriber subscriber = subscriber(1, "db", "a");
        table.joined(subscriber, 1);
        table.acknowledge(subscriber, CHANGED, 10, List.of());
        table.markPending(subscriber);
        assertThat(of(table.of(DataTree.empty(), "shop").get(0))).isEqualTo(DeliveryState.PENDING);
        table.acknowledge(subscriber, CHANGED + 7, 10, List.of());
        assertThat(of(table.of(DataTree.empty(), "shop").get(0))).isEqualTo(DeliveryState.APPLIED);
    }
}
