package io.latchkey.server.http.support;

/**
 * The limits of the HTTP API of one server.
 *
 * @param connectionsMax the maximum number of connections, and of requests in progress; see {@link ConnectionGate}
 * @param streamsMax the maximum number of event streams and long polls
 * @param heartbeatMs pause after which an event stream says that it is alive
 * @param idleTimeoutMs a connection on which nothing is sent for this time is closed; more than {@code heartbeatMs}
 * @param answerTimeoutMs if a write takes longer, the answer says that its outcome is unknown
 * @param valueBytesMax bytes of the longest value
 * @param memoryBytes what requests and answers that are under way may take together, about
 */
public record HttpLimits(
        int connectionsMax,
        int streamsMax,
        int heartbeatMs,
        int idleTimeoutMs,
        int answerTimeoutMs,
        int valueBytesMax,
        long memoryBytes) {
    public static final HttpLimits DEFAULT = new HttpLimits(1_000, 500, 15_000, 60_000, 20_000, 1_000_000, 64 << 20);

    private static final int HANDSHAKE_TIMEOUT_MS_MAX = 10_000;
    /** Of values that a transaction takes, in base64 or with a {@code \\} here and there. */
    private static final int RELEASE_BYTES_MAX = 4_000_000;

    /** A body, what it is parsed to, and the transaction that comes of it. */
    static final int COPIES = 4;

    private static final int ANSWER_BYTES_MAX = 16_000_000;

    public HttpLimits {
        if (connectionsMax < 1 || streamsMax < 1 || valueBytesMax < 1 || answerTimeoutMs < 1) {
            throw new IllegalArgumentException("HTTP API limits must be at least 1");
        }
        if (heartbeatMs < 1 || idleTimeoutMs <= heartbeatMs) {
            throw new IllegalArgumentException("the HTTP idle timeout must be longer than the heartbeat");
        }
    }

    /** The same with other limits for connections and for waiting requests. */
    public HttpLimits withConnections(int connections, int streams) {
        return new HttpLimits(
                connections, streams, heartbeatMs, idleTimeoutMs, answerTimeoutMs, valueBytesMax, memoryBytes);
    }

    public HttpLimits withMemory(long bytes) {
        return new HttpLimits(
                connectionsMax, streamsMax, heartbeatMs, idleTimeoutMs, answerTimeoutMs, valueBytesMax, bytes);
    }

    /** Bytes of values in one answer; who wants more asks again. */
    public long answerBytesMax() {
        return Math.min(ANSWER_BYTES_MAX, memoryBytes / COPIES);
    }

    /** Who has not agreed on keys in this time is closed. */
    public int handshakeTimeoutMs() {
        return Math.min(HANDSHAKE_TIMEOUT_MS_MAX, idleTimeoutMs);
    }

    /** Bytes of the longest request that brings the values of several keys. */
    public int releaseBytesMax() {
        return Math.max(valueBytesMax, RELEASE_BYTES_MAX);
    }
}
