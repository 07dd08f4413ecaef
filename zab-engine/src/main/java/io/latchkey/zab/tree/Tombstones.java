package io.latchkey.zab.tree;

import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.List;

/** Decides which queue entries leave a {@link NodeKind#TOMBSTONE}, for a {@link LockDelay} or a {@link MinHold}. */
final class Tombstones {
    private Tombstones() {}

    /** Returns the indexes of the ephemerals that leave a tombstone when their session ends. */
    static List<Integer> atSessionEnd(DataTree tree, List<String> paths, boolean expired, long nowMs) {
        List<Integer> indexes = new ArrayList<>(0);
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            ZNode entry = LockDelay.ms(path) > 0 ? tree.node(path) : null;
            if (entry != null && isNeeded(tree, path, entry, expired, nowMs)) {
                indexes.add(i);
            }
        }
        return List.copyOf(indexes);
    }

    /**
     * Returns the creation of a tombstone if the request releases a lock during its minimum hold. A deletion by another
     * session is a forced release, and one with a version withdraws a request whose grant was never reported.
     */
    static List<Txn> atRelease(TreeEdit before, Request request, WriteRule.Context context) {
        if (!(request instanceof Request.Delete delete)
                || delete.version() != Request.ANY_VERSION
                || LockDelay.ms(delete.path()) == 0) {
            return List.of();
        }
        ZNode entry = before.node(delete.path());
        return entry != null
                        && entry.kind() == NodeKind.EPHEMERAL
                        && entry.owner() == context.sessionId()
                        && isNeeded(before.treeSoFar(), delete.path(), entry, false, context.timeMs())
                ? List.of(replacing(delete.path(), entry))
                : List.of();
    }

    private static boolean isNeeded(DataTree tree, String path, ZNode entry, boolean expired, long nowMs) {
        MinHold hold = MinHold.of(entry);
        boolean delayed = expired && (hold == null || LockDelay.ms(path) > MinHoldRequest.NOMINAL_DELAY_MS);
        return (delayed || (hold != null && hold.remainingMs(nowMs) > 0))
                && tree.queue(ZPath.parent(path)).isGranted(ZPath.name(path))
                && tree.node(LockDelay.tombstone(path)) == null;
    }

    /** Returns the creation of an entry's tombstone, which blocks the lock and keeps its last holder readable. */
    static Txn.Create replacing(String path, ZNode entry) {
        return new Txn.Create(LockDelay.tombstone(path), entry.data(), entry.acl(), NodeKind.TOMBSTONE, 0);
    }
}
