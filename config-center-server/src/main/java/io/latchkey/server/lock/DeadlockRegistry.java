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
import java.util.function.Predicate;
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
     * A snapshot for other threads.
     *
     * @param now the current deadlocks, certain and possible
     * @param total the number of deadlocks of both kinds since this server started
     * @param certainTotal the number of certain deadlocks since this server started
     */
    public record DeadlockSnapshot(List<Deadlock> now, long total, long certainTotal) {
        static final DeadlockSnapshot NONE = new DeadlockSnapshot(List.of(), 0, 0);

        /** Returns the state restricted to the deadlocks whose locks the caller may all read. */
        public DeadlockSnapshot visibleTo(Predicate<String> paths) {
            return new DeadlockSnapshot(
                    now.stream()
                            .filter(deadlock -> deadlock.waits().stream().allMatch(wait -> paths.test(wait.lock())))
                            .toList(),
                    total,
                    certainTotal);
        }

        /** Returns how many of the current deadlocks are certain. */
        public long certain() {
            return now.stream().filter(Deadlock::certain).count();
        }

        /** Returns the age of the oldest possible deadlock in seconds, or 0 if there is none. */
        long possibleAgeSeconds(long nowMs) {
            return now.stream()
                    .filter(deadlock -> !deadlock.certain())
                    .mapToLong(deadlock -> Math.max(0, nowMs - deadlock.sinceMs()) / 1_000)
                    .max()
                    .orElse(0);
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

    /**
     * A cycle of waits: each waits for an entry of the next session, and the last for an entry of the first.
     *
     * @param waits the cycle, starting with the oldest wait
     * @param certain true if each wait has no timeout and blocks the thread that holds the previous lock; false if
     *     other threads of the sessions may still resolve the cycle
     */
    public record Deadlock(List<Wait> waits, boolean certain) {
        /**
         * One wait in the cycle.
         *
         * @param owner the client's description of itself
         * @param lock the path of the requested lock
         * @param entry the name of the waiting entry
         * @param token the czxid of that entry
         * @param sinceMs when the wait started, by the leader's clock
         * @param before the token of the blocking entry
         * @param held true if the blocking entry holds the lock; false if it is a writer queued ahead of this reader
         */
        public record Wait(
                long session,
                String owner,
                String lock,
                String entry,
                long token,
                long sinceMs,
                long before,
                boolean held) {}

        /** Returns the most recent wait, which closed the cycle. */
        public Wait youngest() {
            return waits.stream()
                    .max((a, b) -> Long.compare(a.token(), b.token()))
                    .orElseThrow();
        }

        /** Returns when the cycle formed, by the leader's clock. */
        public long sinceMs() {
            return youngest().sinceMs();
        }

        /** Describes what each session holds and waits for. */
        public String describe() {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < waits.size(); i++) {
                Wait wait = waits.get(i);
                Wait before = waits.get((i + waits.size() - 1) % waits.size());
                text.append(i == 0 ? "" : "; ")
                        .append(who(wait))
                        .append(before.held() ? " holds " : " is queued first for ")
                        .append(LockInspector.name(before.lock()))
                        .append(" and waits for ")
                        .append(LockInspector.name(wait.lock()));
            }
            return text.toString();
        }

        private static String who(Wait wait) {
            String session = "session 0x" + Long.toHexString(wait.session());
            return wait.owner().isEmpty() ? session : wait.owner() + " (" + session + ")";
        }

        /** Returns the description, prefixed with {@code deadlock:} or {@code possible deadlock:}. */
        public String summary() {
            return (certain ? "deadlock: " : "possible deadlock: ") + describe();
        }

        private String locks() {
            return waits.stream().map(wait -> LockInspector.name(wait.lock())).collect(Collectors.joining(", "));
        }

        /** Identifies the cycle by its blocking entries, however many threads wait for each of them. */
        String identity() {
            return waits.stream()
                    .map(wait -> wait.before() + wait.lock())
                    .sorted()
                    .collect(Collectors.joining(","));
        }
    }
}
