package io.latchkey.server.zk;

/**
 * The limits of one server's client port.
 *
 * @param queuedRequestsMax the outstanding requests per connection, above which reading pauses
 * @param queuedBytesMax the size of those requests, above which reading pauses
 * @param unsentBytesMax the size of unsent events per client, above which its connection is closed
 * @param watchesPerConnectionMax the watches per connection, above which requests that set a watch fail with -127
 * @param watchesPerLoopMax the same limit for all connections of one event loop
 * @param authIdsMax the IDs per connection, above which authentication fails
 * @param halfOpenMax the connections that have not requested a session, above which new ones are closed immediately
 * @param handshakeTimeoutMs the time for a new connection to request a session, and for a closing one to read its last
 *     response
 * @param clientsMax the total number of concurrent connections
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
    public static final ZkLimits DEFAULT = new ZkLimits(
            /* queuedRequestsMax= */ 1_000,
            /* queuedBytesMax= */ 4L << 20,
            /* unsentBytesMax= */ 16L << 20,
            /* watchesPerConnectionMax= */ 200_000,
            /* watchesPerLoopMax= */ 2_000_000,
            /* authIdsMax= */ 64,
            /* halfOpenMax= */ 10_000,
            /* handshakeTimeoutMs= */ 10_000,
            /* clientsMax= */ Integer.MAX_VALUE);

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
