package io.latchkey.spring;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LockLease;
import java.util.function.Supplier;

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
    private final Supplier<LockLease> innermost;

    /** Creates the bean, which the starter normally does. The argument implements {@link #lease}. */
    public CurrentLock(Supplier<LockLease> innermost) {
        this.innermost = innermost;
    }

    /**
     * Returns the lease of the innermost {@link Locked} method on this thread. Do not close it.
     *
     * @throws IllegalStateException if no such method is running on this thread
     */
    public LockLease lease() {
        return innermost.get();
    }

    /**
     * Returns the fencing token of the {@link #lease}.
     *
     * @throws IllegalStateException if no {@link Locked} method is running on this thread
     */
    public FencingToken token() {
        return lease().token();
    }
}
