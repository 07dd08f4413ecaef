package io.latchkey.server.lock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the current deadlocks and logs each one at most once. A cycle is reported when two consecutive checks find it,
 * because a multi-threaded session can form a cycle for a moment without being stuck. Not thread-safe.
 */
public final class DeadlockRegistry {
    private static final Logger log = LoggerFactory.getLogger(DeadlockRegistry.class);

    /** After a possible deadlock is logged, short-lived cycles of the same sessions are not logged for 10 minutes. */
    static final long QUIET_CHECKS = 600_000 / LockMonitor.CHECK_INTERVAL_MS;
    /** A possible deadlock that lasts 10 seconds is logged even in a quiet period. */
    static final long PERSISTENT_CHECKS = 10_000 / LockMonitor.CHECK_INTERVAL_MS;

    private static final int QUIET_GROUPS_MAX = 1_000;

    private final Map<String, Tracked> current = new HashMap<>();
    /** The check at which a possible deadlock of each group of sessions was last logged. */
    private final Map<Set<Long>, Long> lastLogged = new HashMap<>();

    private List<Deadlock> previous = List.of();
    private List<Deadlock> confirmed = List.of();
    private long checks;
    private long total;
    private long certainTotal;

    private static final class Tracked {
        final long firstCheck;
        Deadlock deadlock;
        boolean logged;

        Tracked(Deadlock deadlock, long firstCheck) {
            this.deadlock = deadlock;
            this.firstCheck = firstCheck;
        }
    }

    /**
     * Records the result of a check.
     *
     * @param found the cycles, certain ones first
     * @return the deadlocks that are new, or have become certain
     */
    List<Deadlock> update(List<Deadlock> found) {
        checks++;
        Set<Deadlock> before = new HashSet<>(previous);
        previous = found;
        confirmed = found.stream().filter(before::contains).toList();
        Map<String, Deadlock> byIdentity = new LinkedHashMap<>();
        found.forEach(deadlock -> byIdentity.putIfAbsent(deadlock.identity(), deadlock));
        for (String identity : List.copyOf(current.keySet())) {
            if (!byIdentity.containsKey(identity)) {
                Tracked resolved = Objects.requireNonNull(current.remove(identity));
                if (resolved.deadlock.certain()) {
                    log.info("The deadlock of {} is resolved", ForcedReleases.printable(resolved.deadlock.locks()));
                }
            }
        }
        List<Deadlock> fresh = new ArrayList<>();
        byIdentity.forEach((identity, deadlock) -> {
            Tracked tracked = current.get(identity);
            boolean isNew = tracked == null;
            if (tracked == null) {
                if (!before.contains(deadlock)) {
                    return;
                }
                tracked = new Tracked(deadlock, checks);
                current.put(identity, tracked);
                total++;
            }
            if (isNew || (deadlock.certain() && !tracked.deadlock.certain())) {
                fresh.add(deadlock);
                certainTotal += deadlock.certain() ? 1 : 0;
                tracked.logged = false;
            }
            tracked.deadlock = deadlock;
            tracked.logged = tracked.logged || report(tracked);
        });
        return fresh;
    }

    /** Logs a deadlock unless it is suppressed, and returns whether it was logged. */
    private boolean report(Tracked tracked) {
        Deadlock deadlock = tracked.deadlock;
        if (deadlock.certain()) {
            log.warn("{}", ForcedReleases.printable(deadlock.summary()));
            return true;
        }
        Set<Long> sessions =
                deadlock.waits().stream().map(Deadlock.Wait::session).collect(Collectors.toSet());
        lastLogged.values().removeIf(check -> checks - check >= QUIET_CHECKS);
        if (!lastLogged.containsKey(sessions) && lastLogged.size() < QUIET_GROUPS_MAX) {
            lastLogged.put(sessions, checks);
        } else if (checks - tracked.firstCheck < PERSISTENT_CHECKS) {
            return false;
        }
        log.info(
                "{}. This is harmless if other threads of these sessions release the locks",
                ForcedReleases.printable(deadlock.summary()));
        return true;
    }

    /** Returns the cycles that the last two checks found with the same waits, including duplicates of one deadlock. */
    List<Deadlock> confirmed() {
        return confirmed;
    }

    DeadlockSnapshot state() {
        List<Deadlock> now = current.values().stream()
                .map(tracked -> tracked.deadlock)
                .sorted(Comparator.comparing((Deadlock deadlock) -> !deadlock.certain())
                        .thenComparingLong(deadlock -> deadlock.waits().get(0).token()))
                .toList();
        return new DeadlockSnapshot(now, total, certainTotal);
    }
}
