package io.latchkey.server.monitoring;

/**
 * The counts since the last reset.
 *
 * @param received the sizes of packets from clients
 * @param sent the packets sent, including watch events
 * @param opened the session requests
 * @param closed the closed connections
 * @param responses the sizes of responses
 * @param eventBytes the total size of watch events
 * @param readMs the latency of reads
 * @param updateMs the latency of writes
 */
public record PacketStats(
        MinAvgMax received,
        long sent,
        long opened,
        long closed,
        MinAvgMax responses,
        long eventBytes,
        MinAvgMax readMs,
        MinAvgMax updateMs) {
    public static final PacketStats NONE =
            new PacketStats(MinAvgMax.NONE, 0, 0, 0, MinAvgMax.NONE, 0, MinAvgMax.NONE, MinAvgMax.NONE);

    public PacketStats with(PacketStats other) {
        return new PacketStats(
                received.merge(other.received),
                sent + other.sent,
                opened + other.opened,
                closed + other.closed,
                responses.merge(other.responses),
                eventBytes + other.eventBytes,
                readMs.merge(other.readMs),
                updateMs.merge(other.updateMs));
    }

    /** Returns the latency of all requests. */
    public MinAvgMax latencyMs() {
        return readMs.merge(updateMs);
    }
}
