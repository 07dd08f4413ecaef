package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ServerConnection.PendingRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Requests that are not sent yet, in order. Loop only. */
final class RequestQueue {
    private final Deque<PendingRequest<?>> queue = new ArrayDeque<>();
    private final long waitNanosMax;
    /** When there was a connection last, as far as is known. */
    private long connectedNanos;

    /** @param waitNanosMax how long a request that belongs to no session waits for a connection */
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

    /** Removes and returns the requests that belong to a session. */
    List<PendingRequest<?>> takeOfSession() {
        return take(pending -> pending.scope != null);
    }

    /** Removes and returns the requests that belong to no session. */
    List<PendingRequest<?>> takeOfNoSession() {
        return take(pending -> pending.scope == null);
    }

    private List<PendingRequest<?>> take(Predicate<PendingRequest<?>> which) {
        List<PendingRequest<?>> taken = new ArrayList<>();
        queue.removeIf(pending -> which.test(pending) && taken.add(pending));
        return taken;
    }

    /** There is a connection now. So the requests only wait for those before them, and no time limit applies. */
    void connected(long nowNanos) {
        connectedNanos = nowNanos;
    }

    /** Removes and returns the requests that have waited too long for a connection. */
    List<PendingRequest<?>> takeOverdue(long nowNanos) {
        return take(pending -> pending.scope == null
                && Math.min(nowNanos - pending.queuedNanos, nowNanos - connectedNanos) > waitNanosMax);
    }
}
