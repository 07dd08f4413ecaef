package io.latchkey.server.zk;

/**
 * The limits of the client port of one server.
 *
 * @param queuedRequestsMax requests of one connection that wait for an answer; beyond, the connection is not read
 * @param queuedBytesMax bytes of such requests of one connection; beyond, the connection is not read
 * @param unsentBytesMax bytes of events that wait for one client to read; beyond, its connection is closed
 * @param watchesPerConnectionMax beyond, requests that leave a watch fail with -127
 * @param watchesPerLoopMax the same for all connections of one event loop
 * @param authIdsMax ids that one connection may add; beyond, authentication fails
 * @param halfOpenMax connections that have not asked for a session; beyond, new ones are closed at once
 * @param handshakeTimeoutMs for a new connection to ask for a session, and for a closing one to take its last reply
 * @param clientsMax connections at a time, of all clients
 */
public record ZkLimits(
        int queuedRequestsMax,
        long queuedBytesMax,
        long unsentBytesMax,
        int watchesPerConnectionMax,
        int watchesPerLoopMax,
        int authIdsMax,
        int halfOpenMax,
        int handshakeTimeoutMs,
        int clientsMax) {
    public static final ZkLimits DEFAULT =
            new ZkLimits(1_000, 4L << 20, 16L << 20, 200_000, 2_000_000, 64, 10_000, 10_000);

    /** For any number of clients. */
    public ZkLimits(
            int queuedRequestsMax,
            long queuedBytesMax,
            long unsentBytesMax,
            int watchesPerConnectionMax,
            int watchesPerLoopMax,
            int authIdsMax,
            int halfOpenMax,
            int handshakeTimeoutMs) {
        this(
                queuedRequestsMax,
                queuedBytesMax,
                unsentBytesMax,
                watchesPerConnectionMax,
                watchesPerLoopMax,
                authIdsMax,
                halfOpenMax,
                handshakeTimeoutMs,
                Integer.MAX_VALUE);
    }

    public ZkLimits withClientsMax(int clients) {
        return new ZkLimits(
                queuedRequestsMax,
                queuedBytesMax,
                unsentBytesMax,
                watchesPerConnectionMax,
                watchesPerLoopMax,
                authIdsMax,
                halfOpenMax,
                handshakeTimeoutMs,
                clients);
    }

    public ZkLimits {
        if (queuedRequestsMax < 1
                || queuedBytesMax < 1
                || unsentBytesMax < 1
                || watchesPerConnectionMax < 1
                || watchesPerLoopMax < 1
                || authIdsMax < 1
                || halfOpenMax < 1
                || handshakeTimeoutMs < 1
                || clientsMax < 1) {
            throw new IllegalArgumentException("limits must be at least 1");
        }
    }
}
