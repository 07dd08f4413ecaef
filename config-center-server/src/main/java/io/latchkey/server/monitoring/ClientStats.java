package io.latchkey.server.monitoring;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection.
 *
 * @param address with its port, as {@code 127.0.0.1:40000}
 * @param interest what the server waits for on this connection, in the bits of Java's selection keys: 1 for requests, 0
 *                 while too many requests wait for their answer
 * @param queued requests that wait for an answer
 * @param received packets
 * @param sent packets
 * @param session null while it has none
 */
public record ClientStats(
        String address,
        int interest,
        int queued,
        long received,
        long sent,
        @Nullable SessionFigures session) {
    /**
     * What is known of a connection with a session.
     *
     * @param lastOp short name of the last request
     * @param establishedMs when the session was started or taken up here, ms since 1970
     * @param lastXid number that the client gave to its last request; -1 before the first
     * @param lastZxid the last zxid that the client was told
     * @param lastResponseMs when something was sent last, by a monotonic clock
     * @param lastLatencyMs from receipt to answer
     * @param latencyMs the same for all requests
     */
    public record SessionFigures(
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

    /** A line of {@code cons} and {@code stat}. */
    public String line(boolean brief) {
        return " /" + address + "[" + interest + "](queued=" + queued + ",recved=" + received + ",sent=" + sent
                + (brief || session == null ? "" : session.text()) + ")";
    }

    /** The same for the admin server's commands. */
    public JsonObject json(boolean brief) {
        JsonObject json = new JsonObject()
                .put("remote_socket_address", address)
                .put("interest_ops", interest)
                .put("outstanding_requests", queued)
                .put("packets_received", received)
                .put("packets_sent", sent);
        SessionFigures s = session;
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
