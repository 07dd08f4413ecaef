package io.latchkey.spring;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LockLease;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bean that gives a {@link Locked} method access to its lock. Thread-safe.
 *
 * <pre>{@code
 * @Locked("orders/#{#id}")
 * public void ship(long id) {
 *     store.save(id, lock.token());    // the store rejects stale fencing tokens
 * }
 * }</pre>
 *
 * <p>The lock is bound to the thread that runs the method body, so an asynchronous method must read it before it
 * returns. Reactive operators and coroutines find the lease in the Reactor context, under the key
 * {@code LockLease.class}.
 */
public final class CurrentLock {
    @SuppressWarnings("ThreadLocalUsage") // One per application context, and removed when empty.
    private final ThreadLocal<@Nullable Deque<HeldLock>> calls = new ThreadLocal<>();

    CurrentLock() {}

    /**
     * Returns the lease of the innermost {@link Locked} method on this thread. Do not close it.
     *
     * @throws IllegalStateException if no such method is running on this thread
     */
    public LockLease lease() {
        Deque<HeldLock> mine = calls.get();
        if (mine == null) {
            throw new IllegalStateException("no @Locked method is running on this thread");
        }
        return mine.getFirst().lease();
    }

    /**
     * Returns the fencing token of the {@link #lease}.
     *
     * @throws IllegalStateException if no {@link Locked} method is running on this thread
     */
    public FencingToken token() {
        return lease().token();
    }

    /** Returns the locks of all {@link Locked} methods on this thread, innermost first. */
    List<HeldLock> all() {
        Deque<HeldLock> mine = calls.get();
        return mine == null ? List.of() : List.copyOf(mine);
    }

    void enter(HeldLock lock) {
        Deque<HeldLock> mine = calls.get();
        if (mine == null) {
            mine = new ArrayDeque<>();
            calls.set(mine);
        }
        mine.push(lock);
    }

    void leave() {
        Deque<HeldLock> mine = calls.get();
        if (mine == null || mine.size() == 1) {
            calls.remove();
        } else {
            mine.pop();
        }
    }
}
