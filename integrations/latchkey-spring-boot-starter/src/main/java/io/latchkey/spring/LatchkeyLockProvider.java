package io.latchkey.spring;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.spring.internal.names.LockName;
import io.latchkey.spring.internal.task.TaskLock;
import io.latchkey.spring.internal.task.TaskLocks;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ShedLock {@code LockProvider} that also gives each task a fencing token. Thread-safe.
 *
 * <p>A task is an ordinary lock with a {@link AcquireOptions#withMinHold minimum hold}. It stays locked for {@code
 * lockAtLeastFor}, or for {@code lockAtMostFor} if the application crashes while it runs. Both use the servers' clock,
 * so application clocks do not have to be synchronized. With the standard ZooKeeper protocol, a counter with the
 * lock's name stores the deadline instead.
 */
public final class LatchkeyLockProvider implements ExtensibleLockProvider {
    private final Supplier<LockClient> client;
    private final String prefix;
    /** The innermost task that runs on each thread. */
    private final Map<Thread, ShedLock.Grant> latest = new ConcurrentHashMap<>();

    /**
     * Creates a provider with a client that the caller owns and closes.
     *
     * @param prefix the prefix of the lock names, such as {@code orders/tasks}
     */
    public LatchkeyLockProvider(LockClient client, String prefix) {
        this(() -> client, prefix);
    }

    /**
     * Creates a provider that connects lazily.
     *
     * @param client is invoked when a lock is first used
     */
    public LatchkeyLockProvider(Supplier<LockClient> client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    /**
     * Returns the fencing token of the task that is running on the current thread.
     *
     * @throws IllegalStateException if no task is running on this thread
     */
    public FencingToken token() {
        ShedLock.Grant grant = latest.get(Thread.currentThread());
        if (grant == null) {
            throw new IllegalStateException("no ShedLock task is running on this thread");
        }
        return grant.token();
    }

    /**
     * Acquires the lock of a task without waiting.
     *
     * @throws LatchkeyException if no server responds
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration task) {
        LockClient connected = client.get();
        String name = LockName.ofTask(prefix, task.getName());
        try {
            return TaskLocks.tryAcquire(connected, name, task.getLockAtMostFor())
                    .map(lock -> begin(task, lock));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LockException("interrupted while acquiring lock " + name, e);
        }
    }

    private SimpleLock begin(LockConfiguration task, TaskLock lock) {
        Thread thread = Thread.currentThread();
        ShedLock.Grant grant = new ShedLock.Grant(lock, latest.get(thread));
        latest.put(thread, grant);
        return new ShedLock(task, grant, () -> forgetEnded(thread));
    }

    private void forgetEnded(Thread thread) {
        latest.computeIfPresent(thread, (same, grant) -> ShedLock.Grant.alive(grant));
    }

    /** The lock of one task, until it is released or extended. An extension replaces this instance. */
    private static final class ShedLock extends AbstractSimpleLock {
        private static final Logger LOG = LoggerFactory.getLogger(ShedLock.class);
        private static final long RESPONSE_SECONDS = 10;

        /**
         * The part of a lock that survives extensions.
         *
         * @param outer the grant of the enclosing task
         */
        record Grant(TaskLock lock, @Nullable Grant outer, AtomicBoolean over) {
            Grant(TaskLock lock, @Nullable Grant outer) {
                this(lock, outer, new AtomicBoolean());
            }

            /** Returns the innermost grant that has not ended, or null. */
            static @Nullable Grant alive(@Nullable Grant latest) {
                Grant grant = latest;
                while (grant != null && grant.over.get()) {
                    grant = grant.outer;
                }
                return grant;
            }

            FencingToken token() {
                return lock.token();
            }
        }

        private final Grant grant;
        private final Runnable onEnd;

        /** @param onEnd runs when the lock ends */
        ShedLock(LockConfiguration task, Grant grant, Runnable onEnd) {
            super(task);
            this.grant = grant;
            this.onEnd = onEnd;
        }

        @Override
        protected void doUnlock() {
            grant.over.set(true);
            onEnd.run();
            String name = lockConfiguration.getName();
            if (await(TaskLocks.release(grant.lock, name, lockConfiguration.getLockAtLeastFor()))
                    .isEmpty()) {
                LOG.warn("The release of task {} is not confirmed yet; retrying in the background", name);
            }
        }

        /** Extends the lock. If it has been lost, it ends here, because ShedLock does not unlock it later. */
        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration next) {
            boolean extended = await(grant.lock.extend(next.getLockAtMostFor()))
                    .orElseThrow(() -> new ServiceUnavailableException("no server confirmed the extension of task "
                            + next.getName() + " within " + RESPONSE_SECONDS + " s"));
            if (!extended) {
                doUnlock();
            }
            return extended ? Optional.of(new ShedLock(next, grant, onEnd)) : Optional.empty();
        }

        /** Waits even on a thread that was interrupted during shutdown. Returns empty after a timeout. */
        private static Optional<Boolean> await(CompletionStage<Boolean> response) {
            try {
                return response.thenApply(Optional::of)
                        .toCompletableFuture()
                        .completeOnTimeout(Optional.empty(), RESPONSE_SECONDS, TimeUnit.SECONDS)
                        .join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof LatchkeyException known ? known : e;
            }
        }
    }
}
