package io.latchkey.client.internal.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The ordered queue of unsent requests. Confined to the event loop. */
final class RequestQueue {
    private final Deque<PendingRequest<?>> queue = new ArrayDeque<>();
    private final long waitNanosMax;
    /** The last time a connection was known to exist. */
    private long connectedNanos;

    /** @param waitNanosMax how long a request without a session scope waits for a connection */
    RequestQueue(long waitNanosMax, long nowNanos) {
        this.waitNanosMax = waitNanosMax;
        this.connectedNanos = nowNanos;
    }

    void add(PendingRequest<?> pending) {
        queue.add(pending);
    }

    void addAll(List<PendingRequest<?>> pendings) {
        queue.addAll(pendings);
    }

    int size() {
        return queue.size();
    }

    @Nullable
    PendingRequest<?> poll() {
        return queue.poll();
    }

    /** Removes and returns all requests. */
    List<PendingRequest<?>> takeAll() {
        return take(pending -> true);
    }

    /** Removes and returns the requests that are scoped to a session. */
    List<PendingRequest<?>> takeSessionScoped() {
        return take(pending -> pending.scope != null);
    }

    /** Removes and returns the requests that are not scoped to a session. */
    List<PendingRequest<?>> takeUnscoped() {
        return take(pending -> pending.scope == null);
    }

    private List<PendingRequest<?>> take(Predicate<PendingRequest<?>> which) {
        List<PendingRequest<?>> taken = new ArrayList<>();
        queue.removeIf(pending -> which.test(pending) && taken.add(pending));
        return taken;
    }

    /** Records that a connection exists. Requests then wait only for earlier ones and do not time out. */
    void connected(long nowNanos) {
        connectedNanos = nowNanos;
    }

    /** Removes and returns the requests that have waited too long for a connection. */
    List<PendingRequest<?>> takeOverdue(long nowNanos) {
        return take(pending -> pending.scope == null
                && Math.min(nowNanos - pending.queuedNanos, nowNanos - connectedNanos) > waitNanosMax);
    }
}
