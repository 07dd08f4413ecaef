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
 * The leader's session expiry deadlines. Not replicated: a new leader resets every timeout. Deadlines are rounded up to
 * a bucket of several ticks, so a session expires up to one bucket and two ticks late, and never early. A touch only records the new
 * deadline; the session is moved when its bucket is due. Not thread-safe.
 */
public final class SessionDeadlines {
    /** A tick may already be queued behind a heartbeat, and the next one may be so late that another follows at once. */
    private static final int SPARE_TICKS = 2;

    private final int tickMs;
    private final int bucketTicks;
    private final Map<Long, Entry> entries = new HashMap<>();
    /** Maps a tick to the entries to check then. Their deadlines are at or after that tick. */
    private final NavigableMap<Long, RingNode> buckets = new TreeMap<>();

    /** A node in a circular linked list, so that a touch does not allocate and idle sessions need little memory. */
    private static class RingNode {
        private RingNode before = this;
        private RingNode after = this;

        final void link(RingNode ring) {
            before = ring.before;
            after = ring;
            before.after = this;
            ring.before = this;
        }

        final void unlink() {
            before.after = after;
            after.before = before;
            before = this;
            after = this;
        }
    }

    private static final class Entry extends RingNode {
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
     * @param tickMs the tick length in milliseconds, at least 1
     * @param bucketTicks the ticks per bucket, at least 1
     */
    public SessionDeadlines(int tickMs, int bucketTicks) {
        if (tickMs < 1 || bucketTicks < 1) {
            throw new IllegalArgumentException("tickMs and bucketTicks must be positive");
        }
        this.tickMs = tickMs;
        this.bucketTicks = bucketTicks;
    }

    /** Discards all deadlines and gives each session in {@code all} a full timeout from {@code nowTicks}. */
    public void reset(Collection<Session> all, long nowTicks) {
        entries.clear();
        buckets.clear();
        all.forEach(s -> add(s, nowTicks));
    }

    /** Tracks a new session, or one whose timeout changed. */
    public void add(Session session, long nowTicks) {
        remove(session.id());
        int timeoutTicks = (int) ((session.timeoutMs() + tickMs - 1L) / tickMs);
        Entry entry = new Entry(session.id(), timeoutTicks, deadline(nowTicks, timeoutTicks));
        entries.put(entry.id, entry);
        addToBucket(entry);
    }

    /**
     * Restarts the session's timeout.
     *
     * @return false if the session is unknown, removed or already reported by {@link #expired}
     */
    public boolean touch(long id, long nowTicks) {
        Entry entry = entries.get(id);
        if (entry == null) {
            return false;
        }
        entry.deadline = Math.max(entry.deadline, deadline(nowTicks, entry.timeoutTicks));
        return true;
    }

    /** Stops tracking a session if it is present. */
    public void remove(long id) {
        Entry entry = entries.remove(id);
        if (entry != null) {
            entry.unlink();
        }
    }

    /** Returns whether {@link #expired} has work to do. */
    public boolean isDue(long nowTicks) {
        return !buckets.isEmpty() && buckets.firstKey() <= nowTicks;
    }

    /** Removes and returns the ids of the expired sessions, oldest deadline first. */
    public List<Long> expired(long nowTicks) {
        if (!isDue(nowTicks)) {
            return List.of();
        }
        List<Entry> due = new ArrayList<>();
        while (isDue(nowTicks)) {
            RingNode bucket = buckets.pollFirstEntry().getValue();
            while (bucket.after instanceof Entry entry) {
                entry.unlink();
                if (entry.deadline > nowTicks) {
                    addToBucket(entry);
                } else {
                    entries.remove(entry.id);
                    due.add(entry);
                }
            }
        }
        due.sort(Comparator.comparingLong(entry -> entry.deadline));
        return due.stream().map(entry -> entry.id).toList();
    }

    /** Returns the number of tracked sessions. */
    public int size() {
        return entries.size();
    }

    private long deadline(long nowTicks, long timeoutTicks) {
        return ((nowTicks + timeoutTicks + SPARE_TICKS) / bucketTicks + 1) * bucketTicks;
    }

    private void addToBucket(Entry entry) {
        entry.link(buckets.computeIfAbsent(entry.deadline, d -> new RingNode()));
    }
}
