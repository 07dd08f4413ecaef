package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Change;
import org.jspecify.annotations.Nullable;

/** What a watch tells of a node, with the numbers of the client protocol. */
enum SimEvent {
    CREATED(1),
    DELETED(2),
    DATA(3),
    CHILDREN(4);

    private final int code;

    SimEvent(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /** What happened to the node itself; null if watches are not about it. */
    static @Nullable SimEvent of(Change change) {
        if (change instanceof Change.Created) {
            return CREATED;
        } else if (change instanceof Change.Deleted) {
            return DELETED;
        }
        return change instanceof Change.DataChanged ? DATA : null;
    }
}
