package io.latchkey.server.lock;

import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the deletion of what released locks have left under a prefix. It never deletes the znodes of a session.
 *
 * @param path the znode whose subtree is cleared
 * @param namePrefix selects the children of that znode, and is empty for all
 * @param withData whether to delete persistent znodes, such as counters
 * @param untilZxid znodes that were created later stay, so that the cleanup ends
 * @param nowMs the time in epoch milliseconds
 */
public record LockPrefixCleanup(String path, String namePrefix, boolean withData, long untilZxid, long nowMs) {
    /** Keeps a transaction short, so that other writes are not delayed. */
    private static final int BATCH_CHARACTERS = 100_000;

    private static final int DELETION_CHARACTERS = 50;

    /** The deletions of one transaction, children before their parents. */
    public static final class Batch {
        private final List<Request> deletions = new ArrayList<>();
        private int minHolds;
        private long characters;

        public List<Request> deletions() {
            return deletions;
        }

        public int minHolds() {
            return minHolds;
        }
    }

    /** Returns the next batch, which is empty if nothing is left. Must not run on an event loop. */
    public Batch next(DataTree tree) {
        Batch batch = new Batch();
        ZNode node = tree.node(path);
        if (node != null) {
            boolean unused = collect(path, node, namePrefix, batch);
        }
        return batch;
    }

    /** Returns whether the batch deletes the znode. */
    private boolean collect(String at, ZNode node, String selected, Batch batch) {
        boolean emptied = true;
        for (String name : node.childNames()) {
            if (batch.characters > BATCH_CHARACTERS) {
                return false;
            }
            ZNode child = name.startsWith(selected) ? node.child(name) : null;
            emptied &= child != null && collect(ZPath.child(at, name), child, "", batch);
        }
        if (!emptied
                || !selected.isEmpty()
                || ZPath.depth(at) < 2
                || batch.characters > 2 * BATCH_CHARACTERS
                || !isDeletable(at, node)) {
            return false;
        }
        batch.deletions.add(new Request.Delete(at, Request.ANY_VERSION));
        batch.characters += DELETION_CHARACTERS + at.length();
        batch.minHolds += MinHold.of(node) == null ? 0 : 1;
        return true;
    }

    /** The holder of an expired session may still be working. A tombstone does not record whether it has expired. */
    private boolean isInLockDelay(String at, ZNode tombstone) {
        int delayMs = LockDelay.ms(at);
        return delayMs > MinHoldRequest.NOMINAL_DELAY_MS && nowMs <= tombstone.ctime() + delayMs;
    }

    private boolean isDeletable(String at, ZNode node) {
        return node.czxid() <= untilZxid
                && switch (node.kind()) {
                    case TOMBSTONE -> MinHold.of(node) != null && !isInLockDelay(at, node);
                    // The container of a lock that is in constant use would fail every batch.
                    case CONTAINER -> node.childCount() > 0 || node.pzxid() <= untilZxid;
                    case PERSISTENT -> withData;
                    case EPHEMERAL -> false;
                };
    }
}
