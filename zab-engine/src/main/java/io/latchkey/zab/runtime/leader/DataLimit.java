package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.WritePriority;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which transactions may grow the tree above the data limit: those within the {@link Allowances} of their
 * consumers and the ceiling of their {@link WritePriority}. Only the leader decides, so its counts need not be
 * replicated. A new leader counts from zero, and the ceilings bound the sum. Not thread-safe.
 */
public final class DataLimit {
    /** Counting starts this far below the limit, so that a consumer that fills the cluster alone stops at the limit. */
    private static final int ALLOWANCE_PERCENT = 2;

    /** Near a ceiling, an allowance is at most this part of the room, so that many floods still leave some for the others. */
    private static final int ROOM_PARTS = 4;

    /** What locks, and separately cleanup, may use when a smaller heap has left the data above their ceiling. */
    private static final int GUARANTEED_PERCENT = 5;

    /** Locks that use more than this may be the flood, so they must leave room below the ceiling of writes. */
    private static final int MANY_LOCKS_PERCENT = 10;

    private final LongSupplier bytesMax;
    private final WriteClassifier classifier;

    /** Null unless the cluster is full. */
    private @Nullable Allowances allowances;

    /** What cleanup and corrections have added above their ceiling, less what has been freed since. */
    private long overdraftBytes;

    /** @param bytesMax the limit for {@link DataTree#memoryBytes()} */
    public DataLimit(LongSupplier bytesMax, WriteClassifier classifier) {
        this.bytesMax = bytesMax;
        this.classifier = classifier;
    }

    void reset() {
        allowances = null;
        overdraftBytes = 0;
    }

    /** Returns whether a submission with this result may be proposed, and counts it if so. */
    public boolean admits(Submission submission, DataTree before, DataTree.Applied applied) {
        DataTree after = applied.tree();
        long max = bytesMax.getAsLong();
        long percent = max / 100;
        if (after.memoryBytes() <= max - ALLOWANCE_PERCENT * percent) {
            reset();
            return true;
        } else if (allowances == null) {
            allowances = new Allowances(before.zxid());
        }
        String credential = classifier.credentialOf(submission, before);
        long growth = after.memoryBytes() - before.memoryBytes();
        long persistentGrowth = growth - (after.sessionScopedBytes() - before.sessionScopedBytes());
        if (growth <= 0 || after.memoryBytes() <= max || mustSucceed(submission.request())) {
            overdraftBytes = Math.clamp(overdraftBytes + persistentGrowth, 0, overdraftBytes);
            allowances.add(allowances.growthOf(before, applied, credential, false));
            return true;
        }
        WritePriority priority = classifier.classify(submission, before, applied);
        long room = priority.ceiling * percent - after.memoryBytes();
        boolean guaranteed = switch (priority) {
            case DATA -> false;
            case CORRECTION, CLEANUP -> overdraftBytes + growth <= GUARANTEED_PERCENT * percent;
            case LOCK -> persistentGrowth <= 0 && after.sessionScopedBytes() <= GUARANTEED_PERCENT * percent;
        };
        if (room < 0 && !guaranteed) {
            return false;
        }
        long writeCeiling = WritePriority.DATA.ceiling * percent;
        boolean mayStopWrites = priority == WritePriority.LOCK
                && after.sessionScopedBytes() > MANY_LOCKS_PERCENT * percent
                && before.memoryBytes() <= writeCeiling;
        long sharedRoom = mayStopWrites ? writeCeiling - after.memoryBytes() : room;
        long allowance = Math.min(ALLOWANCE_PERCENT * percent, guaranteed ? Long.MAX_VALUE : sharedRoom / ROOM_PARTS);
        Allowances.Growth added =
                allowances.growthOf(before, applied, credential, priority == WritePriority.CORRECTION);
        if (priority != WritePriority.CLEANUP && !allowances.covers(added, allowance)) {
            return false;
        }
        allowances.add(added);
        overdraftBytes += room < 0 && priority != WritePriority.LOCK ? growth : 0;
        return true;
    }

    private static boolean mustSucceed(Request request) {
        return request instanceof Request.CloseSession
                || request instanceof Request.ExpireSession
                || request instanceof Request.StoreMembers;
    }
}
