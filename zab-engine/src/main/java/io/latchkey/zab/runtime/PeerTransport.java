package io.latchkey.zab.runtime;

import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import java.util.List;
import java.util.Map;

/**
 * The links to the other servers: at most one per pair, ordered, and reliable while it lasts. A re-established link has
 * a higher number, and frames sent on the old one are lost.
 *
 * <p>A transport bounds its buffer for a slow peer and closes the link when the bound is exceeded.
 */
public interface PeerTransport extends TurnRunner, AutoCloseable {
    /** The largest frame that a transport must support, in bytes. */
    int FRAME_BYTES_MAX = 4 << 20;

    /** The largest frame that a transport must be able to carry if the transaction size limit can be raised. */
    int RAISED_FRAME_BYTES_MAX = 19 << 20;

    /** Returns a transport without peers, for a standalone server. */
    static PeerTransport none() {
        return new NoPeers();
    }

    /** Starts connecting and accepting. The listener is called on the transport's threads, in order for each peer. */
    void start(Listener listener);

    /**
     * Sets the cluster's members. Thread-safe, and may be called before {@link #start}. Until the first call, the
     * transport uses the servers it was created with.
     *
     * @param addressById the {@link io.latchkey.zab.core.Member#address} of each member, including this server if it is
     *     one; empty if only the transport's settings contain the address
     */
    void peersChanged(Map<Integer, String> addressById);

    /** Sends frames without blocking. Frames for a stale link are dropped. Thread-safe. */
    void send(int peer, long link, List<byte[]> frames);

    /** Closes the link to a misbehaving or hopelessly lagging peer, and notifies the listener. */
    void reset(int peer, long link);

    /**
     * Closes the transport. The listener is not called after this returns. Idempotent, and may be called before {@link
     * #start}.
     */
    @Override
    void close();

    /** Receives link events on behalf of the engine. */
    interface Listener {
        void onLinkUp(int peer, long link);

        void onLinkDown(int peer, long link);

        /** Receives a complete frame, no larger than the transport's frame limit. */
        void onFrame(int peer, long link, byte[] frame);
    }

    /** The transport of a standalone server. No link ever comes up. */
    final class NoPeers implements PeerTransport {
        @Override
        public void start(Listener listener) {}

        @Override
        public void peersChanged(Map<Integer, String> addressById) {}

        @Override
        public void send(int peer, long link, List<byte[]> frames) {}

        @Override
        public void reset(int peer, long link) {}

        @Override
        public void close() {}
    }
}
