package io.latchkey.server.peer;

import java.util.List;

/**
 * Frequent, small gossip messages that servers exchange in addition to their {@link PeerStatus}. A message never starts
 * like a status, which is JSON. Called on the event loop of the links.
 */
public interface PeerGossip {
    /** Sends nothing and ignores all messages. */
    PeerGossip NONE = new PeerGossip() {
        @Override
        public List<byte[]> pendingMessages(int peer, long link) {
            return List.of();
        }

        @Override
        public void onMessage(int peer, byte[] piece) {
            // Ignored.
        }

        @Override
        public void onPeerLost(int peer) {
            // Ignored.
        }
    };

    /**
     * Returns the updates that the peer has not received, in messages of at most {@link PeerStatus#BYTES_MAX} bytes.
     * They arrive in order while the link lasts.
     *
     * @param link the current link's number; on a new link, the peer has no state
     */
    List<byte[]> pendingMessages(int peer, long link);

    /** @param piece the message as received, possibly malformed */
    void onMessage(int peer, byte[] piece);

    /** Called when the link to the peer goes down. */
    void onPeerLost(int peer);
}
