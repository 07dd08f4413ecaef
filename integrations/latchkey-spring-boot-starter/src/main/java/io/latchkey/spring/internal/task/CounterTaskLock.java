package io.latchkey.spring.internal.task;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.DCounter;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * A task lock for the standard ZooKeeper protocol, which has no minimum hold. A counter with the lock's name
 * stores the deadline in milliseconds on the leader's clock, or 0 if the task is unlocked.
 */
final class CounterTaskLock implements TaskLock {
    private static final long RETRY_MILLIS = 200;

    private final LockClient client;
    private final DCounter counter;
    private final LockLease lease;
    private final long grantedMillis;
    private final long grantedNanos = System.nanoTime();

    private volatile long fromMillis;
    private volatile long untilMillis;

    private CounterTaskLock(
            LockClient client, DCounter counter, LockLease lease, long grantedMillis, long untilMillis) {
        this.client = client;
        this.counter = counter;
        this.lease = lease;
        this.grantedMillis = grantedMillis;
        this.fromMillis = grantedMillis;
        this.untilMillis = untilMillis;
    }

    /** Stores the deadline under the newly granted lock, unless the previous one is still ahead. */
    static Optional<TaskLock> acquire(LockClient client, String name, LockLease lease, Duration atMost)
            throws InterruptedException {
        long now = grantedMillis(client, name, lease);
        DCounter counter = client.counter(name);
        CounterTaskLock lock = new CounterTaskLock(client, counter, lease, now, now + atMost.toMillis());
        long before = counter.get();
        if (before > now || !counter.compareAndSet(before, lock.untilMillis)) {
            return Optional.empty();
        }
        if (!lease.isValid()) { // Other instances may have held the lock since, with greater fencing tokens.
            counter.compareAndSet(lock.untilMillis, before);
            return Optional.empty();
        }
        return Optional.of(lock);
    }

    /** Returns the servers' time of the grant, or a time before every deadline if the lock is already lost. */
    static long grantedMillis(LockClient client, String name, LockLease lease) throws InterruptedException {
        return client.lock(name).inspect().queue().stream()
                .filter(entry -> entry.token().equals(lease.token()))
                .mapToLong(entry -> entry.since().toEpochMilli())
                .findFirst()
                .orElse(Long.MIN_VALUE);
    }

    @Override
    public FencingToken token() {
        return lease.token();
    }

    @Override
    public CompletionStage<Boolean> extend(Duration atMost) {
        long now = nowMillis();
        if (now >= untilMillis) {
            return CompletableFuture.completedStage(false);
        }
        long next = now + atMost.toMillis();
        return counter.compareAndSetAsync(untilMillis, next).thenApply(extended -> {
            if (extended) {
                fromMillis = now;
                untilMillis = next;
            }
            return extended;
        });
    }

    @Override
    public CompletionStage<Boolean> release(Duration atLeast) {
        lease.close(); // First, so that other instances can acquire the lock as soon as the deadline is written.
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        shorten(fromMillis + atLeast.toMillis(), released);
        return released;
    }

    private void shorten(long earliestMillis, CompletableFuture<Boolean> released) {
        var unused = counter.compareAndSetAsync(untilMillis, nowMillis() < earliestMillis ? earliestMillis : 0)
                .whenComplete((written, failure) -> {
                    if (failure == null) {
                        released.complete(written);
                    } else if (isOutage(failure)
                            && client.state() != ConnectionState.CLOSED
                            && nowMillis() < untilMillis) {
                        CompletableFuture.delayedExecutor(
                                        RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                                .execute(() -> shorten(earliestMillis, released));
                    } else {
                        released.completeExceptionally(failure);
                    }
                });
    }

    private static boolean isOutage(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ServiceUnavailableException || cause instanceof OutcomeUnknownException;
    }

    private long nowMillis() {
        return grantedMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - grantedNanos);
    }
}
