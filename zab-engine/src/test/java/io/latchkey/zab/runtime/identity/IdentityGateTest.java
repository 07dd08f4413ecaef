package io.latchkey.zab.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.storage.ServerIdentity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdentityGateTest {
    private static final int PEER = 2;
    private static final long LINK = 1;

    private final IdentityGate gate = new IdentityGate(PeerTransport.none(), ServerIdentity.NONE);
    private final List<String> events = new ArrayList<>();

    /** A valid frame of another kind than an identity report. */
    private final byte[] frame = PeerCodec.numbers(PeerCodec.SNAPSHOT_START, 1, 2, 3, 4, 5);

    @BeforeEach
    void connect() {
        gate.start(new PeerTransport.Listener() {
            @Override
            public void onLinkUp(int peer, long link) {
                events.add("up");
            }

            @Override
            public void onLinkDown(int peer, long link) {
                events.add("down");
            }

            @Override
            public void onFrame(int peer, long link, byte[] received) {
                events.add("frame");
            }
        });
        gate.onLinkUp(PEER, LINK);
    }

    @Test
    void peer_that_sends_a_frame_before_its_report_is_hidden() {
        gate.onFrame(PEER, LINK, frame);

        assertThat(events).containsExactly("up", "down");
    }

    @Test
    void leader_that_the_core_rejects_is_hidden_although_its_report_was_accepted() {
        gate.onFrame(PEER, LINK, gate.own().encode());
        gate.onFrame(PEER, LINK, frame);

        gate.rejectLeader(PEER, LINK, Zxid.of(1, 7));
        gate.onFrame(PEER, LINK, frame);

        assertThat(events).containsExactly("up", "frame", "down");
        assertThat(gate.conflicts()).contains("the history of server 2 lacks transaction");
    }
}
