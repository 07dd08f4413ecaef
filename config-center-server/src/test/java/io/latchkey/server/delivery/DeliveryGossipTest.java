package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.peer.PeerStatus;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Gossip about subscribers between two servers, without a network. */
class DeliveryGossipTest {
    private static final int LINK = 1;

    private final DeliveryTable first = new DeliveryTable(() -> 1);
    private final DeliveryTable second = new DeliveryTable(() -> 2);
    private final DeliveryGossip firstGossip = new DeliveryGossip(first);
    private final DeliveryGossip secondGossip = new DeliveryGossip(second);

    private static ConfigSubscriber client(long id) {
        return new ConfigSubscriber(id, 1, "shop", "", "app", "app-" + id, "127.0.0.1", Map.of("zone", "a"));
    }

    private void gossip() {
        firstGossip.pendingMessages(2, LINK).forEach(message -> secondGossip.onMessage(1, message));
    }

    private static DeliveryAck only(DeliveryTable table) {
        List<SubscriberEntry> entries = table.of(DataTree.empty(), "shop");
        assertThat(entries).hasSize(1);
        return entries.get(0).receipt();
    }

    @Test
    void acknowledgments_are_gossiped_once_per_link() {
        ConfigSubscriber client = client(7);
        first.joined(client, 1);
        gossip();
        assertThat(only(second).zxid()).isZero();
        first.acknowledge(client, 5, 100, List.of(DeliveryRemark.decode("a", 2, "no number")));
        gossip();
        assertThat(only(second)).isEqualTo(only(first));
        assertThat(firstGossip.pendingMessages(2, LINK))
                .as("no update is sent twice")
                .isEmpty();
        secondGossip.onPeerLost(1);
        firstGossip.pendingMessages(2, LINK + 1).forEach(message -> secondGossip.onMessage(1, message));
        assertThat(only(second)).as("a new link receives the full state").isEqualTo(only(first));
    }

    @Test
    void a_change_in_progress_on_another_event_loop_does_not_delay_earlier_changes() {
        List<Runnable> duringChange = new ArrayList<>();
        DeliveryTable table = new DeliveryTable(() -> {
            duringChange.forEach(Runnable::run); // The table reads the clock in the middle of a change.
            return 1;
        });
        DeliveryGossip sender = new DeliveryGossip(table);
        Runnable send = () -> sender.pendingMessages(2, LINK).forEach(message -> secondGossip.onMessage(1, message));
        send.run();
        table.joined(client(7), 1);

        duringChange.add(send);
        table.joined(client(8), 2);
        assertThat(second.of(DataTree.empty(), "shop")).hasSize(1);

        send.run();
        assertThat(second.of(DataTree.empty(), "shop")).hasSize(2);
    }

    @Test
    void subscribers_of_a_lost_server_are_lost_until_they_reconnect() {
        first.joined(client(7), 1);
        gossip();
        secondGossip.onPeerLost(1);
        assertThat(only(second).presence()).isEqualTo(SubscriberPresence.LOST);
        second.joined(client(7), 2);
        assertThat(only(second).presence()).isEqualTo(SubscriberPresence.CONNECTED);
    }

    /** The link's other listeners must still be notified of the loss. */
    @Test
    void loss_of_a_peer_that_sent_no_gossip_is_tolerated() {
        secondGossip.onPeerLost(1);
        secondGossip.onMessage(
                1,
                DeliveryGossip.DeliveryGossipCodec.receipt(
                                client(7).id(),
                                new DeliveryAck(SubscriberPresence.LOST, 1, 1, 1, List.of()),
                                new ArrayList<>())
                        .getBytes());
        assertThat(second.of(DataTree.empty(), "shop")).isEmpty();
    }

    @Test
    void subscriber_identities_are_gossiped_to_other_servers() {
        Caller caller = ClientPortAuthorizer.withIdentity(
                new Caller(List.of(new Id("ip", "127.0.0.1")), false), Identity.token("abc"));
        List<SubscriberIdentity> identities =
                List.of(SubscriberIdentity.onClientPort(caller), SubscriberIdentity.overHttp(Identity.user("ann")));
        identities.forEach(identity -> first.joined(client(7).authenticatedAs(identity), 1));

        gossip();

        assertThat(second.of(DataTree.empty(), "shop"))
                .extracting(entry -> entry.subscriber().identity())
                .containsExactlyInAnyOrderElementsOf(identities);
    }

    private void reject(ConfigSubscriber client, int keys, String prefix) {
        first.joined(client, 1);
        first.acknowledge(
                client,
                5,
                0,
                IntStream.range(0, keys)
                        .mapToObj(i -> DeliveryRemark.decode(
                                prefix + i, 2, (i % 2 == 0 ? "needs a restart: " : "") + "x".repeat(300)))
                        .toList());
    }

    @Test
    void a_report_that_exceeds_one_message_has_the_same_status_on_every_server() {
        reject(client(7), 99, "key");

        for (byte[] message : firstGossip.pendingMessages(2, LINK)) {
            assertThat(message.length).isLessThanOrEqualTo(PeerStatus.BYTES_MAX);
            secondGossip.onMessage(1, message);
            assertThat(second.of(DataTree.empty(), "shop"))
                    .allMatch(entry -> entry.receipt().refused().size() == 99);
        }

        assertThat(only(second).zxid()).isEqualTo(5);
        assertThat(only(second).refused())
                .map(each -> each.key() + each.kind())
                .hasSameElementsAs(only(first).refused().stream()
                        .map(each -> each.key() + each.kind())
                        .toList());
    }

    @Test
    void a_report_that_exceeds_the_gossip_limit_acknowledges_nothing() {
        reject(client(7), 99, "k".repeat(500));
        gossip();
        assertThat(only(second).zxid()).isZero();
    }

    @Test
    void a_full_report_over_http_confirms_no_other_key() {
        reject(
                new ConfigSubscriber(7, HttpSubscribers.FEED, "shop", "", "app", "one", "127.0.0.1", Map.of()),
                100,
                "key");
        gossip();
        assertThat(only(second).incompleteUpTo()).isEqualTo(Long.MAX_VALUE);
    }
}
