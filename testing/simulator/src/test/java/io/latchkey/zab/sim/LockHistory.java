package io.latchkey.zab.sim;

import io.latchkey.protocol.LockDelay;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.sim.LockQueues.Entry;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the lock guarantees: conflicting leases are never valid at the same time, no waiter is overtaken, fencing
 * tokens increase, an attempt has one entry, lock-delays are honored, a holder is notified of a loss, only a holder's
 * guarded writes take effect, and no entry remains at the end.
 */
final class LockHistory {
    private static final String MUTUAL_EXCLUSION = "MutualExclusion";

    /** The highest tokens granted to exclusive and to shared holders. */
    private record Tokens(long exclusive, long shared) {}

    private final Simulation sim;
    private final Verdict verdict;
    private final LockQueues queues = new LockQueues();
    private final PermitHistory permits;
    private final MinHoldHistory minHolds;
    private final WakeUps wakeUps;
    private final Set<SimHold> holds = new LinkedHashSet<>();
    private final Map<String, Tokens> tokens = new HashMap<>(); // granted last, by queue
    private final Set<String> forceReleased = new HashSet<>(); // entries that an operator has deleted
    private final Set<Submission> ofOperators = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Long, Runnable> deletionChecks = new HashMap<>(); // by session
    private final Map<Long, Long> stoppedMs = new HashMap<>(); // by session: the end of its stop time

    LockHistory(Simulation sim) {
        this.sim = sim;
        verdict = new Verdict(sim.clock());
        permits = new PermitHistory(verdict);
        minHolds = new MinHoldHistory(verdict);
        wakeUps = new WakeUps(verdict, queues, permits);
    }

    LockQueues queues() {
        return queues;
    }

    MinHoldHistory minHolds() {
        return minHolds;
    }

    WakeUps wakeUps() {
        return wakeUps;
    }

    PermitHistory permits() {
        return permits;
    }

    void onForceRequested(Submission deletion) {
        ofOperators.add(deletion);
    }

    boolean isForceReleased(String entry) {
        return forceReleased.contains(entry);
    }

    /** Adds a check of the deletions in an HTTP lease's name, which a server submits. */
    void checkDeletionsOf(long session, Runnable check) {
        deletionChecks.put(session, check);
    }

    // Committed transactions.

    void onCommitted(long zxid, TxnRecord txn, Submission submission) {
        if (ofOperators.remove(submission) && txn.txn() instanceof Txn.Delete forced) {
            sim.rareStates().saw(RareState.PLACE_TAKEN_AWAY);
            forceReleased.add(forced.path());
        }
        queues.setZxid(zxid);
        permits.onCommitted(zxid, txn.txn());
        minHolds.onCommitted(txn, submission.request(), sim.clock().nowMs());
        onOps(zxid, txn, txn.txn());
        minHolds.checkEnded(queues, forceReleased);
    }

    /** Apart from an operator, only the deadlock breaker may delete an entry that is not its own. */
    private void checkDeletion(Entry entry, TxnRecord txn) {
        if (txn.sessionId() == entry.session()) {
            deletionChecks.getOrDefault(entry.session(), () -> {}).run();
        } else {
            boolean hasReason = txn.txn() instanceof Txn.Multi multi
                    && multi.ops().stream()
                            .anyMatch(
                                    op -> op instanceof Txn.Create c && c.path().startsWith(ReservedPath.DEADLOCKS));
            verdict.that(hasReason, "LockEntries", () -> "neither its owner nor an operator deleted " + entry);
            sim.rareStates().saw(RareState.DEADLOCK_BROKEN);
            verdict.that(
                    queues.isVictimInCycle(entry),
                    DeadlockWorkload.CHECKER,
                    () -> entry.path() + " was deleted, but does not allow that or is not in a cycle: " + queues);
        }
        checkNotHeld(entry.path());
    }

    private void onOps(long zxid, TxnRecord txn, Txn op) {
        if (op instanceof Txn.Multi multi) {
            multi.ops().forEach(part -> onOps(zxid, txn, part));
        } else if (op instanceof Txn.Extended extended) {
            Entry released = extended.main() instanceof Txn.Delete delete ? queues.get(delete.path()) : null;
            onOps(zxid, txn, extended.main());
            if (released != null
                    && extended.also().stream()
                            .anyMatch(also -> also instanceof Txn.Create c && c.kind() == NodeKind.TOMBSTONE)) {
                sim.rareStates().saw(RareState.RELEASED_DURING_MIN_HOLD);
                queues.addTombstone(released, sim.clock().nowMs());
            }
        } else {
            sim.keyVersions().onCommitted(zxid, op);
            onOp(zxid, txn, op);
        }
    }

