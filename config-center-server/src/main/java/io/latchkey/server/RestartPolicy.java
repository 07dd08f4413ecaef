package io.latchkey.server;

import io.latchkey.zab.runtime.StateDivergenceException;

/**
 * Decides what a node does after it had to stop. If its tree differs from the leader's, it may start again without an
 * operator. First it starts from its own disk: the journal is what was agreed, and the tree that is computed from it
 * again may be right. If that leads to the same difference, it takes its data from its peers. One thread.
 */
final class RestartPolicy {
    /** After more restarts than this, something else must be wrong: memory, a disk, or the program. */
    private static final int MAX = 10;

    enum Next {
        /** The node must not start again. */
        END,
        FROM_DISK,
        /** Its own data is set aside first. */
        FROM_PEERS
    }

    private final boolean alone;
    private int restarts;
    private int atSameZxid;
    private long lastZxid;

    /** @param alone whether there are no other servers, from which this one could get its data */
    RestartPolicy(boolean alone) {
        this.alone = alone;
    }

    Next after(Throwable problem) {
        if (!(problem instanceof StateDivergenceException divergence) || alone || ++restarts > MAX) {
            return Next.END;
        }
        atSameZxid = divergence.zxid() == lastZxid ? atSameZxid + 1 : 0;
        lastZxid = divergence.zxid();
        return switch (atSameZxid) {
            case 0 -> Next.FROM_DISK;
            case 1 -> Next.FROM_PEERS;
            default -> Next.END;
        };
    }
}
