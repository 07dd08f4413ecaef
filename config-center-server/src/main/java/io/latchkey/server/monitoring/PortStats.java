package io.latchkey.server.monitoring;

/**
 * The statistics of the client port.
 *
 * @param uptimeMs the time since the port opened
 * @param leadingMs the time since this server became the leader, or 0
 * @param outstanding the outstanding requests
 * @param rejected the connections that were rejected
 */
public record PortStats(
        long uptimeMs,
        long leadingMs,
        int connections,
        long outstanding,
        long rejected,
        PacketStats packets,
        WatchStats watches) {}