    private void onOp(long zxid, TxnRecord txn, Txn op) {
        boolean byLeader = txn.originNumber() == 0;
        switch (op) {
            case Txn.Create create
            when GuardedWrite.isValue(create.path()) -> checkWriter(create.path(), GuardedWrite.token(create.data()));
            case Txn.Create create
            when LockQueues.isEntry(create.path()) -> {
                checkNew(create.path(), create.ephemeralOwner());
                minHolds.onCreated(create.path());
                queues.add(
                        create.path(),
                        create.ephemeralOwner(),
                        zxid,
                        sim.clock().nowMs());
            }
            case Txn.Delete delete -> {
                Entry entry = queues.get(delete.path());
                if (entry != null) {
                    checkDelay(entry);
                    if (!entry.isTombstone() && !forceReleased.contains(entry.path())) {
                        checkDeletion(entry, txn);
                    }
                    queues.remove(entry);
                } else if (PermitHistory.isPermit(delete.path())) {
                    checkNotHeld(delete.path());
                }
            }
            case Txn.SetData write
            when GuardedWrite.isValue(write.path()) -> checkWriter(write.path(), GuardedWrite.token(write.data()));
            case Txn.CloseSession close -> {
                checkNotHeld(close.id());
                List<String> retained =
                        close.delayed().stream().map(close.ephemerals()::get).toList();
                if (byLeader || close.expired()) {
                    checkRetained(close.id(), retained);
                }
                int tombstones = queues.close(
                        close.id(),
                        path -> minHolds.hasStarted(path)
                                ? retained.contains(path)
                                : (byLeader || close.expired()) && LockDelay.ms(path) > 0,
                        sim.clock().nowMs());
                sim.rareStates().sawIf(tombstones > 0, RareState.TOMBSTONE_LEFT);
            }
            case Txn.Create _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> {}
        }
    }

    private void checkNew(String path, long session) {
        String attempt = path.substring(0, path.length() - LockQueues.DIGITS);
        for (Entry other : queues.of(session)) {
            verdict.that(
                    !other.attempt().equals(attempt),
                    "LockEntries",
                    () -> "an attempt has two entries, " + other.path() + " and " + path);
        }
    }

    /** No lease may still be valid for its owner when its session ends, and no stop time may be in progress. */
    private void checkNotHeld(long session) {
        verdict.that(
                stoppedMs.getOrDefault(session, 0L) <= sim.clock().nowMs(),
                "StopTime",
                () -> "session " + Long.toHexString(session) + " has ended, but its holder may work until "
                        + stoppedMs.get(session) + " ms; detected");
        for (SimHold hold : holds) {
            verdict.that(
                    hold.session() != session || !hold.isValid(),
                    MUTUAL_EXCLUSION,
                    () -> hold + " is valid for its owner, but its session has ended");
        }
    }

    /** The owner must invalidate its lease before it deletes the entry, whether or not another client waits. */
    private void checkNotHeld(String entry) {
        for (SimHold hold : holds) {
            verdict.that(
                    !hold.entries().contains(entry) || !hold.isValid(),
                    MUTUAL_EXCLUSION,
                    () -> hold + " is valid for its owner, but its entry is deleted");
        }
    }

    /** An expiry must retain each held entry with a lock-delay, whether or not another client waits. */
    private void checkRetained(long session, List<String> retained) {
        for (Entry entry : queues.of(session)) {
            boolean delayed = LockDelay.ms(entry.path()) > 0 && !minHolds.hasStarted(entry.path());
            verdict.that(
                    !delayed || !queues.isFirst(entry) || retained.contains(entry.path()),
                    "LockDelay",
                    () -> entry.path() + " expired without its lock-delay");
        }
    }

    private void checkDelay(Entry entry) {
        if (entry.isTombstone()) {
            long ms = sim.clock().nowMs() - entry.sinceMs();
            verdict.that(
                    ms >= LockDelay.ms(entry.path()),
                    "LockDelay",
                    () -> "the delay of " + entry.path() + " elapsed after " + ms + " ms");
        }
    }

    /** A guarded write must come from the current holder, however late it arrives. */
    private void checkWriter(String path, long token) {
        Entry holder = queues.first(GuardedWrite.queue(path));
        verdict.that(
                token == 0 || (holder != null && !holder.isTombstone() && holder.czxid() == token),
                "GuardedWrites",
                () -> "a write with the fencing token " + Zxid.toString(token) + " took effect, but the holder is "
                        + holder);
    }

    // Grants to clients.

