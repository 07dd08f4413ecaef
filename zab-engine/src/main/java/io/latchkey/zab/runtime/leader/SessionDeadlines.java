package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.tree.Session;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The leader's deadlines: which sessions have been silent for too long. Not replicated; a new leader gives every
 * session its full timeout. Deadlines are rounded up to the end of a bucket of several ticks, and a session ends late
 * by up to a bucket, never early. A touch only notes the new deadline: the session leaves its bucket when that is due.
 * Not for use by several threads.
 */
public final class SessionDeadlines {
    private final int tickMs;
    private final int bucketTicks;
    private final Map<Long, Entry> entries = new HashMap<>();
    /** Ticks to the ring of those that are to be looked at then: their deadlines are not earlier. */
    private final NavigableMap<Long, Ring> buckets = new TreeMap<>();

    /** A place in a ring of entries. So a touch allocates nothing, and very many idle sessions need little memory. */
    private static class Ring {
        private Ring before = this;
        private Ring after = this;

        final void join(Ring ring) {
            before = ring.before;
            after = ring;
            before.after = this;
            ring.before = this;
        }

        final void leave() {
            before.after = after;
            after.before = before;
            before = this;
            after = this;
        }
    }

    private static final class Entry extends Ring {
        private final long id;
        private final int timeoutTicks;
        private long deadline;

        Entry(long id, int timeoutTicks, long deadline) {
            this.id = id;
            this.timeoutTicks = timeoutTicks;
            this.deadline = deadline;
        }
    }

    /**
     * @param tickMs length of a tick in ms, at least 1
     * @param bucketTicks ticks in a bucket, at least 1
     */
    public SessionDeadlines(int tickMs, int bucketTicks) {
        if (tickMs < 1 || bucketTicks < 1) {
            throw new IllegalArgumentException("tickMs and bucketTicks must be positive");
        }
        this.tickMs = tickMs;
        this.bucketTicks = bucketTicks;
    }

    /** Forgets everything, then gives each of {@code all} its full timeout from {@code nowTicks} on. */
    public void reset(Collection<Session> all, long nowTicks) {
        entries.clear();
        buckets.clear();
        all.forEach(s -> add(s, nowTicks));
    }

    /** Watches over a new session, or one with a new timeout. */
    public void add(Session session, long nowTicks) {
        remove(session.id());
        int timeoutTicks = (int) ((session.timeoutMs() + tickMs - 1L) / tickMs);
        Entry entry = new Entry(session.id(), timeoutTicks, deadline(nowTicks, timeoutTicks));
        entries.put(entry.id, entry);
        place(entry);
    }

    /**
     * The session was heard of: its timeout starts anew.
     *
     * @return false if it is not watched over: unknown, removed or reported by {@link #expired}
     */
    public boolean touch(long id, long nowTicks) {
        Entry entry = entries.get(id);
        if (entry == null) {
            return false;
        }
        entry.deadline = Math.max(entry.deadline, deadline(nowTicks, entry.timeoutTicks));
        return true;
    }

    /** The session has ended; no effect if it is unknown. */
    public void remove(long id) {
        Entry entry = entries.remove(id);
        if (entry != null) {
            entry.leave();
        }
    }

    /** Whether {@link #expired} has anything to do. */
    public boolean isDue(long nowTicks) {
        return !buckets.isEmpty() && buckets.firstKey() <= nowTicks;
    }

    /** Ids whose deadline has come, the longest due first; each is reported once and not watched over any more. */
    public List<Long> expired(long nowTicks) {
        if (!isDue(nowTicks)) {
            return List.of();
        }
        List<Entry> due = new ArrayList<>();
        while (isDue(nowTicks)) {
            Ring bucket = buckets.pollFirstEntry().getValue();
            while (bucket.after instanceof Entry entry) {
                entry.leave();
                if (entry.deadline > nowTicks) {
                    place(entry);
                } else {
                    entries.remove(entry.id);
                    due.add(entry);
                }
            }
        }
        due.sort(Comparator.comparingLong(entry -> entry.deadline));
        return due.stream().map(entry -> entry.id).toList();
    }

    /** How many sessions are watched over. */
    public int size() {
        return entries.size();
    }

    private long deadline(long nowTicks, long timeoutTicks) {
        return ((nowTicks + timeoutTicks) / bucketTicks + 1) * bucketTicks;
    }

    private void place(Entry entry) {
        entry.join(buckets.computeIfAbsent(entry.deadline, d -> new Ring()));
    }
}
