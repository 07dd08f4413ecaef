package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.LockDelay;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The leader's deadlines for the tombstones in lock queues. Not thread-safe.
 *
 * <p>A lock-delay is counted in ticks, and a new leader restarts it, so it is never shortened. A minimum hold can last
 * for days, so it ends at its replicated wall clock time. Ticks still limit it if that clock is set back.
 */
public final class TombstoneDeadlines {
    /** The current tick is partly over, and the next may come early because this one was late. */
    private static final int SPARE_TICKS = 2;

    /** Ticks are lost in pauses, so a minimum hold is compared with the clock, more often towards its end. */
    private static final long CHECK_MS_MIN = 1_000;

    private static final long CHECK_MS_MAX = 60_000;

    /**
     * @param ticks when to check the tombstone
     * @param restMs the most that can remain of the minimum hold then
     * @param untilMs the end of the minimum hold in epoch milliseconds
     * @param aversion the version of the ACL that specifies it
     */
    private record Check(long ticks, String path, long restMs, long untilMs, int aversion) {}

    private final int tickMs;
    private final LongSupplier clockMs;
    private final Map<String, Check> byPath = new HashMap<>();
    private final NavigableSet<Check> checks =
            new TreeSet<>(Comparator.comparingLong(Check::ticks).thenComparing(Check::path));

    /**
     * @param tickMs the tick length in milliseconds, at least 1
     * @param clockMs the clock of the leader's transactions
     */
    public TombstoneDeadlines(int tickMs, LongSupplier clockMs) {
        if (tickMs < 1) {
            throw new IllegalArgumentException("tickMs must be positive");
        }
        this.tickMs = tickMs;
        this.clockMs = clockMs;
    }

    /** Replaces all deadlines with those of the tree's tombstones. */
    public void reset(DataTree tree, long nowTicks) {
        byPath.clear();
        checks.clear();
        for (String path : tree.tombstones()) {
            add(path, Objects.requireNonNull(tree.node(path)), LockDelay.ms(path), nowTicks);
        }
    }

    /** Updates the deadlines from the changes of one transaction. */
    public void onCommitted(List<Change> changes, long nowTicks) {
        boolean expired = false;
        for (int i = 0; i < changes.size(); i++) {
            expired |= changes.get(i) instanceof Change.SessionClosed c && c.expired();
        }
        for (int i = 0; i < changes.size(); i++) {
            switch (changes.get(i)) {
                case Change.Created c
                when c.node().kind() == NodeKind.TOMBSTONE ->
                    add(c.path(), c.node(), expired ? LockDelay.ms(c.path()) : 0, nowTicks);
                case Change.AclChanged c
                when c.node().kind() == NodeKind.TOMBSTONE -> add(c.path(), c.node(), LockDelay.ms(c.path()), nowTicks);
                case Change.Deleted c when c.was().kind() == NodeKind.TOMBSTONE -> remove(c.path());
                case Change.OfNode _, Change.SessionOpened _, Change.SessionAttached _, Change.SessionClosed _ -> {}
            }
        }
    }

    private void add(String path, ZNode tombstone, long delayMs, long nowTicks) {
        MinHold hold = MinHold.of(tombstone);
        if (hold == null) {
            schedule(path, delayMs, 0, 0, tombstone.aversion(), nowTicks);
        } else {
            schedule(
                    path,
                    delayMs,
                    hold.remainingMs(clockMs.getAsLong()),
                    hold.untilMs(),
                    tombstone.aversion(),
                    nowTicks);
        }
    }

    private void schedule(String path, long delayMs, long restMs, long untilMs, int aversion, long nowTicks) {
        remove(path);
        long waitMs = Math.max(delayMs, restMs <= CHECK_MS_MIN ? restMs : Math.min(CHECK_MS_MAX, restMs / 2));
        Check check = new Check(
                nowTicks + (waitMs + tickMs - 1) / tickMs + SPARE_TICKS, path, restMs - waitMs, untilMs, aversion);
        byPath.put(path, check);
        checks.add(check);
    }

    private void remove(String path) {
        Check check = byPath.remove(path);
        if (check != null) {
            checks.remove(check);
        }
    }

    /** Returns whether {@link #due} has work to do. */
    public boolean isDue(long nowTicks) {
        return !checks.isEmpty() && checks.first().ticks() <= nowTicks;
    }

    /** Returns the tombstones whose time has elapsed, oldest first. They are returned until they are deleted. */
    public List<String> due(DataTree speculativeTree, long nowTicks) {
        if (!isDue(nowTicks)) {
            return List.of();
        }
        List<String> due = new ArrayList<>();
        for (Check check :
                checks.stream().takeWhile(each -> each.ticks() <= nowTicks).toList()) {
            ZNode tombstone = speculativeTree.node(check.path());
            if (tombstone == null || tombstone.aversion() != check.aversion()) {
                continue; // A deletion or an extension is in flight, and its commit updates the deadline.
            }
            long restMs = Math.min(check.restMs(), check.untilMs() - clockMs.getAsLong());
            if (restMs > 0) {
                schedule(check.path(), 0, restMs, check.untilMs(), check.aversion(), nowTicks);
            } else {
                due.add(check.path());
            }
        }
        return due;
    }
}
