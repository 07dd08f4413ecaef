package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A thread requests a lock that it already holds. Leases are not bound to threads, so it may legitimately be waiting
 * for another thread to release the lease.
 */
@Tag("e2e")
class NestedWaitTest extends ClientTestBase {
    private <T> Future<T> runOnNewThread(Callable<T> calls) {
        var thread = Executors.newSingleThreadExecutor();
        Future<T> result = thread.submit(calls);
        thread.shutdown();
        return result;
    }

    private void assertSelfDeadlockDetected(Callable<?> nested) throws Exception {
        Future<?> result = runOnNewThread(nested);
        bench.clock.fastForwardUntil("the call has completed", result::isDone);
        assertThatThrownBy(result::get)
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("already holds")
                .hasMessageContaining("NestedWaitTest.java");
    }

    @Test
    void self_deadlock_is_detected_for_every_lock_type() throws Exception {
        LockClient client = bench.direct();
        DLock lock = client.lock("door");
        assertSelfDeadlockDetected(() -> {
            try (LockLease outer = lock.acquire()) {
                return lock.acquire();
            }
        });
        DReadWriteLock shared = client.readWriteLock("shared");
        assertSelfDeadlockDetected(() -> {
            try (LockLease reader = shared.readLock().acquire()) {
                return shared.writeLock().throughOutages().acquire();
            }
        });
        assertSelfDeadlockDetected(() -> {
            try (MultiLease both = client.all("account/7", "account/9").acquire()) {
                return client.all("account/8", "account/9").acquire();
            }
        });
        DSemaphore permits = client.semaphore("permits", 3);
        assertSelfDeadlockDetected(() -> {
            try (LockLease two = permits.acquire(2)) {
                return permits.acquire(2);
            }
        });
        assertThat(bench.queued("door") + bench.queued("shared") + bench.queued("account/9"))
                .isZero();
    }

    @Test
    void waiting_for_a_lease_handed_to_another_thread_is_not_a_self_deadlock() throws Exception {
        DLock lock = bench.direct().lock("door");
        CompletableFuture<LockLease> handed = new CompletableFuture<>();
        Future<LockLease> second = runOnNewThread(() -> {
            handed.complete(lock.acquire());
            return lock.acquire();
        });
        LockLease first = get(handed);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        assertThat(first.isValid()).isTrue();
        assertStillWaitingAfterLongWait(second);
        first.close();
        second.get().close();
    }

    private static LockLease acquireAndReturn(DLock lock) throws InterruptedException {
        return lock.acquire();
    }

    /** For example, one request starts an edit and a later one finishes it, on arbitrary threads. */
    @Test
    void waiting_for_a_lease_that_outlived_its_method_is_not_a_self_deadlock() throws Exception {
        DLock lock = bench.direct().lock("door");
        CompletableFuture<LockLease> kept = new CompletableFuture<>();
        Future<LockLease> second = runOnNewThread(() -> {
            kept.complete(acquireAndReturn(lock));
            return lock.acquire();
        });
        LockLease first = get(kept);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        assertStillWaitingAfterLongWait(second);
        first.close();
        second.get().close();
    }

    private void assertStillWaitingAfterLongWait(Future<?> waiting) throws Exception {
        long end = bench.clock.nanos() + 40_000_000_000L;
        bench.clock.fastForwardUntil("the detection delay has elapsed", () -> bench.clock.nanos() > end);
        assertThat(waiting).isNotDone();
    }
}
