package io.latchkey.server.peer;

import java.util.List;

/**
 * What servers tell each other often and in small pieces, beside their {@link PeerStatus}. A piece never begins like a
 * status, which is JSON; servers of earlier releases ignore it. Called on the loop of the links.
 */
public interface PeerGossip {
    /** Tells nothing and ignores what others tell. */
    PeerGossip NONE = new PeerGossip() {
        @Override
        public List<byte[]> since(int peer, long link) {
            return List.of();
        }

        @Override
        public void heardNews(int peer, byte[] piece) {
            // nobody listens
        }

        @Override
        public void lostPeer(int peer) {
            // nobody listens
        }
    };

    /**
     * What the peer does not know yet, in pieces of at most {@link PeerStatus#BYTES_MAX} bytes. They arrive in order as
     * long as the link lasts.
     *
     * @param link number of the present link; on a new one the peer knows nothing
     */
    List<byte[]> since(int peer, long link);

    /** @param piece as the peer sent it, well-formed or not */
    void heardNews(int peer, byte[] piece);

    /** The link to this peer is down. */
    void lostPeer(int peer);
}
