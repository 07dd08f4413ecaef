package io.latchkey.server;

import io.latchkey.zab.runtime.StateDivergenceException;

/**
 * Decides whether a node restarts after a fatal error. A node whose tree diverges from the leader's may restart without
 * an operator. It first restarts from its own disk, because the journal holds the agreed history and replaying it may
 * yield the correct tree. If the same divergence recurs, it fetches the data from its peers. Not thread-safe.
 */
final class RestartPolicy {
    /** More restarts than this indicate another fault, such as bad memory, a bad disk or a bug. */
    private static final int MAX_RESTARTS = 10;

    enum RestartAction {
        /** The node must not restart. */
        END,
        FROM_DISK,
        /** The node quarantines its own data before restarting. */
        FROM_PEERS
    }

    private final boolean alone;
    private int restarts;
    private int atSameZxid;
    private long lastZxid;

    /** @param alone whether the server is standalone, with no peers to fetch data from */
    RestartPolicy(boolean alone) {
        this.alone = alone;
    }

    RestartAction decide(Throwable problem) {
        if (!(problem instanceof StateDivergenceException divergence) || alone || ++restarts > MAX_RESTARTS) {
            return RestartAction.END;
        }
        atSameZxid = divergence.zxid() == lastZxid ? atSameZxid + 1 : 0;
        lastZxid = divergence.zxid();
        return switch (atSameZxid) {
            case 0 -> RestartAction.FROM_DISK;
            case 1 -> RestartAction.FROM_PEERS;
            default -> RestartAction.END;
        };
    }
}
