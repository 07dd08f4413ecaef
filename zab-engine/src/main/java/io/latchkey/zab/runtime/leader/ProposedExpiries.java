package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.core.Zxid;
import java.util.HashMap;
import java.util.Map;

/**
 * The session expiries that this leader has proposed but not committed. A heartbeat for such a session is too late, and
 * its server must apply the expiry before it responds. Other expiries delay no heartbeat, because that would make it
 * wait for an fsync. Confined to the engine's turn.
 */
final class ProposedExpiries {
    private final Map<Long, Long> zxidBySession = new HashMap<>();
    private long barrier = Zxid.NONE;

    void add(long sessionId, long zxid) {
        zxidBySession.put(sessionId, zxid);
    }

    /** Called when the end of the session is committed. */
    void remove(long sessionId) {
        zxidBySession.remove(sessionId);
    }

    void onHeartbeat(long sessionId) {
        Long zxid = zxidBySession.get(sessionId);
        if (zxid != null) {
            barrier = Math.max(barrier, zxid);
        }
    }

    /** Returns the zxid of the last expiry for which a heartbeat came too late. */
    long barrier() {
        return barrier;
    }

    /** Called when the epoch ends. Its expiries may never be committed. */
    void clear() {
        zxidBySession.clear();
        barrier = Zxid.NONE;
    }
}
