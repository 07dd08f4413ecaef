package io.latchkey.server.lock;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A snapshot of lock metrics. Counters accumulate from the start of this server. Every server counts all locks, so the
 * values of different servers must not be summed.
 *
 * @param inUse the locks that are held or waited for
 * @param held the holders, counting every reader of a shared lock
 * @param waiting the waiting entries
 * @param contended the locks that have waiters
 * @param immediateGrants the grants without a wait
 * @param grantsAfterWait the grants after a wait
 * @param withdrawn the waits that ended without a grant
 * @param ended the holds, by how they ended
 * @param waits the wait times of granted entries, by the leader's clock
 * @param holds the hold times, by the leader's clock
 * @param top the locks with the longest queues, longest first
 */
public record LockStats(
        int inUse,
        long held,
        long waiting,
        int contended,
        long immediateGrants,
        long grantsAfterWait,
        long withdrawn,
        Map<ReleaseCause, Long> ended,
        DurationHistogram.Snapshot waits,
        DurationHistogram.Snapshot holds,
        List<QueueLength> top) {
    /** Returns a copy restricted to the paths that the caller may see. */
    public LockStats visibleTo(Predicate<String> paths) {
        List<QueueLength> known =
                top.stream().filter(lock -> paths.test(lock.path())).toList();
        return new LockStats(
                inUse,
                held,
                waiting,
                contended,
                immediateGrants,
                grantsAfterWait,
                withdrawn,
                ended,
                waits,
                holds,
                known);
    }

    /** Writes the metrics. Clients cannot increase the number of samples. */
    public void write(MetricsReport text, DeadlockSnapshot deadlocks) {
        text.gauge("latchkey_locks_in_use", "Locks that have a holder or a waiter.", inUse)
                .gauge("latchkey_locks_held", "Lock holders. Each reader of a shared lock is counted.", held)
                .gauge("latchkey_locks_waiting", "Lock requests that are waiting.", waiting)
                .gauge("latchkey_locks_contended", "Locks that have at least one waiter.", contended);
        long cycles = deadlocks.now().size();
        text.gauge("latchkey_lock_deadlocks", "Current wait cycles, certain and possible.", cycles)
                .counter("latchkey_lock_deadlocks_total", "Wait cycles since this server started.", deadlocks.total())
                .gauge("latchkey_lock_certain_deadlocks", "Current cycles of blocked threads.", deadlocks.certain())
                .counter(
                        "latchkey_lock_certain_deadlocks_total",
                        "Certain deadlocks since this server started.",
                        deadlocks.certainTotal())
                .gauge(
                        "latchkey_lock_possible_deadlocks",
                        "Current cycles of sessions that other threads may still resolve.",
                        cycles - deadlocks.certain())
                .gauge(
                        "latchkey_lock_possible_deadlock_age_seconds",
                        "Age of the oldest possible deadlock; 0 if there is none.",
                        deadlocks.possibleAgeSeconds(WallClock.nowMs()));
        text.counters("latchkey_lock_grants_total", "Lock grants since this server started.")
                .add(Map.of("after", "nothing"), immediateGrants)
                .add(Map.of("after", "wait"), grantsAfterWait);
        text.counter(
                "latchkey_lock_withdrawals_total", "Lock requests that left the queue without a grant.", withdrawn);
        MetricsReport.Series reasons = text.counters(
                "latchkey_lock_holds_ended_total",
                "Ended lock holds by reason. Reasons other than released and session_closed mean that the lock was"
                        + " lost.");
        for (ReleaseCause end : ReleaseCause.values()) {
            long count = ended.getOrDefault(end, 0L);
            reasons.add(Map.of("how", end.name().toLowerCase(Locale.ROOT)), count);
        }
        histogram(text, "latchkey_lock_wait_seconds", "Time from requesting a lock until it was granted.", waits);
        histogram(text, "latchkey_lock_hold_seconds", "Time for which locks were held.", holds);
        MetricsReport.Series longest =
                text.gauges("latchkey_lock_top_waiting", "Number of waiters for each of the ten most contended locks.");
        for (QueueLength lock : top) {
            longest.add(Map.of("lock", lock.path()), lock.waiting());
        }
    }

    private static void histogram(MetricsReport text, String name, String help, DurationHistogram.Snapshot of) {
        text.histogram(name, help, DurationHistogram.BOUNDS_SECONDS, of.counts(), of.sumSeconds());
    }

    /** The metrics before any transaction has been seen. */
    static final LockStats NONE = new LockTracker(hold -> {}).stats(DataTree.empty());
}
