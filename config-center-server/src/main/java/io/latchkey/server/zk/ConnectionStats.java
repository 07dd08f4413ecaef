package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.monitoring.ClientStats;
import java.nio.channels.SelectionKey;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The statistics of a connection. Only its event loop writes them; any thread may read them, possibly slightly stale.
 */
final class ConnectionStats {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int RECEIVED = MinAvgMaxRecorder.SIZE;
    private static final int SENT = RECEIVED + 1;
    private static final int QUEUED = RECEIVED + 2;
    private static final int LAST_TYPE = RECEIVED + 3;
    private static final int LAST_XID = RECEIVED + 4;
    private static final int LAST_ZXID = RECEIVED + 5;
    private static final int LAST_FLUSH_NANOS = RECEIVED + 6;
    private static final int LAST_LATENCY_NANOS = RECEIVED + 7;

    /** A single object, because there may be very many connections. */
    private final AtomicLongArray figures = new AtomicLongArray(LAST_LATENCY_NANOS + 1);

    private final MinAvgMaxRecorder latencyNanos = new MinAvgMaxRecorder(figures);
    private volatile long sessionId;
    private volatile int timeoutMs;
    private volatile long establishedMs;

    ConnectionStats() {
        figures.setPlain(LAST_XID, -1);
    }

    void opened(long sessionId, int timeoutMs) {
        this.timeoutMs = timeoutMs;
        this.establishedMs = System.currentTimeMillis();
        this.sessionId = sessionId;
    }

    /** @param xid the request's xid; those of pings and similar requests are ignored */
    void received(int xid, int type) {
        figures.lazySet(RECEIVED, figures.getPlain(RECEIVED) + 1);
        figures.lazySet(LAST_TYPE, type);
        if (xid >= 0) {
            figures.lazySet(LAST_XID, xid);
        }
    }

    void answered(long nanos) {
        latencyNanos.add(nanos);
        figures.lazySet(LAST_LATENCY_NANOS, nanos);
    }

    void sent(long zxid) {
        figures.lazySet(SENT, figures.getPlain(SENT) + 1);
        if (zxid > 0) {
            figures.lazySet(LAST_ZXID, zxid);
        }
    }

    /** Records the time of the last send. */
    void flushed() {
        figures.lazySet(LAST_FLUSH_NANOS, System.nanoTime());
    }

    void queued(int requests) {
        figures.lazySet(QUEUED, requests);
    }

    void reset() {
        figures.lazySet(RECEIVED, 0);
        figures.lazySet(SENT, 0);
        figures.lazySet(LAST_TYPE, 0);
        figures.lazySet(LAST_XID, -1);
        figures.lazySet(LAST_ZXID, 0);
        figures.lazySet(LAST_FLUSH_NANOS, 0);
        figures.lazySet(LAST_LATENCY_NANOS, 0);
        latencyNanos.reset();
    }

    ClientConnection snapshot(String address, String user) {
        return new ClientConnection(
                sessionId,
                address,
                timeoutMs,
                (int) figures.get(QUEUED),
                figures.get(RECEIVED),
                figures.get(SENT),
                establishedMs,
                (int) figures.get(LAST_XID),
                figures.get(LAST_ZXID),
                user);
    }

    /** Returns the statistics that ZooKeeper's tools show. */
    ClientStats figures(String address, boolean reads) {
        ClientStats.SessionFigures session = new ClientStats.SessionFigures(
                sessionId,
                OpCode.shortName((int) figures.get(LAST_TYPE)),
                establishedMs,
                timeoutMs,
                (int) figures.get(LAST_XID),
                figures.get(LAST_ZXID),
                figures.get(LAST_FLUSH_NANOS) / MS,
                figures.get(LAST_LATENCY_NANOS) / MS,
                latencyNanos.spread(MS));
        return new ClientStats(
                address,
                reads ? SelectionKey.OP_READ : 0,
                (int) figures.get(QUEUED),
                figures.get(RECEIVED),
                figures.get(SENT),
                sessionId == 0 ? null : session);
    }
}
