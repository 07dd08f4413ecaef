package io.latchkey.zab.tree;

import io.latchkey.protocol.LockDelay;

/** The lifetime of a znode. */
public enum NodeKind {
    PERSISTENT(0),
    /** Deleted when its session ends. */
    EPHEMERAL(1),
    /** Deleted after its last child is deleted. */
    CONTAINER(2),
    /**
     * Holds the place of a lock holder during its {@link LockDelay} or {@link MinHold}. The leader creates it, and
     * deletes it when both have elapsed. Has no children.
     */
    TOMBSTONE(3);

    private final int code;

    NodeKind(int code) {
        this.code = code;
    }

    /** Returns whether the node can have children. */
    public boolean allowsChildren() {
        return this == PERSISTENT || this == CONTAINER;
    }

    /** Returns the stable code used in the journal, snapshots and the digest. */
    public int code() {
        return code;
    }
}
