package io.latchkey.server.lock;

import java.util.List;
import java.util.function.Predicate;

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
