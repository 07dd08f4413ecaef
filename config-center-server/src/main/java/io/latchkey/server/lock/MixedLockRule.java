package io.latchkey.server.lock;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps recipes that ignore each other's entries out of one queue, where each would have its own holder. The entry is
 * rejected with {@link ErrorCode#NODE_EXISTS}, which a sequential znode gets for no other reason.
 */
public final class MixedLockRule implements WriteRule {
    private final Set<String> allowedPaths;
    private final RateLimitedLogger log = new RateLimitedLogger(MixedLockRule.class);

    /** @param allowedPaths the subtrees whose clients are configured to recognize each other */
    public MixedLockRule(Set<String> allowedPaths) {
        this.allowedPaths = allowedPaths;
    }

    @Override
    public @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        if (!(op instanceof Txn.Create create) || !conflicts(before, create)) {
            return null;
        }
        String queue = ZPath.parent(create.path());
        if (allowedPaths.stream().anyMatch(path -> ZPath.isAtOrBelow(queue, path))) {
            return null;
        }
        log.warn("mixed", "rejected a request for the lock " + queue + ": " + EntryName.MIXED_RECIPES);
        return ErrorCode.NODE_EXISTS;
    }

    private static boolean conflicts(DataTree tree, Txn.Create create) {
        if (!EntryQueue.isEntry(create.path(), create.kind())) {
            return CuratorLatches.isLatch(create.path()) && hasOtherCandidates(tree, ZPath.parent(create.path()));
        }
        String path = ZPath.parent(create.path());
        EntryName entry = EntryName.parse(ZPath.name(create.path()));
        if (entry == null) {
            return false;
        }
        EntryQueue queue = tree.queue(path);
        // Latchkey's clients recognize all entries. Those of kazoo still exclude them, so that a mix fails at once.
        return EntryName.isLatchkeys(entry.name())
                ? queue.hasKazooEntries()
                : queue.hasEntriesOfOtherRecipe(entry.kind()) || LeaderLatches.isShared(tree, path);
    }

    /** A Curator latch waits only for other latches and for Latchkey's candidates. */
    private static boolean hasOtherCandidates(DataTree tree, String path) {
        return LockInspector.kind(path) != QueueType.LOCK
                && !tree.queue(path).names().stream().allMatch(EntryName::isLatchkeys);
    }
}
