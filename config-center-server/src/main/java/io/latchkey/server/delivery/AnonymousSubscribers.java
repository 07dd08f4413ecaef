package io.latchkey.server.delivery;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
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
    private final Map<String, Count> local = new ConcurrentHashMap<>();
    private final Map<Integer, Map<String, Integer>> peers = new ConcurrentHashMap<>();
    private final AtomicLong revision = new AtomicLong();

    /** Modified only within {@link #update}. */
    private static final class Count {
        private int open;

        /** When each client that is between two polls stops counting. */
        private final Deque<Long> gaps = new ArrayDeque<>(1);

        private volatile int total;
    }

    AnonymousSubscribers(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Counts a subscriber until the returned action runs, which must happen exactly once. */
    public Runnable add(String namespace) {
        if (!isCounted(namespace)) {
            return () -> {};
        }
        update(namespace, count -> count.open++);
        return () -> update(namespace, count -> count.open--);
    }

    /** Like {@link #add}, for a long poll. It replaces a poll that has just been answered. */
    public Runnable addPoll(String namespace) {
        if (!isCounted(namespace)) {
            return () -> {};
        }
        update(namespace, count -> {
            count.open++;
            count.gaps.pollLast();
        });
        return () -> update(namespace, count -> {
            count.open--;
            count.gaps.add(nowMs.getAsLong() + POLL_GAP_MS);
        });
    }

    private boolean isCounted(String namespace) {
        return local.containsKey(namespace)
                || (local.size() < NAMESPACES_MAX && namespace.length() <= NAME_CHARACTERS_MAX);
    }

    private void update(String namespace, Consumer<Count> change) {
        AtomicBoolean changed = new AtomicBoolean();
        local.compute(namespace, (name, known) -> {
            Count count = known == null ? new Count() : known;
            change.accept(count);
            int total = count.open + count.gaps.size();
            changed.set(total != count.total);
            count.total = total;
            return total == 0 ? null : count;
        });
        if (changed.get()) {
            revision.incrementAndGet();
        }
    }

    void evictExpired() {
        long now = nowMs.getAsLong();
        local.keySet().forEach(namespace -> update(namespace, count -> count.gaps.removeIf(end -> end <= now)));
    }

    /** Returns the number on all servers that report it. */
    public int count(String namespace) {
        int total = 0;
        for (String name : List.of(namespace, ALL_NAMESPACES)) {
            Count count = local.get(name);
            total += count == null ? 0 : count.total;
            for (Map<String, Integer> counts : peers.values()) {
                total += counts.getOrDefault(name, 0);
            }
        }
        return total;
    }

    /** Changes after each change of {@link #localCounts}. */
    long revision() {
        return revision.get();
    }

    Map<String, Integer> localCounts() {
        Map<String, Integer> counts = new HashMap<>();
        local.forEach((namespace, count) -> counts.put(namespace, count.total));
        return counts;
    }

    void setPeerCount(int peer, String namespace, int count) {
        peers.computeIfAbsent(peer, id -> new ConcurrentHashMap<>())
                .compute(namespace, (name, was) -> count == 0 ? null : count);
    }

    void forgetPeer(int peer) {
        peers.remove(peer);
    }
}
