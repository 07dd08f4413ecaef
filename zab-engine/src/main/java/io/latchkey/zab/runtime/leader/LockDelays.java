package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.LockDelay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader's lock-delay deadlines for tombstones in lock queues. Not replicated: a new leader restarts every delay,
 * so none is ever shortened. Not thread-safe.
 */
public final class LockDelays {
    /** The current tick is partly over, and the next may come early because this one was late. */
    private static final int SPARE_TICKS = 2;

    private final int tickMs;
    private final Map<String, Long> deadlines = new HashMap<>();
    private final NavigableMap<Long, TreeSet<String>> paths = new TreeMap<>();

    /** @param tickMs the tick length in milliseconds, at least 1 */
    public LockDelays(int tickMs) {
        if (tickMs < 1) {
            throw new IllegalArgumentException("tickMs must be positive");
        }
        this.tickMs = tickMs;
    }

    /** Discards all deadlines and restarts the delay of each given tombstone. */
    public void reset(Collection<String> tombstones, long nowTicks) {
        deadlines.clear();
        paths.clear();
        tombstones.forEach(path -> add(path, nowTicks));
    }

    /** Starts the delay of a tombstone. */
    public void add(String tombstone, long nowTicks) {
        remove(tombstone);
        long deadline = nowTicks + (LockDelay.ms(tombstone) + tickMs - 1) / tickMs + SPARE_TICKS;
        deadlines.put(tombstone, deadline);
        paths.computeIfAbsent(deadline, d -> new TreeSet<>()).add(tombstone);
    }

    /** Removes a tombstone if it is present. */
    public void remove(String tombstone) {
        Long deadline = deadlines.remove(tombstone);
        TreeSet<String> due = deadline == null ? null : paths.get(deadline);
        if (deadline != null && due != null) {
            due.remove(tombstone);
            if (due.isEmpty()) {
                paths.remove(deadline);
            }
        }
    }

    /** Returns whether {@link #due} is non-empty. */
    public boolean isDue(long nowTicks) {
        return !paths.isEmpty() && paths.firstKey() <= nowTicks;
    }

    /** Returns the tombstones whose delay has elapsed, oldest first. They are returned until they are removed. */
    public List<String> due(long nowTicks) {
        if (!isDue(nowTicks)) {
            return List.of();
        }
        List<String> due = new ArrayList<>();
        paths.headMap(nowTicks, true).values().forEach(due::addAll);
        return due;
    }
}
