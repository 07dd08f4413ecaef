package io.latchkey.spring.internal.task;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DCounter;
import io.latchkey.client.DLock;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.MinHoldUnsupportedException;
import io.latchkey.client.RejectionReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires task locks in the format that the servers support. Both formats acquire the same lock and respect the
 * counter, so a client that uses the standard ZooKeeper protocol and one that does not exclude each other. Thread-safe.
 */
public final class TaskLocks {
    private static final Logger LOG = LoggerFactory.getLogger(TaskLocks.class);

    private TaskLocks() {}

    /** Acquires the lock of a task without waiting. */
    public static Optional<TaskLock> tryAcquire(LockClient client, String name, Duration atMost)
            throws InterruptedException {
        // Without retries, no instance would run the task during a leader election.
        DLock lock = client.lock(name).throughOutages();
        AcquireOptions options = AcquireOptions.within(Duration.ZERO).withMaxHold(atMost);
        long requestedNanos = System.nanoTime();
        Optional<LockLease> lease;
        try {
            lease = lock.tryAcquire(options.withMinHold(atMost));
        } catch (MinHoldUnsupportedException e) {
            LOG.debug("Storing the deadline of task {} in a counter: {}", name, e.getMessage());
            lease = lock.tryAcquire(options);
            return lease.isEmpty() ? Optional.empty() : withCounter(client, name, lease.get(), atMost);
        }
        if (lease.isEmpty()) {
            return Optional.empty();
        }
        TaskLock task = new MinHoldTaskLock(lease.get(), requestedNanos);
        boolean acquired = false;
        try {
            acquired = clearCounter(client, name, lease.get()) && lease.get().isValid();
            return acquired ? Optional.of(task) : Optional.empty();
        } finally {
            if (!acquired) {
                var unused = release(task, name, Duration.ZERO);
            }
        }
    }

    /** Releases a task's lock. A failure is only logged, because the task is not running. */
    public static CompletionStage<Boolean> release(TaskLock task, String name, Duration atLeast) {
        return task.release(atLeast).exceptionally(failure -> {
            LOG.warn(
                    "Cannot release the lock of task {}; it stays locked for lockAtMostFor: {}",
                    name,
                    failure.getMessage());
            return false;
        });
    }

    private static Optional<TaskLock> withCounter(LockClient client, String name, LockLease lease, Duration atMost)
            throws InterruptedException {
        Optional<TaskLock> task = Optional.empty();
        try {
            task = CounterTaskLock.acquire(client, name, lease, atMost);
            return task;
        } finally {
            if (task.isEmpty()) {
                lease.close();
            }
        }
    }

    /** Resets the elapsed deadline of a {@link CounterTaskLock}, or returns false if it still locks the task. */
    private static boolean clearCounter(LockClient client, String name, LockLease lease) throws InterruptedException {
        DCounter counter = client.counter(name);
        long untilMillis;
        try {
            untilMillis = counter.get();
        } catch (LatchkeyException e) {
            if (e.rejection().orElse(null) == RejectionReason.PERMISSION_DENIED) {
                return true; // No instance with these permissions can have written it.
            }
            throw e;
        }
        return untilMillis == 0
                || (untilMillis <= CounterTaskLock.grantedMillis(client, name, lease)
                        && counter.compareAndSet(untilMillis, 0));
    }
}
