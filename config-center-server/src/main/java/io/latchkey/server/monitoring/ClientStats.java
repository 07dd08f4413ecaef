package io.latchkey.server.monitoring;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of one client connection.
 *
 * @param address the address and port, such as {@code 127.0.0.1:40000}
 * @param interest the selection key interest bits: 1 while reading requests, or 0 while too many requests are
 *     outstanding
 * @param queued the outstanding requests
 * @param received the packets received
 * @param sent the packets sent
 * @param session null until a session is established
 */
public record ClientStats(
        String address,
        int interest,
        int queued,
        long received,
        long sent,
        @Nullable SessionStats session) {
    /**
     * The statistics of a connection that has a session.
     *
     * @param lastOp the short name of the last request
     * @param establishedMs when the session was created or resumed here, in epoch milliseconds
     * @param lastXid the xid of the last request, or -1 before the first
     * @param lastZxid the last zxid sent to the client
     * @param lastResponseMs the time of the last send, on a monotonic clock
     * @param lastLatencyMs the last request's time from receipt to response
     * @param latencyMs the latency of all requests
     */
    public record SessionStats(
            long id,
            String lastOp,
            long establishedMs,
            int timeoutMs,
            int lastXid,
            long lastZxid,
            long lastResponseMs,
            long lastLatencyMs,
            MinAvgMax latencyMs) {
        private String text() {
            return ",sid=0x" + Long.toHexString(id) + ",lop=" + lastOp + ",est=" + establishedMs + ",to=" + timeoutMs
                    + (lastXid < 0 ? "" : ",lcxid=0x" + Integer.toHexString(lastXid))
                    + ",lzxid=0x" + Long.toHexString(lastZxid) + ",lresp=" + lastResponseMs + ",llat=" + lastLatencyMs
                    + ",minlat=" + latencyMs.min() + ",avglat=" + (long) latencyMs.average()
                    + ",maxlat=" + latencyMs.max();
        }
    }

    /** Formats a line of {@code cons} and {@code stat}. */
    public String line(boolean brief) {
        return " /" + address + "[" + interest + "](queued=" + queued + ",recved=" + received + ",sent=" + sent
                + (brief || session == null ? "" : session.text()) + ")";
    }

    /** Returns the JSON form for the AdminServer commands. */
    public JsonObject json(boolean brief) {
        JsonObject json = new JsonObject()
                .put("remote_socket_address", address)
                .put("interest_ops", interest)
                .put("outstanding_requests", queued)
                .put("packets_received", received)
                .put("packets_sent", sent);
        SessionStats s = session;
        return brief || s == null
                ? json
                : json.put("session_id", s.id)
                        .put("last_operation", s.lastOp)
                        .put("established", s.establishedMs)
                        .put("session_timeout", s.timeoutMs)
                        .put("last_cxid", s.lastXid)
                        .put("last_zxid", s.lastZxid)
                        .put("last_response_time", s.lastResponseMs)
                        .put("last_latency", s.lastLatencyMs)
                        .put("min_latency", s.latencyMs.min())
                        .put("avg_latency", (long) s.latencyMs.average())
                        .put("max_latency", s.latencyMs.max());
    }
}
