package io.latchkey.server.http.support;

/**
 * The limits of one server's HTTP API.
 *
 * @param connectionsMax the maximum number of connections, and of requests in progress; see {@link ConnectionGate}
 * @param streamsMax the maximum number of event streams and long polls
 * @param heartbeatMs the heartbeat interval of an idle event stream
 * @param idleTimeoutMs the time after which an idle connection is closed; greater than {@code heartbeatMs}
 * @param responseTimeoutMs the time after which a write is reported with an unknown outcome
 * @param valueBytesMax the maximum size of a value
 * @param memoryBytes the approximate memory limit for all in-flight requests and responses
 */
public record HttpLimits(
        int connectionsMax,
        int streamsMax,
        int heartbeatMs,
        int idleTimeoutMs,
        int responseTimeoutMs,
        int valueBytesMax,
        long memoryBytes) {
    /**
     * The idle timeout exceeds the longest poll, and the 60 seconds for which nginx and AWS load balancers reuse an idle
     * connection.
     */
    public static final HttpLimits DEFAULT = new HttpLimits(1_000, 500, 15_000, 75_000, 20_000, 1_000_000, 64 << 20);

    private static final int HANDSHAKE_TIMEOUT_MS_MAX = 10_000;
    /** Fits the values of one transaction, in base64 or with occasional escapes. */
    private static final int RELEASE_BYTES_MAX = 4_000_000;

    /** The body, its parsed form and the resulting transaction. */
    static final int COPIES = 4;

    private static final int RESPONSE_BYTES_MAX = 16_000_000;

    public HttpLimits {
        if (connectionsMax < 1 || streamsMax < 1 || valueBytesMax < 1 || responseTimeoutMs < 1) {
            throw new IllegalArgumentException("HTTP API limits must be at least 1");
        }
        if (heartbeatMs < 1 || idleTimeoutMs <= heartbeatMs) {
            throw new IllegalArgumentException("the HTTP idle timeout must be longer than the heartbeat");
        }
    }

    /** Returns a copy with different limits for connections and waiting requests. */
    public HttpLimits withConnections(int connections, int streams) {
        return new HttpLimits(
                connections, streams, heartbeatMs, idleTimeoutMs, responseTimeoutMs, valueBytesMax, memoryBytes);
    }

    public HttpLimits withMemory(long bytes) {
        return new HttpLimits(
                connectionsMax, streamsMax, heartbeatMs, idleTimeoutMs, responseTimeoutMs, valueBytesMax, bytes);
    }

    /** Returns the maximum size of the values in one response. Clients page for more. */
    public long responseBytesMax() {
        return Math.min(RESPONSE_BYTES_MAX, memoryBytes / COPIES);
    }

    /** Returns the TLS handshake timeout. */
    public int handshakeTimeoutMs() {
        return Math.min(HANDSHAKE_TIMEOUT_MS_MAX, idleTimeoutMs);
    }

    /** Returns the maximum size of a request with the values of several keys. */
    public int releaseBytesMax() {
        return Math.max(valueBytesMax, RELEASE_BYTES_MAX);
    }
}
