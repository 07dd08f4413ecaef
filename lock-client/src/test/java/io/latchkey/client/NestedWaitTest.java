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
import org.junit.jupiter.api.Test;

/** A thread that asks for what it has. Leases are no thread's, so it may also wait for another one to give it back. */
class NestedWaitTest extends ClientTestBase {
    private <T> Future<T> begin(Callable<T> calls) {
        var thread = Executors.newSingleThreadExecutor();
        Future<T> result = thread.submit(calls);
        thread.shutdown();
        return result;
    }

    private void assertEndsWithWords(Callable<?> nested) throws Exception {
        Future<?> result = begin(nested);
        bench.clock.flyUntil("it has ended", result::isDone);
        assertThatThrownBy(result::get)
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("this thread already holds the lock")
                .hasMessageContaining("NestedWaitTest.java");
    }

    @Test
    void a_thread_that_waits_for_itself_is_told_so() throws Exception {
        LockClient client = bench.direct();
        DLock lock = client.lock("door");
        assertEndsWithWords(() -> {
            try (LockLease outer = lock.acquire()) {
                return lock.acquire();
            }
        });
        DReadWriteLock shared = client.readWriteLock("shared");
        assertEndsWithWords(() -> {
            try (LockLease reader = shared.readLock().acquire()) {
                return shared.writeLock().throughOutages().acquire();
            }
        });
        assertEndsWithWords(() -> {
            try (MultiLease both = client.all("account/7", "account/9").acquire()) {
                return client.all("account/8", "account/9").acquire();
            }
        });
        DSemaphore permits = client.semaphore("permits", 3);
        assertEndsWithWords(() -> {
            try (LockLease two = permits.acquire(2)) {
                return permits.acquire(2);
            }
        });
        assertThat(bench.queued("door") + bench.queued("shared") + bench.queued("account/9"))
                .isZero();
    }

    @Test
    void another_thread_may_give_it_back() throws Exception {
        DLock lock = bench.direct().lock("door");
        CompletableFuture<LockLease> handed = new CompletableFuture<>();
        Future<LockLease> second = begin(() -> {
            handed.complete(lock.acquire());
            return lock.acquire();
        });
        LockLease first = get(handed);
        until("two in the queue", () -> bench.queued("door") == 2);
        assertThat(first.isValid()).isTrue();
        passLongWait(second);
        first.close();
        second.get().close();
    }

    private static LockLease take(DLock lock) throws InterruptedException {
        return lock.acquire();
    }

    /** As where one request begins to edit, and a later one ends it, whichever threads they get. */
    @Test
    void a_lease_may_outlive_the_method_that_took_it() throws Exception {
        DLock lock = bench.direct().lock("door");
        CompletableFuture<LockLease> kept = new CompletableFuture<>();
        Future<LockLease> second = begin(() -> {
            kept.complete(take(lock));
            return lock.acquire();
        });
        LockLease first = get(kept);
        until("two in the queue", () -> bench.queued("door") == 2);
        passLongWait(second);
        first.close();
        second.get().close();
    }

    private void passLongWait(Future<?> waiting) throws Exception {
        long end = bench.clock.nanos() + 40_000_000_000L;
        bench.clock.flyUntil("long enough", () -> bench.clock.nanos() > end);
        assertThat(waiting).isNotDone();
    }
}
