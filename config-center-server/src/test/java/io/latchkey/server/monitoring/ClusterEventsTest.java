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

    private void see(int leader, Set<Integer> members, Set<Integer> linked) {
        events.observe(new Observation(++now, 1, leader, members, linked));
    }

    private List<String> told() {
        return events.newest().stream()
                .map(told -> told.event().kind() + " " + told.event().server())
                .toList();
    }

    @Test
    void a_start_and_the_first_leader_are_events() {
        see(-1, Set.of(), Set.of());
        see(-1, THREE, Set.of(2));
        see(3, THREE, Set.of(2, 3));
        assertThat(told()).containsExactly("LEADER 3", "STARTED 1");
    }

    @Test
    void a_leader_that_goes_and_comes_back_is_told_once_each() {
        see(3, THREE, Set.of(2, 3));
        see(-1, THREE, Set.of(2));
        see(2, THREE, Set.of(2));
        see(2, THREE, Set.of(2, 3));
        assertThat(told()).containsExactly("UP 3", "LEADER 2", "DOWN 3", "LEADER 3", "STARTED 1");
    }

    @Test
    void nobody_new_leads_after_an_election_that_the_same_server_wins() {
        see(3, THREE, Set.of(2, 3));
        see(0, THREE, Set.of(2, 3));
        see(3, THREE, Set.of(2, 3));
        assertThat(told()).containsExactly("LEADER 3", "STARTED 1");
    }

    @Test
    void who_has_left_is_not_down() {
        see(1, THREE, Set.of(2, 3));
        see(1, Set.of(1, 2, 4), Set.of(2, 4));
        assertThat(told()).containsExactly("LEFT 3", "JOINED 4", "LEADER 1", "STARTED 1");
    }

    @Test
    void the_oldest_go_first() {
        for (int i = 0; i < ClusterEvents.RETAINED_MAX + 10; i++) {
            see(1 + i % 2, THREE, Set.of(2, 3));
        }
        assertThat(events.newest()).hasSize(ClusterEvents.RETAINED_MAX);
        assertThat(events.newest().get(0))
                .extracting(ClusterEvents.ReportedEvent::event)
                .isEqualTo(new ClusterEvent(now, ClusterEventType.LEADER, 2, 1));
    }

    /** One more server, and a link to it. */
    private final class Other {
        private final int id;
        private final ClusterEvents seen = new ClusterEvents();
        private final ClusterEventGossip exchange = new ClusterEventGossip(PeerGossip.NONE, seen);

        private Other(int id) {
            this.id = id;
        }

        private void see(int leader, Integer... linked) {
            seen.observe(new Observation(++now, id, leader, THREE, Set.of(linked)));
        }

        private void tell(Other other, int link) {
            exchange.pendingMessages(other.id, link).forEach(piece -> other.exchange.onMessage(id, piece));
        }

        private List<String> told() {
            return seen.newest().stream()
                    .map(told -> told.event().kind() + " " + told.event().server() + " " + told.seenBy())
                    .toList();
        }
    }

    @Test
    void all_servers_tell_the_same_and_one_that_was_down_hears_what_it_has_missed() {
        Other one = new Other(1);
        Other two = new Other(2);
        one.see(3, 2, 3);
        two.see(3, 1, 3);
        one.see(2, 2);
        two.see(2, 1);
        one.tell(two, 1);
        two.tell(one, 1);
        assertThat(one.told()).isEqualTo(two.told());
        assertThat(one.told())
                .containsExactly(
                        "DOWN 3 [1, 2]", "LEADER 2 [1, 2]", "STARTED 2 [2]", "LEADER 3 [1, 2]", "STARTED 1 [1]");
        one.tell(two, 1); // what it has heard itself
        assertThat(one.exchange.pendingMessages(2, 1))
                .as("nothing is told twice")
                .isEmpty();

        Other three = new Other(3); // its memory is empty
        three.see(2, 1, 2);
        two.tell(three, 1);
        three.tell(two, 1);
        assertThat(three.told())
                .isEqualTo(two.told())
                .hasSize(6)
                .startsWith("STARTED 3 [3]", "DOWN 3 [1, 2]", "LEADER 2 [1, 2, 3]");
    }

    @Test
    void many_events_come_in_pieces_and_what_is_cut_off_does_no_harm() {
        Other one = new Other(1);
        Other two = new Other(2);
        for (int i = 0; i < 2 * ClusterEvents.RETAINED_MAX; i++) {
            one.see(1 + i % 2, 2, 3);
        }
        List<byte[]> pieces = one.exchange.pendingMessages(2, 1);
        assertThat(pieces).hasSizeGreaterThan(2).allMatch(piece -> piece.length <= PeerStatus.BYTES_MAX);
        two.exchange.onMessage(1, Arrays.copyOf(pieces.get(0), 20));
        assertThat(two.seen.newest()).hasSize(1);
        pieces.forEach(piece -> two.exchange.onMessage(1, piece));
        assertThat(two.seen.newest()).hasSize(ClusterEvents.RETAINED_MAX);
    }
}
