package io.latchkey.server.config.write;

import java.util.List;

/**
 * Limits a rollback to the edits that fit into one release, and records whether any were left over. A rollback plans
 * only the keys that still differ, so repeating it applies the next part.
 */
public final class ReleaseSplitter {
    private final boolean enabled;
    private long bytes;
    private volatile boolean complete = true;

    /** @param enabled if false, all edits are collected, and a rollback that is too large is rejected */
    public ReleaseSplitter(boolean enabled) {
        this.enabled = enabled;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Called whenever the rollback is planned, which is repeated after a concurrent update. */
    void reset() {
        bytes = 0;
        complete = true;
    }

    /** Adds the edit to {@code edits} unless the release is full. */
    void offer(List<KeyWrite> edits, KeyWrite edit, int noteBytes) {
        bytes += ReleaseWrite.bytes(edit, noteBytes);
        if (!enabled || bytes <= ReleaseWrite.BYTES_MAX || edits.isEmpty()) {
            edits.add(edit);
        } else {
            complete = false;
        }
    }

    /** Whether the last plan included every remaining edit. */
    public boolean isComplete() {
        return complete;
    }
}
