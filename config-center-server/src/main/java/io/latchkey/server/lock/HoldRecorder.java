package io.latchkey.server.lock;

import io.latchkey.server.lock.history.Checkpoint;
import io.latchkey.server.lock.history.HistoryGap;
import io.latchkey.server.lock.history.Hold;
import io.latchkey.server.lock.history.HoldLog;
import io.latchkey.server.lock.history.HoldQuery;
import io.latchkey.server.lock.history.HoldSearch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes every transaction to the tracker exactly once, and records the holds that end. After a restart, it resumes
 * from its checkpoint within the transactions that the server replays. Wherever the sequence of trees breaks, it records
 * a gap. Confined to one thread.
 */
final class HoldRecorder {
    private static final long CHECKPOINT_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Bounds a checkpoint. The start of further open holds is unknown after a restart. */
    private static final int CHECKPOINT_CHARS_MAX = 1 << 20;

    private static final int CHARS_PER_HOLD = 64;

    final LockTracker tracker = new LockTracker(this::onEnded);
    private final HoldLog log;
    private final LostLockLogger losses;
    private final LongSupplier nanoClock;
    /** The tree that the tracker reflects, unless recording is suspended. */
    private DataTree tree = DataTree.empty();

    private long timeMs;
    /** Where recording stopped, or null while it runs. */
    private @Nullable Checkpoint suspended;

    private boolean hasServed;
    private long savedZxid = -1;
    private long savedNanos;
    private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);

    HoldRecorder(HoldLog log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
        losses = new LostLockLogger(nanoClock);
        suspended = log.takeRecovered();
        savedNanos = nanoClock.getAsLong();
    }

    /** @param before the tree immediately before the transaction */
    void apply(DataTree before, Committed committed) {
        if (suspended != null && !hasServed && committed.zxid() <= suspended.zxid()) {
            return; // The previous run recorded it.
        }
        resume(before, committed.txn().timeMs());
        tracker.apply(before, committed);
        tree = committed.tree();
        timeMs = committed.txn().timeMs();
    }

    /** Suspends recording if the tree was reached without its transactions. */
    void onTree(DataTree current) {
        if (suspended == null && current.zxid() != tree.zxid()) {
            suspended = checkpoint();
            tree = DataTree.empty(); // Frees the old tree.
        }
    }

    /** Resumes from a tree that clients are served from, because the missing transactions will no longer arrive. */
    void onServing(DataTree current, LongSupplier wallClockMs) {
        onTree(current);
        if (suspended != null) {
            resume(current, wallClockMs.getAsLong());
        }
        if (!hasServed) {
            hasServed = true;
            tracker.clearCounters(); // Replayed transactions must not trigger alerts again.
        }
    }

    private void resume(DataTree current, long nowMs) {
        onTree(current);
        Checkpoint last = suspended;
        if (last == null) {
            return;
        }
        suspended = null;
        tree = current;
        timeMs = last.timeMs();
        tracker.reset(current);
        List<Hold> ended = tracker.restore(current, last.open());
        if (current.zxid() != last.zxid() || current.digest() != last.digest()) {
            boolean restored = last.timeMs() > 0
                    && (RestoreMarker.isRestored(current, last.zxid()) || RestoreMarker.firstRequest(current) != null);
            timeMs = Math.max(timeMs, nowMs);
            // A backup may come from a cluster that this server never observed, such as one that lost its disks.
            log.addGap(
                    restored
                            ? new HistoryGap(0, timeMs, HistoryGap.Reason.RESTORED)
                            : new HistoryGap(last.timeMs(), timeMs, HistoryGap.Reason.NOT_OBSERVED));
            ended.forEach(hold -> log.add(hold.ended(timeMs, Hold.Outcome.UNKNOWN)));
        }
    }

    private void onEnded(Hold hold) {
        log.add(hold);
        if (hasServed && hold.outcome().isLoss()) {
            losses.log(hold);
        }
    }

    /** Saves a checkpoint if one is due. */
    void tick() {
        losses.tick();
        if (suspended == null
                && tree.zxid() != savedZxid
                && saving.isDone()
                && nanoClock.getAsLong() - savedNanos >= CHECKPOINT_NANOS) {
            savedZxid = tree.zxid();
            savedNanos = nanoClock.getAsLong();
            saving = save();
        }
    }

    CompletableFuture<Void> save() {
        return log.save(suspended != null ? suspended : checkpoint());
    }

    private Checkpoint checkpoint() {
        List<Hold> open = new ArrayList<>();
        Iterator<Hold> holds = openHolds(tree.queuePaths()).iterator();
        int chars = 0;
        while (chars < CHECKPOINT_CHARS_MAX && holds.hasNext()) {
            Hold hold = holds.next();
            open.add(hold);
            chars += CHARS_PER_HOLD + hold.path().length() + hold.owner().length();
        }
        return new Checkpoint(tree.zxid(), tree.digest(), timeMs, open);
    }

    /** Returns empty while recording is suspended, because the extent of the gap is not known yet. */
    Optional<HoldSearch> search(HoldQuery query) {
        if (suspended != null) {
            return Optional.empty();
        }
        String path = query.path();
        return Optional.of(log.search(
                query,
                query.lostOnly() ? Stream.empty() : openHolds(path == null ? tree.queuePaths() : List.of(path))));
    }

    private Stream<Hold> openHolds(Collection<String> paths) {
        return paths.stream()
                .filter(path -> path.length() <= Hold.PATH_LENGTH_MAX)
                .flatMap(path -> tracker.holds(tree, path).values().stream());
    }
}
