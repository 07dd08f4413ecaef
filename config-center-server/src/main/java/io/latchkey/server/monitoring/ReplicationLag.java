package io.latchkey.server.monitoring;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far a server lags behind the committed state, as known to the leader.
 *
 * @param ms how long it has been lagging
 * @param transactions the transactions missing from its disk; a lower bound if some belong to an earlier epoch
 */
public record ReplicationLag(long ms, long transactions) {
    /** The lag of a server that is up to date, or nearly so. */
    public static final ReplicationLag NONE = new ReplicationLag(0, 0);

    /** Shorter lags are not reported, because something is always in flight under load. */
    private static final int MS_MIN = 1_000;

    /** Keeps the status small. */
    private static final int SERVERS_MAX = 50;

    /** Returns the lagging servers by ID. Call on the leader. */
    static Map<Integer, ReplicationLag> of(EngineStatus leader) {
        Map<Integer, ReplicationLag> lags = new TreeMap<>();
        for (LearnerStatus l : leader.learners()) {
            if (l.linked() && l.behindMs() >= MS_MIN && lags.size() < SERVERS_MAX) {
                lags.put(
                        l.serverId(), new ReplicationLag(l.behindMs(), missing(l.ackedZxid(), leader.committedZxid())));
            }
        }
        return lags;
    }

    private static long missing(long acked, long committed) {
        return Zxid.epoch(acked) == Zxid.epoch(committed) ? committed - acked : Zxid.counter(committed);
    }
}
