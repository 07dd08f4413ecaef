package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.WritePriority;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Rejects transactions that would exceed the data limit. The leader decides, so all servers stop at the same
 * transaction. Every transaction that grows the tree is subject to the limit, unless the {@link WriteClassifier} entitles
 * it to a part of the reserve above the limit. Runs in the engine's turn.
 */
public final class DataLimit {
    private final LongSupplier bytesMax;
    private final WriteClassifier classifier;

    /** By priority: persistent data that this leader has admitted above the ceiling and that has not been freed since. */
    private final long[] overdraftBytes = new long[WritePriority.values().length];

    /** @param bytesMax the limit for {@link DataTree#memoryBytes()} */
    public DataLimit(LongSupplier bytesMax, WriteClassifier classifier) {
        this.bytesMax = bytesMax;
        this.classifier = classifier;
    }

    void reset() {
        Arrays.fill(overdraftBytes, 0);
    }

    /** Returns whether a submission with this result may be proposed. */
    @SuppressWarnings("EnumOrdinal") // An array, because this runs for every write.
    public boolean admits(Submission submission, DataTree before, DataTree.Applied applied) {
        DataTree after = applied.tree();
        long bytes = after.memoryBytes();
        long growth = bytes - before.memoryBytes();
        long persistentGrowth = growth - (after.sessionScopedBytes() - before.sessionScopedBytes());
        if (growth <= 0) {
            repay(-persistentGrowth);
            return true;
        }
        long max = bytesMax.getAsLong();
        if (bytes <= max || mustSucceed(submission.request())) {
            return true;
        }
        WritePriority priority = classifier.classify(submission, before, applied, max);
        long percent = max / 100;
        if (bytes <= percent * priority.ceiling) {
            return true;
        } else if (priority.isSessionScoped()) {
            return persistentGrowth <= 0 && after.sessionScopedBytes() <= percent * priority.guaranteed;
        } else if (overdraftBytes[priority.ordinal()] + growth > percent * priority.guaranteed) {
            return false;
        }
        overdraftBytes[priority.ordinal()] += growth;
        return true;
    }

    /** Credits freed memory to the most important priorities first. */
    private void repay(long freedBytes) {
        long left = freedBytes;
        for (int i = overdraftBytes.length - 1; i >= 0 && left > 0; i--) {
            long repaid = Math.min(left, overdraftBytes[i]);
            overdraftBytes[i] -= repaid;
            left -= repaid;
        }
    }

    private static boolean mustSucceed(Request request) {
        return request instanceof Request.CloseSession
                || request instanceof Request.ExpireSession
                || request instanceof Request.StoreMembers;
    }
}
