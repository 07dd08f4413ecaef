package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.monitoring.ClusterEvent.ClusterEventType;
import io.latchkey.server.monitoring.ClusterEvents.Observation;
import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterEventsTest {
    private static final Set<Integer> THREE = Set.of(1, 2, 3);

    private final ClusterEvents events = new ClusterEvents();
    private long now;

    private void observe(int leader, Set<Integer> members, Set<Integer> linked) {
        events.observe(new Observation(++now, 1, leader, members, linked));
    }

    private List<String> summaries() {
        return events.newest().stream()
                .map(summaries ->
                        summaries.event().kind() + " " + summaries.event().server())
                .toList();
    }

    @Test
    void server_start_and_first_leader_are_recorded() {
        observe(-1, Set.of(), Set.of());
        observe(-1, THREE, Set.of(2));
        observe(3, THREE, Set.of(2, 3));
        assertThat(summaries()).containsExactly("LEADER 3", "STARTED 1");
    }

    @Test
    void leader_failure_and_return_are_each_recorded_once() {
        observe(3, THREE, Set.of(2, 3));
        observe(-1, THREE, Set.of(2));
        observe(2, THREE, Set.of(2));
        observe(2, THREE, Set.of(2, 3));
        assertThat(summaries()).containsExactly("UP 3", "LEADER 2", "DOWN 3", "LEADER 3", "STARTED 1");
    }

    @Test
    void reelection_of_the_same_leader_is_not_an_event() {
        observe(3, THREE, Set.of(2, 3));
        observe(0, THREE, Set.of(2, 3));
        observe(3, THREE, Set.of(2, 3));
        assertThat(summaries()).containsExactly("LEADER 3", "STARTED 1");
    }

    @Test
    void removed_member_is_recorded_as_left_not_down() {
        observe(1, THREE, Set.of(2, 3));
        observe(1, Set.of(1, 2, 4), Set.of(2, 4));
        assertThat(summaries()).containsExactly("LEFT 3", "JOINED 4", "LEADER 1", "STARTED 1");
    }

    @Test
    void oldest_events_are_evicted_at_the_retention_limit() {
        for (int i = 0; i < ClusterEvents.RETAINED_MAX + 10; i++) {
            observe(1 + i % 2, THREE, Set.of(2, 3));
        }
        assertThat(events.newest()).hasSize(ClusterEvents.RETAINED_MAX);
        assertThat(events.newest().get(0))
                .extracting(ClusterEvents.ReportedEvent::event)
                .isEqualTo(new ClusterEvent(now, ClusterEventType.LEADER, 2, 1));
    }

    /** A server with its event log and gossip. */
    private final class Server {
        private final int id;
        private final ClusterEvents seen = new ClusterEvents();
        private final ClusterEventGossip exchange = new ClusterEventGossip(PeerGossip.NONE, seen);

        private Server(int id) {
            this.id = id;
        }

        private void observe(int leader, Integer... linked) {
            seen.observe(new Observation(++now, id, leader, THREE, Set.of(linked)));
        }

        private void gossipTo(Server other, int link) {
            exchange.pendingMessages(other.id, link).forEach(message -> other.exchange.onMessage(id, message));
        }

        private List<String> summaries() {
            return seen.newest().stream()
                    .map(summaries ->
                            summaries.event().kind() + " " + summaries.event().server() + " " + summaries.seenBy())
                    .toList();
        }
    }

    @Test
    void gossip_converges_event_logs_and_catches_up_a_restarted_server() {
        Server one = new Server(1);
        Server two = new Server(2);
        one.observe(3, 2, 3);
        two.observe(3, 1, 3);
        one.observe(2, 2);
        two.observe(2, 1);
        one.gossipTo(two, 1);
        two.gossipTo(one, 1);
        assertThat(one.summaries()).isEqualTo(two.summaries());
        assertThat(one.summaries())
                .containsExactly(
                        "DOWN 3 [1, 2]", "LEADER 2 [1, 2]", "STARTED 2 [2]", "LEADER 3 [1, 2]", "STARTED 1 [1]");
        one.gossipTo(two, 1); // sends the events that it has just received
        assertThat(one.exchange.pendingMessages(2, 1))
                .as("no update is sent twice")
                .isEmpty();

        Server three = new Server(3); // starts with an empty event log
        three.observe(2, 1, 2);
        two.gossipTo(three, 1);
        three.gossipTo(two, 1);
        assertThat(three.summaries())
                .isEqualTo(two.summaries())
                .hasSize(6)
                .startsWith("STARTED 3 [3]", "DOWN 3 [1, 2]", "LEADER 2 [1, 2, 3]");
    }

    @Test
    void events_are_gossiped_in_bounded_messages_and_truncation_is_tolerated() {
        Server one = new Server(1);
        Server two = new Server(2);
        for (int i = 0; i < 2 * ClusterEvents.RETAINED_MAX; i++) {
            one.observe(1 + i % 2, 2, 3);
        }
        List<byte[]> messages = one.exchange.pendingMessages(2, 1);
        assertThat(messages).hasSizeGreaterThan(2).allMatch(message -> message.length <= PeerStatus.BYTES_MAX);
        two.exchange.onMessage(1, Arrays.copyOf(messages.get(0), 20));
        assertThat(two.seen.newest()).hasSize(1);
        messages.forEach(message -> two.exchange.onMessage(1, message));
        assertThat(two.seen.newest()).hasSize(ClusterEvents.RETAINED_MAX);
    }

    @Test
    void gossip_ends_after_more_events_than_are_retained() {
        Server one = new Server(1);
        Server two = new Server(2);
        for (int i = 0; i < ClusterEvents.RETAINED_MAX; i++) {
            one.observe(1 + i % 2, 2);
            two.observe(1 + i % 2, 1);
        }
        for (int round = 0; round < 2; round++) {
            one.gossipTo(two, 1);
            two.gossipTo(one, 1);
        }
        assertThat(one.exchange.pendingMessages(2, 1)).isEmpty();
        assertThat(two.exchange.pendingMessages(1, 1)).isEmpty();

        one.observe(2);
        one.gossipTo(two, 1);
        assertThat(two.summaries()).startsWith("DOWN 2 [1]");
    }
}
