package io.latchkey.server.peer;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryGossip;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.monitoring.ClusterEventGossip;
import io.latchkey.server.monitoring.ClusterEvents;
import io.latchkey.server.monitoring.PresenceEntry;
import io.latchkey.server.monitoring.PresenceGossip;
import io.latchkey.server.monitoring.PresenceType;
import io.latchkey.server.monitoring.RemotePresenceTable;
import io.latchkey.server.monitoring.ReplicationLag;
import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.zab.codec.CodecFuzzTargets;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.peers.EngineFrameFuzzTarget;
import io.latchkey.zab.testing.FuzzTarget;
import io.latchkey.zab.tree.DataTree;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Fuzz target for everything on a peer link: framing, handshake, status, gossip and the engine's frames. */
public final class PeerFrameFuzzTarget {
    private static final int FRAME_BYTES_MAX = 1 << 20;
    private static final int MESSAGES_MAX = 16;

    private PeerFrameFuzzTarget() {}

    public static FuzzTarget create() {
        return FuzzTarget.anyOf(
                handshake(), status(), gossip(), EngineFrameFuzzTarget.create(), CodecFuzzTargets.submissions());
    }

    private static FuzzTarget handshake() {
        byte[] nonce = new byte[HandshakeMessage.NONCE_BYTES];
        byte[] proof = new byte[PeerSecret.PROOF_BYTES];
        List<byte[]> seeds = Stream.<HandshakeMessage>of(
                        new HandshakeMessage.Hello(ProtocolVersions.SUPPORTED, 1, 2, true, nonce, "prod"),
                        new HandshakeMessage.Welcome(2, 2, 1, nonce, proof),
                        new HandshakeMessage.Rejected(RejectReason.IDS, ProtocolVersions.SUPPORTED),
                        new HandshakeMessage.Ready(proof))
                .map(HandshakeCodec::encode)
                .map(frame -> Buffer.buffer()
                        .appendInt(frame.length)
                        .appendBytes(frame)
                        .getBytes())
                .toList();
        return new FuzzTarget(seeds, input -> {
            FrameDecoder decoder = new FrameDecoder(HandshakeCodec.MESSAGE_BYTES_MAX);
            try {
                decoder.feed(Unpooled.wrappedBuffer(input), new FrameDecoder.Sink() {
                    @Override
                    public void frame(byte[] frame, boolean isStatus) throws ProtocolException {
                        if (!isStatus && HandshakeCodec.decode(frame) instanceof HandshakeMessage.Ready) {
                            decoder.configure(FRAME_BYTES_MAX, PeerStatus.BYTES_MAX, FrameMac.none());
                        }
                    }

                    @Override
                    public boolean isOpen() {
                        return true;
                    }
                });
                return true;
            } catch (ProtocolException e) {
                return false;
            }
        });
    }

    private static FuzzTarget status() {
        Map<Integer, ReplicationLag> lags = Map.of(1, new ReplicationLag(2, 3));
        ServerStatus seed =
                new ServerStatus(Role.LEADING, true, 7, 1, 1, 2, false, 1, true, lags, 4, Map.of(1, 5L), true);
        return new FuzzTarget(
                List.of(seed.encode()),
                input -> input.length <= PeerStatus.BYTES_MAX && ServerStatus.decode(input) != null);
    }

    private static FuzzTarget gossip() {
        DeliveryTable table = new DeliveryTable(() -> 1);
        ConfigSubscriber subscriber =
                new ConfigSubscriber(7, 1, "shop", "", "app", "app-7", "127.0.0.1", Map.of("zone", "a"));
        table.joined(subscriber, 1);
        table.acknowledge(subscriber, 5, 100, List.of(DeliveryRemark.decode("a", 2, "not a number")));
        ClusterEvents events = new ClusterEvents();
        events.observe(new ClusterEvents.Observation(1, 1, 2, Set.of(1, 2), Set.of(2)));
        return new FuzzTarget(List.of(FuzzTarget.join(gossipOf(table, events).pendingMessages(2, 1))), input -> {
            DeliveryTable received = new DeliveryTable(() -> 1);
            PeerGossip gossip = gossipOf(received, new ClusterEvents());
            for (byte[] message : FuzzTarget.split(input, MESSAGES_MAX)) {
                gossip.onMessage(1, Arrays.copyOf(message, Math.min(message.length, PeerStatus.BYTES_MAX)));
            }
            return !received.of(DataTree.empty(), "shop").isEmpty();
        });
    }

    private static PeerGossip gossipOf(DeliveryTable table, ClusterEvents events) {
        return new ClusterEventGossip(
                new PresenceGossip(
                        new DeliveryGossip(table),
                        PresenceType.EDITORS,
                        new RemotePresenceTable(),
                        () -> Map.of(1L, new PresenceEntry("shop/a", "ann")),
                        () -> 0),
                events);
    }
}