    void onGranted(SimHold hold) {
        holds.add(hold);
        if (hold.isSemaphore()) {
            permits.onGranted(hold);
            return;
        }
        for (String path : hold.entries()) {
            if (!forceReleased.contains(path)) { // otherwise the lock may have moved on, with a notification in flight
                checkExclusive(hold, path);
                checkOrder(path);
                checkToken(hold, path);
            }
        }
    }

    private void checkExclusive(SimHold hold, String path) {
        for (SimHold other : holds) {
            sim.rareStates().sawIf(other.isHeld() && !other.isValid(), RareState.HOLDER_PAST_DEADLINE);
            verdict.that(
                    other == hold || !other.isValid() || !excludes(other, path),
                    MUTUAL_EXCLUSION,
                    () -> hold + " is granted, but " + other + " is valid for its owner");
        }
    }

    private boolean excludes(SimHold other, String path) {
        boolean shared = LockQueues.isShared(path);
        return !other.isSemaphore()
                && other.entries().stream()
                        .filter(held -> !forceReleased.contains(held))
                        .anyMatch(held -> LockQueues.queue(held).equals(LockQueues.queue(path))
                                && !(LockQueues.isShared(held) && shared));
    }

    private void checkOrder(String path) {
        Entry entry = queues.get(path);
        if (entry != null) {
            Entry before = queues.blocker(entry);
            boolean delayed = before != null && before.isTombstone();
            verdict.that(
                    before == null,
                    delayed ? "LockDelay" : "LockOrder",
                    () -> path + " is granted, but " + before + " is queued ahead of it");
        }
    }

    /** The token must exceed those of all earlier conflicting grants. A downgraded lease keeps its token. */
    private void checkToken(SimHold hold, String path) {
        String queue = LockQueues.queue(path);
        Tokens last = tokens.getOrDefault(queue, new Tokens(0, 0));
        boolean shared = LockQueues.isShared(path);
        long below = shared ? last.exclusive : Math.max(last.exclusive, last.shared);
        long token = hold.token();
        Entry entry = queues.get(path);
        verdict.that(
                entry == null || hold.isDowngraded() || hold.entries().size() > 1 || token == entry.czxid(),
                "LockTokens",
                () -> entry + " has the fencing token " + Zxid.toString(token) + " instead of its zxid");
        verdict.that(
                token > below || (hold.isDowngraded() && token == below),
                "LockTokens",
                () -> path + " has the fencing token " + Zxid.toString(token) + ", after " + Zxid.toString(below));
        tokens.put(
                queue,
                shared ? new Tokens(last.exclusive, Math.max(last.shared, token)) : new Tokens(token, last.shared));
    }

    /** Called when a hold is lost with its session, and its owner needs this long to stop. */
    void onStopping(SimHold hold, int stopMs) {
        stoppedMs.put(hold.session(), sim.clock().nowMs() + stopMs);
    }

    void onEnded(SimHold hold) {
        holds.remove(hold);
    }

    /**
     * Called when a client reads that an entry is missing. If it held the entry, it must already have been notified.
     */
    void onMissing(String path, long session) {
        if (forceReleased.contains(path)) {
            for (SimHold hold : holds) {
                verdict.that(
                        hold.session() != session
                                || !hold.isHeld()
                                || !hold.entries().contains(path),
                        "LockLoss",
                        () -> hold + " was force-released, and its owner saw that before the notification");
            }
        }
    }

    /** Returns whether any of the hold's entries was blocked when it was created. */
    boolean hasWaited(SimHold hold) {
        return hold.entries().stream().map(queues::get).anyMatch(entry -> entry != null && entry.waits());
    }

    // Final checks.

    /**
     * Called once all abandoned sessions have had time to expire. No client may be waiting, and no entry may remain.
     */
    void onEnd(List<SimLocker> lockers) {
        for (Entry first : queues.first()) {
            boolean waits = lockers.stream()
                    .filter(locker -> locker.process().session() == first.session())
                    .flatMap(locker -> locker.waits().stream())
                    .anyMatch(wait -> wait.queue().equals(LockQueues.queue(first.path())));
            verdict.that(
                    !waits,
                    WakeUps.CHECKER,
                    () -> first + " is first in the queue, but its owner is still waiting: " + lockers + ", in "
                            + queues);
        }
        verdict.that(isEmpty(), "LockOrphans", () -> "orphaned entries remain: " + queues + ", " + permits);
        for (SimLocker locker : lockers) {
            verdict.that(locker.isIdle(), WakeUps.CHECKER, () -> "a request has no response: " + locker);
        }
    }

    /** Returns whether all queues are empty and all permits are free. */
    boolean isEmpty() {
        return queues.isEmpty() && permits.isEmpty();
    }
}
