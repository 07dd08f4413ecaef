package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reconstructs the history by replaying journal records in order. Not thread-safe. */
final class JournalReplayer {
    private final ArrayList<Proposal> log = new ArrayList<>();
    private long floor;
    private JournalRecord.Epochs epochs;
    private long txnBytes;

    /** @param base the zxid after which the history starts */
    JournalReplayer(long base, JournalRecord.Epochs epochs) {
        this.floor = base;
        this.epochs = epochs;
    }

    JournalRecord.Epochs epochs() {
        return epochs;
    }

    List<Proposal> log() {
        return Collections.unmodifiableList(log);
    }

    long floor() {
        return floor;
    }

    long last() {
        return log.isEmpty() ? floor : log.getLast().zxid();
    }

    /** Returns the total size of the retained transactions. */
    long txnBytes() {
        return txnBytes;
    }

    /** Returns why the record cannot follow the ones replayed so far, or null if it can. */
    @Nullable
    String rejectionReason(JournalRecord record) {
        return switch (record) {
            case JournalRecord.Append append -> {
                long zxid = append.proposal().zxid();
                yield Zxid.follows(zxid, last())
                        ? null
                        : "proposal " + Zxid.toString(zxid) + " does not follow " + Zxid.toString(last());
            }
            case JournalRecord.Truncate truncate ->
                truncate.keepTo() <= last()
                        ? null
                        : "truncation to " + Zxid.toString(truncate.keepTo()) + ", beyond " + Zxid.toString(last());
            case JournalRecord.Epochs next ->
                next.currentEpoch() <= next.acceptedEpoch() && next.acceptedEpoch() >= epochs.acceptedEpoch()
                        ? null
                        : "epochs " + next.acceptedEpoch() + "/" + next.currentEpoch() + " after "
                                + epochs.acceptedEpoch() + "/" + epochs.currentEpoch();
            case JournalRecord.Install _ -> null;
        };
    }

    /** Applies a record that {@link #rejectionReason} accepts. */
    void apply(JournalRecord record) {
        switch (record) {
            case JournalRecord.Append append -> {
                log.add(append.proposal());
                txnBytes += append.proposal().txnBytes();
            }
            case JournalRecord.Truncate truncate -> truncateAfter(truncate.keepTo());
            case JournalRecord.Install install -> {
                truncateAfter(Zxid.NONE);
                floor = install.zxid();
            }
            case JournalRecord.Epochs next -> epochs = next;
        }
    }

    private void truncateAfter(long keepTo) {
        while (!log.isEmpty() && last() > keepTo) {
            txnBytes -= log.removeLast().txnBytes();
        }
        // The purged segments may have ended in proposals that were truncated later, so the history can start below its
        // base.
        floor = Math.min(floor, keepTo);
    }

    /** Discards the proposals up to {@code zxid}. */
    void dropUpTo(long zxid) {
        int drop = 0;
        while (drop < log.size() && log.get(drop).zxid() <= zxid) {
            txnBytes -= log.get(drop).txnBytes();
            floor = log.get(drop++).zxid();
        }
        log.subList(0, drop).clear();
    }

    /**
     * Returns whether a snapshot at {@code snapshotZxid} matches this history, which must contain that zxid or end
     * before it. The latter is valid because a commit, and thus a snapshot, may precede the proposal's local
     * durability.
     */
    boolean matchesSnapshot(long snapshotZxid) {
        return snapshotZxid == floor || snapshotZxid > last() || contains(snapshotZxid);
    }

    private boolean contains(long zxid) {
        int low = 0;
        int high = log.size() - 1;
        while (low <= high) {
            int mid = (low + high) >>> 1;
            long at = log.get(mid).zxid();
            if (at == zxid) {
                return true;
            }
            if (at < zxid) {
                low = mid + 1;
            } else {
                high = mid - 1;
            }
        }
        return false;
    }

    /**
     * Returns the newest matching snapshot from an ascending list. If none matches, returns {@link Zxid#NONE} if no
     * snapshot is needed, otherwise null.
     */
    @Nullable
    Long newestMatching(List<Long> snapshots) {
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            if (snapshots.get(i) >= floor && matchesSnapshot(snapshots.get(i))) {
                return snapshots.get(i);
            }
        }
        return floor == Zxid.NONE ? Zxid.NONE : null;
    }

    /** Returns the durable state based on the matching snapshot at {@code snapshotZxid}. */
    DurableState stateWith(long snapshotZxid) {
        return new DurableState(
                epochs.acceptedEpoch(),
                epochs.currentEpoch(),
                epochs.disk(),
                snapshotZxid,
                null,
                floor,
                List.copyOf(log));
    }
}
