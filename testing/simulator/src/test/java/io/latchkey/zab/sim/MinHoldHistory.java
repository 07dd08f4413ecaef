package io.latchkey.zab.sim;

import io.latchkey.protocol.LockDelay;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Txn;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that a lock stays blocked for the minimum hold with which an application acquired it. */
final class MinHoldHistory {
    private static final String CHECKER = "MinHold";

    private final Verdict verdict;
    private final Map<String, Long> startedMs = new HashMap<>(); // by entry
    private final Map<String, Long> promisedMs = new HashMap<>(); // by entry

    /** Follows real time, and also the forward steps of the leaders' clock, which may shorten a minimum hold. */
    private long nowMs;

    private long lastLeaderMs;
    private long lastRealMs;

    MinHoldHistory(Verdict verdict) {
        this.verdict = verdict;
    }

    void onCommitted(Txn.TxnRecord txn, Request request, long realMs) {
        nowMs += Math.max(txn.timeMs() - lastLeaderMs, realMs - lastRealMs);
        lastLeaderMs = txn.timeMs();
        lastRealMs = realMs;
        if (txn.txn() instanceof Txn.SetAcl set && MinHold.requestedBy(request) != null) {
            startedMs.putIfAbsent(set.path(), nowMs);
        }
    }

    /** A late HTTP request can create an entry with the name of an earlier one. */
    void onCreated(String entry) {
        startedMs.remove(entry);
    }

    boolean hasStarted(String entry) {
        return startedMs.containsKey(entry);
    }

    void onGranted(String entry, long minHoldMs) {
        verdict.that(hasStarted(entry), CHECKER, () -> entry + " was granted before its minimum hold was committed");
        promisedMs.put(entry, minHoldMs);
    }

    /** Checks the holds that no longer block their locks. */
    void checkEnded(LockQueues queues, Set<String> forceReleased) {
        for (String entry : new TreeSet<>(promisedMs.keySet())) {
            if (queues.get(entry) == null && queues.get(LockDelay.tombstone(entry)) == null) {
                long promised = promisedMs.remove(entry);
                long held = nowMs - startedMs.get(entry);
                verdict.that(
                        held >= promised || forceReleased.contains(entry),
                        CHECKER,
                        () -> entry + " blocked its lock for " + held + " of " + promised + " ms");
            }
        }
    }
}
