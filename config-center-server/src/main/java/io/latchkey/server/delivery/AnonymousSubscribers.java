package io.latchkey.server.delivery;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts, per namespace, the subscribers that receive changes but cannot acknowledge them: ZooKeeper connections with
 * watches, event streams and long polls. Thread-safe.
 */
public final class AnonymousSubscribers {
    /** Stands for a recursive watch above all namespaces. */
    public static final String ALL_NAMESPACES = "";

    /** How long a client still counts after its long poll was answered, so that it counts between two polls. */
    static final long POLL_GAP_MS = 15_000;

    /** Clients can subscribe to names that do not exist, so further namespaces and very long names are not counted. */
    private static final int NAMESPACES_MAX = 5_000;

    private static final int NAME_CHARACTERS_MAX = 255;

    private final LongSupplier nowMs;
    private final Map<String, Count> local = new HashMap<>();
    private final Map<Integer, Map<String, Integer>> peers = new HashMap<>();
    private long revision;

    private static final class Count {
        private int open;

        /** When each client that is between two polls stops counting, in ascending order. */
        private final Deque<Long> gaps = new ArrayDeque<>(1);

        int total() {
            return open + gaps.size();
        }
    }

    AnonymousSubscribers(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Counts a subscriber until the returned action runs, which must happen exactly once. */
    public synchronized Runnable add(String namespace) {
        Count count = countOf(namespace);
        count.open++;
        revision++;
        return () -> remove(count);
    }

    /** Like {@link #add}, for a long poll. It replaces a poll that has just been answered. */
    public synchronized Runnable addPoll(String namespace) {
        Count count = countOf(namespace);
        count.open++;
        if (count.gaps.pollLast() == null) {
            revision++;
        }
        return () -> pause(count);
    }

    private Count countOf(String namespace) {
        return local.size() < NAMESPACES_MAX && namespace.length() <= NAME_CHARACTERS_MAX
                ? local.computeIfAbsent(namespace, name -> new Count())
                : local.getOrDefault(namespace, new Count());
    }

    private synchronized void remove(Count count) {
        count.open--;
        revision++;
    }

    private synchronized void pause(Count count) {
        count.open--;
        count.gaps.add(nowMs.getAsLong() + POLL_GAP_MS);
    }

    synchronized void evictExpired() {
        long now = nowMs.getAsLong();
        for (Count count : local.values()) {
            if (count.gaps.removeIf(end -> end <= now)) {
                revision++;
            }
        }
        local.values().removeIf(count -> count.total() == 0);
    }

    /** Returns the number on all servers that report it. */
    public synchronized int count(String namespace) {
        int total = 0;
        for (String name : List.of(namespace, ALL_NAMESPACES)) {
            Count count = local.get(name);
            total += count == null ? 0 : count.total();
            for (Map<String, Integer> counts : peers.values()) {
                total += counts.getOrDefault(name, 0);
            }
        }
        return total;
    }

    /** Changes whenever {@link #localCounts} does. */
    synchronized long revision() {
        return revision;
    }

    synchronized Map<String, Integer> localCounts() {
        Map<String, Integer> counts = new HashMap<>();
        local.forEach((namespace, count) -> counts.put(namespace, count.total()));
        return counts;
    }

    synchronized void setPeerCount(int peer, String namespace, int count) {
        peers.computeIfAbsent(peer, id -> new HashMap<>()).compute(namespace, (name, was) -> count == 0 ? null : count);
    }

    synchronized void forgetPeer(int peer) {
        peers.remove(peer);
    }
}
