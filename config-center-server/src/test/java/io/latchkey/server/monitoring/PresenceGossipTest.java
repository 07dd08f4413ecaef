package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.peer.PeerGossip;
import io.latchkey.server.peer.PeerStatus;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What one server knows of the clients of another; without a network. */
class PresenceGossipTest {
    private static final int LINK = 1;

    private final Map<Long, PresenceEntry> connected = new HashMap<>();
    private final RemotePresenceTable known = new RemotePresenceTable();
    private long nanos = 1;
    private final PresenceGossip here = new PresenceGossip(
            PeerGossip.NONE,
            PresenceType.SESSIONS,
            new RemotePresenceTable(),
            () -> Map.copyOf(connected),
            () -> nanos);
    private final PresenceGossip there =
            new PresenceGossip(PeerGossip.NONE, PresenceType.SESSIONS, known, Map::of, () -> nanos);

    private List<byte[]> tell(int link) {
        nanos += TimeUnit.SECONDS.toNanos(1);
        List<byte[]> pieces = here.pendingMessages(2, link);
        pieces.forEach(piece -> there.onMessage(1, piece));
        return pieces;
    }

    @Test
    void a_client_is_known_until_it_goes_and_nothing_is_told_twice() {
        connected.put(7L, new PresenceEntry("/10.0.0.1:5000", "ann"));
        tell(LINK);
        assertThat(known.find(7)).isEqualTo(new LocatedPresence(1, new PresenceEntry("/10.0.0.1:5000", "ann")));
        assertThat(tell(LINK)).isEmpty();
        connected.put(7L, new PresenceEntry("/10.0.0.1:5001", "ann"));
        tell(LINK);
        assertThat(known.find(7)).isEqualTo(new LocatedPresence(1, new PresenceEntry("/10.0.0.1:5001", "ann")));
        connected.clear();
        tell(LINK);
        assertThat(known.find(7)).isNull();
    }

    @Test
    void thousands_come_in_pieces_and_again_on_another_link() {
        for (long id = 1; id <= 1_000; id++) {
            connected.put(id, new PresenceEntry("/10.0.0.1:" + id, ""));
        }
        assertThat(tell(LINK))
                .allMatch(piece -> piece.length <= PeerStatus.BYTES_MAX)
                .hasSizeGreaterThan(5);
        assertThat(known.find(1_000)).isNotNull();
        there.onPeerLost(1);
        assertThat(known.find(1_000)).isNull();
        tell(LINK + 1);
        assertThat(known.find(1)).isNotNull();
    }

    @Test
    void whoever_has_missed_very_many_is_told_of_everybody() {
        connected.put(1L, new PresenceEntry("/10.0.0.1:1", ""));
        tell(LINK);
        connected.clear();
        for (long id = 2; id <= 12_000; id++) {
            connected.put(id, new PresenceEntry("/10.0.0.1:" + id, ""));
        }
        tell(LINK);
        assertThat(known.find(1)).isNull();
        assertThat(known.find(2)).isNotNull();
        assertThat(known.find(12_000)).isNotNull();
        connected.remove(2L);
        assertThat(tell(LINK)).as("then only of changes again").hasSize(1);
        assertThat(known.find(2)).isNull();
    }

    @Test
    void a_piece_that_is_cut_off_tells_what_is_whole_in_it() {
        connected.put(7L, new PresenceEntry("/10.0.0.1:5000", "ann"));
        nanos += TimeUnit.SECONDS.toNanos(1);
        byte[] piece = here.pendingMessages(2, LINK).get(1);
        for (int length = 0; length < piece.length; length++) {
            there.onMessage(1, Arrays.copyOf(piece, length));
        }
        assertThat(known.find(7)).isNull();
        there.onMessage(1, piece);
        assertThat(known.find(7)).isNotNull();
    }
}
