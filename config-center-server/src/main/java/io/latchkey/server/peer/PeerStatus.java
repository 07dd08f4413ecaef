package io.latchkey.server.peer;

/**
 * The status that servers exchange outside the engine's protocol, so that any server can show the state of all. Called
 * on the event loop of the links.
 */
public interface PeerStatus {
    /** The maximum size of a status, in bytes. */
    int BYTES_MAX = 4_096;

    /** Sends nothing and ignores all statuses. */
    PeerStatus NONE = new PeerStatus() {
        @Override
        public byte[] localStatus() {
            return new byte[0];
        }

        @Override
        public void onStatus(int peer, byte[] status) {
            // Ignored.
        }

        @Override
        public void onLinkDown(int peer) {
            // Ignored.
        }
    };

    /** Returns whether this server has a leader, which guarantees that its view of the membership is current. */
    default boolean isServing() {
        return false;
    }

    /** Returns the leader's ID, or -1 if there is no leader. */
    default int leader() {
        return -1;
    }

    /** Returns whether this server is the leader and has synchronized the peer, which may therefore serve clients. */
    default boolean hasFollower(int peer) {
        return false;
    }

    /** Returns this server's current status, of at most {@link #BYTES_MAX} bytes. */
    byte[] localStatus();

    /** Called once per status interval. */
    default void onInterval() {}

    /** @param status the status as received, possibly malformed */
    void onStatus(int peer, byte[] status);

    /** Called when the link to the peer goes down, which makes its last status stale. */
    void onLinkDown(int peer);
}
