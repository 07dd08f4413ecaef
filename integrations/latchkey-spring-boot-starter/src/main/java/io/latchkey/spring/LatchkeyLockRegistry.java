package io.latchkey.spring;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.spring.internal.names.LockName;
import io.latchkey.spring.internal.names.RegistryKeys;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * A Spring Integration lock registry. Locks are reentrant per thread, also when obtained again with an equal key, and
 * behave like {@link io.latchkey.client.DLock#asLock}: {@code unlock()} waits for the server's confirmation, and
 * reentering or unlocking a lost lock throws {@link LeaseLostException}. A lock that is not held uses no memory, so the
 * number of keys is unlimited. Thread-safe.
 */
public final class LatchkeyLockRegistry implements RenewableLockRegistry {
    private final Supplier<LockClient> client;
    private final String prefix;
    /** The locks that are currently held. */
    private final Map<ThreadAndKey, Held> held = new ConcurrentHashMap<>();

    private record ThreadAndKey(Thread thread, String key) {}

    /**
     * A lock that a thread holds.
     *
     * @param view    the client's view of the lock
     * @param entries the thread's hold count
     */
    private record Held(Lock view, int entries) {}

    /**
     * Creates a registry on a client that the caller owns and closes.
     *
     * @param prefix the prefix of all lock names, such as {@code orders/files}
     */
    public LatchkeyLockRegistry(LockClient client, String prefix) {
        this(() -> client, prefix);
    }

    /**
     * Creates a registry that connects lazily.
     *
     * @param client is invoked when a lock is first used
     */
    public LatchkeyLockRegistry(Supplier<LockClient> client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    /**
     * Returns the lock for a key. With Spring Integration 7, it is a {@code DistributedLock} that ignores the TTL: the
     * lock is held until it is unlocked or the session expires.
     *
     * @param key a string, number, enum or {@link UUID}, which becomes the lock name; or any other serializable object,
     *     whose non-transient fields identify the lock
     * @throws IllegalArgumentException if the key is none of these, or is cyclic
     */
    @Override
    public Lock obtain(Object key) {
        return DistributedLockAdapter.adapt(new RegistryLock(RegistryKeys.of(key)));
    }

    /**
     * Checks that this thread holds the lock. Nothing needs renewing: a lock is held until it is unlocked or the
     * session expires.
     *
     * @throws IllegalStateException if this thread does not hold the lock
     * @throws LeaseLostException if the lock was lost
     */
    @Override
    public void renewLock(Object key) {
        String text = RegistryKeys.of(key);
        Held mine = held.get(mine(text));
        if (mine == null) {
            throw new IllegalStateException("lock " + text + " is not held by this thread");
        }
        if (mine.view().tryLock()) { // Throws if the lock was lost.
            mine.view().unlock();
        }
    }

    /** Equivalent to {@link #renewLock(Object)}; declared by Spring Integration 7. */
    public void renewLock(Object key, Duration timeToLive) {
        renewLock(key);
    }

    private static ThreadAndKey mine(String key) {
        return new ThreadAndKey(Thread.currentThread(), key);
    }

    /** Stateless, so two objects with the same key are the same lock. */
    private final class RegistryLock implements Lock {
        private final String key;

        private RegistryLock(String key) {
            this.key = key;
        }

        /** Returns the view that this thread holds, or a new one. */
        private Lock view() {
            Held mine = held.get(mine(key));
            if (mine != null) {
                return mine.view();
            }
            return client.get()
                    .lock(LockName.ofRegistryKey(prefix, key))
                    .throughOutages()
                    .asLock();
        }

        private void entered(Lock view) {
            held.merge(mine(key), new Held(view, 1), (was, one) -> new Held(view, was.entries() + 1));
        }

        @Override
        public void lock() {
            Lock view = view();
            view.lock();
            entered(view);
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            Lock view = view();
            view.lockInterruptibly();
            entered(view);
        }

        @Override
        public boolean tryLock() {
            Lock view = view();
            boolean locked = view.tryLock();
            if (locked) {
                entered(view);
            }
            return locked;
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            Lock view = view();
            boolean locked = view.tryLock(time, unit);
            if (locked) {
                entered(view);
            }
            return locked;
        }

        @Override
        public void unlock() {
            Held mine = held.get(mine(key));
            if (mine == null) {
                throw new IllegalMonitorStateException("lock " + key + " is not held by this thread");
            }
            held.computeIfPresent(
                    mine(key), (me, was) -> was.entries() == 1 ? null : new Held(was.view(), was.entries() - 1));
            mine.view().unlock();
        }

        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException("distributed locks do not support conditions");
        }

        @Override
        public String toString() {
            return prefix + "/" + key;
        }
    }
}
