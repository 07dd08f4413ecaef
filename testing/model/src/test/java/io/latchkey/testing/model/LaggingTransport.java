package io.latchkey.testing.model;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Withholds the leader's frames from a server until it forwards a write or requests a sync: the longest possible lag. */
final class LaggingTransport implements PeerTransport {
    private final PeerTransport network;
    /** Confined to the event loop. */
    private final Queue<Runnable> withheld = new ArrayDeque<>();

    private final Context loop;
    private volatile boolean lagging;

    LaggingTransport(PeerTransport network, Context loop) {
        this.loop = loop;
        this.network = network;
    }

    void lag() {
        lagging = true;
    }

    void catchUp() {
        lagging = false;
        loop.runOnContext(ignored -> deliver());
    }

    private void receive(Runnable event) {
        loop.runOnContext(ignored -> {
            withheld.add(event);
            deliver();
        });
    }

    private void deliver() {
        while (!lagging && !withheld.isEmpty()) {
            withheld.remove().run();
        }
    }

    @Override
    public void start(Listener engine) {
        network.start(new Listener() {
            @Override
            public void onLinkUp(int peer, long link) {
                receive(() -> engine.onLinkUp(peer, link));
            }

            @Override
            public void onLinkDown(int peer, long link) {
                receive(() -> engine.onLinkDown(peer, link));
            }

            @Override
            public void onFrame(int peer, long link, byte[] frame) {
                receive(() -> engine.onFrame(peer, link, frame));
            }
        });
    }

    @Override
    public void send(int peer, long link, List<byte[]> frames) {
        if (lagging && frames.stream().anyMatch(LaggingTransport::awaitsLeader)) {
            catchUp();
        }
        network.send(peer, link, frames);
    }

    private static boolean awaitsLeader(byte[] bytes) {
        if (PeerCodec.numbersOf(PeerCodec.IDENTITY, bytes) != null) {
            return false;
        }
        PeerFrame frame = PeerCodec.decode(bytes);
        return frame instanceof PeerFrame.Forwarded || frame instanceof PeerFrame.SyncRequest;
    }

    @Override
    public void peersChanged(Map<Integer, String> addressById) {
        network.peersChanged(addressById);
    }

    @Override
    public void reset(int peer, long link) {
        network.reset(peer, link);
    }

    @Override
    public void close() {
        network.close();
    }
}
