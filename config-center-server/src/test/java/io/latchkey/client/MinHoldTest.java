package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MinHoldTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final AcquireOptions HOURLY = AcquireOptions.waitForever().withMinHold(HOUR);

    private final AtomicLong clockOffsetMs = new AtomicLong();
    private final ClientTestBed bench =
            new ClientTestBed(new LockTestServer(() -> System.currentTimeMillis() + clockOffsetMs.get()), false);

    @AfterEach
    void stop() {
        bench.close();
    }

    private static LockLease acquire(LockClient client, LockOptions options) throws InterruptedException {
        return client.lock("job").tryAcquire(options).orElseThrow();
    }

    private LockClient stock() {
        return bench.open(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .stockProtocol(true));
    }

    @Test
    void semaphores_and_multi_locks_reject_a_minimum_hold() {
        LockClient client = bench.direct();

        assertThatThrownBy(() -> client.semaphore("seats", 1).acquireAsync(HOURLY))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.all("a", "b").acquireAsync(HOURLY))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void released_lock_is_unavailable_to_every_kind_of_client() throws Exception {
        LockClient holder = bench.direct();
        assertThat(acquire(holder, HOURLY).release()).isTrue();

        assertThat(holder.lock("job").tryAcquire()).isEmpty();
        assertThat(stock().lock("job").tryAcquire()).isEmpty();
        assertThat(new InterProcessMutex(bench.curator(), "/locks/job").acquire(0, TimeUnit.SECONDS))
                .isFalse();
    }

    @Test
    void waiter_is_granted_when_it_elapses_without_the_lock_delay() throws Exception {
        LockClient holder = bench.direct();
        long start = System.nanoTime();
        acquire(holder, HOURLY.withMinHold(Duration.ofMillis(500)).withLockDelay(Duration.ofSeconds(60)));
        holder.close();

        assertThat(bench.direct().lock("job").tryAcquire(Duration.ofSeconds(40)))
                .isPresent();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(499));
    }

    @Test
    void it_is_measured_from_the_grant_and_not_from_the_request_or_release() throws Exception {
        LockLease first = acquire(bench.direct(), HOURLY);
        CompletionStage<LockLease> second = bench.direct().lock("job").acquireAsync(HOURLY);
        until("the request is queued", () -> bench.queued("job") == 2);
        clockOffsetMs.set(2 * HOUR.toMillis());
        first.release();
        get(second).release();

        assertThat(bench.direct().lock("job").tryAcquire()).isEmpty();
    }

    @Test
    void request_that_is_cancelled_around_its_grant_leaves_nothing() throws Exception {
        DLock lock = bench.direct().lock("job");
        for (int i = 0; i < 100; i++) {
            LockLease first = lock.acquire();
            CompletableFuture<LockLease> waiter = lock.acquireAsync(HOURLY).toCompletableFuture();
            if (i % 2 == 0) {
                first.release();
            } else {
                first.close();
            }
            if (!waiter.cancel(false)) {
                get(get(waiter).changeHoldAsync(Duration.ZERO, HOUR));
                get(waiter).close();
            }
        }
        until("the queue is empty", () -> bench.queued("job") == 0);
    }

    @Test
    void holder_can_end_it_after_its_session_has_expired() throws Exception {
        LockClient holder = bench.behindProxy();
        LockLease lease = acquire(holder, HOURLY);
        bench.server.expire(holder.core.session().serverSession().id());
        assertThat(bench.direct().lock("job").tryAcquire()).isEmpty();

        assertThat(get(lease.changeHoldAsync(Duration.ZERO, HOUR))).isTrue();

        bench.direct().lock("job").acquire().close();
        assertThat(get(lease.changeHoldAsync(HOUR, HOUR))).isFalse();
    }

    @Test
    void minimum_hold_of_a_reader_blocks_only_writers() throws Exception {
        DReadWriteLock lock = bench.direct().readWriteLock("job");
        lock.readLock().tryAcquire(HOURLY).orElseThrow().release();

        assertThat(lock.writeLock().tryAcquire()).isEmpty();
        assertThat(lock.readLock().tryAcquire()).isPresent();
    }

    @Test
    void it_fails_closed_with_the_zookeeper_protocol() throws Exception {
        assertThatThrownBy(() -> acquire(stock(), HOURLY)).isInstanceOf(MinHoldUnsupportedException.class);
        until("the queue is empty", () -> bench.queued("job") == 0);
    }
}
