package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.server.zk.LockTestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a lock delay, a lock is not granted for a period after its holder's session expires. */
class LockDelayTest {
    /** The timeout of a session that is meant to expire. */
    private static final Duration SHORT = Duration.ofSeconds(4);

    private static final long DELAY_MILLIS = 700;
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();
    private static final AcquireOptions DELAYED = FOREVER.withLockDelay(Duration.ofMillis(DELAY_MILLIS));
    /** Longer than any test needs to check the state during the delay. */
    private static final AcquireOptions MINUTE = FOREVER.withLockDelay(Duration.ofSeconds(60));

    private ClientTestBed bench;
    private CuratorFramework curator;

    @BeforeEach
    void start() {
        bench = new ClientTestBed(new LockTestServer(), false);
        curator = bench.curator();
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private LockClient stock() {
        return bench.open(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .stockProtocol(true));
    }

    private static LockLease acquire(LockClient client, AcquireOptions options) throws Exception {
        return client.lock("door").tryAcquire(options).orElseThrow();
    }

    private static void expire(ClientTestBed bench, LockClient client) {
        ServerSession session = client.core.session().serverSession();
        bench.server.expire(session.id());
    }

    /**
     * Joins the queue, releases the lock when it is granted, and completes with the milliseconds from {@code start} to
     * the grant.
     */
    private CompletableFuture<Long> queueUp(LockClient client, long start, int position) throws Exception {
        CompletableFuture<Long> elapsed = client.lock("door")
                .acquireAsync(FOREVER)
                .thenApply(lease -> {
                    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
                    lease.close();
                    return millis;
                })
                .toCompletableFuture();
        until("the request is queued", () -> bench.queued("door") == position);
        return elapsed;
    }

    @Test
    void waiters_are_granted_in_fifo_order_after_the_lock_delay() throws Exception {
        LockClient holder = bench.behindProxy();
        LockLease lease = acquire(holder, DELAYED);
        long start = System.nanoTime();
        List<CompletableFuture<Long>> waiting = new ArrayList<>();
        waiting.add(queueUp(bench.direct(), start, 2));
        waiting.add(queueUp(stock(), start, 3));
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/door");
        CompletableFuture<Long> curatorElapsed = new CompletableFuture<>();
        Thread curatorThread = new Thread(() -> curatorElapsed.complete(enter(mutex, start)));
        curatorThread.start();
        until("the request is queued", () -> bench.queued("door") == 4);
        waiting.add(curatorElapsed);
        waiting.add(queueUp(bench.direct(), start, 5));
        expire(bench, holder);
        assertThat(get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
        long last = DELAY_MILLIS;
        for (CompletableFuture<Long> next : waiting) {
            assertThat(get(next)).isGreaterThanOrEqualTo(last);
            last = get(next);
        }
        curatorThread.join();
        until("the queue is empty", () -> bench.queued("door") == 0);
    }

    @Test
    void lock_cannot_be_acquired_during_the_lock_delay() throws Exception {
        LockClient holder = bench.behindProxy();
        LockLease lease = acquire(holder, MINUTE);
        CompletableFuture<Long> waiting = queueUp(bench.direct(), System.nanoTime(), 2);
        expire(bench, holder);
        assertThat(get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
        assertThat(bench.queued("door")).as("the lock-delay retains the entry").isEqualTo(2);
        LockInfo.Entry tombstoneEntry = ClientTestBase.catchUp(bench.direct())
                .lock("door")
                .inspect()
                .holder()
                .orElseThrow();
        assertThat(tombstoneEntry.sessionId()).isZero();
        assertThat(bench.direct().lock("door").tryAcquire()).isEmpty();
        assertThat(stock().lock("door").tryAcquire()).isEmpty();
        assertThat(bench.direct().lock("door").requestRelease()).isFalse();
        assertThat(waiting).isNotDone();
    }

    private static long enter(InterProcessMutex mutex, long start) {
        try {
            mutex.acquire();
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            mutex.release();
            return millis;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Tag("trap-12")
    @Tag("e2e")
    void a_partitioned_holders_lock_is_free_only_after_the_delay() throws Exception {
        LockClient holder = bench.behindProxy(SHORT);
        LockLease lease = acquire(holder, DELAYED);
        CompletableFuture<Long> last = CompletableFuture.supplyAsync(
                () -> LostLeaseTest.lastValidNanos(lease), task -> new Thread(task).start());
        CompletableFuture<Long> granted = queueUp(bench.direct(), System.nanoTime(), 2);
        CompletableFuture<Long> grantedAt = granted.thenApply(elapsed -> System.nanoTime());
        bench.proxy.blackhole();
        assertThat(get(grantedAt) - get(last)).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(DELAY_MILLIS));
    }

    @Test
    void lock_delay_does_not_apply_unless_the_session_expires() throws Exception {
        LockClient first = bench.direct();
        get(acquire(first, MINUTE).releaseAsync());
        LockClient second = bench.direct();
        LockLease closed = acquire(second, MINUTE);
        second.close();
        assertThat(get(closed.lost())).isEqualTo(LossReason.CLIENT_CLOSED);
        LockLease limited = acquire(first, MINUTE.withMaxHold(Duration.ofMillis(50)));
        assertThat(get(limited.lost())).isEqualTo(LossReason.MAX_HOLD);
        LockLease last = acquire(first, MINUTE);
        bench.server.remove(last.guard().path());
        assertThat(get(last.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        acquire(first, FOREVER).close();
    }

    @Test
    @Tag("trap-19")
    void paused_holder_does_not_bypass_the_lock_delay_by_closing_its_session() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient holder = bench.behindProxy(clock);
        LockLease lease = acquire(holder, DELAYED);
        long session = holder.core.session().serverSession().id();
        clock.jump(Duration.ofMinutes(1));
        assertThat(get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
        CompletableFuture<LockLease> next =
                holder.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("the client is queued behind its own expired entry", () -> bench.queued("door") == 2);
        long start = System.nanoTime();
        bench.server.expire(session);
        assertThat(get(next).token()).isGreaterThan(lease.token());
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)).isGreaterThanOrEqualTo(DELAY_MILLIS);
    }

    @Test
    void writes_guarded_by_the_lost_lock_are_rejected_during_the_delay() throws Exception {
        LockClient holder = bench.behindProxy();
        LockLease lease = acquire(holder, MINUTE);
        expire(bench, holder);
        assertThat(bench.queued("door")).isEqualTo(1);
        ConfigClient config = ConfigClient.sharing(bench.direct());
        assertThatThrownBy(() -> get(config.publish("orders/raced", "too late", lease.guard())))
                .hasCauseInstanceOf(LeaseLostException.class);
        String tombstone = bench.server.children("/locks/door").get(0);
        bench.server.remove("/locks/door/" + tombstone); // as an operator would, to skip the delay
        acquire(bench.direct(), FOREVER).close();
    }

    @Test
    void lock_delay_is_rejected_without_the_native_lock_protocol() throws Exception {
        assertThatThrownBy(() -> acquire(stock(), DELAYED))
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("lock-delay");
        until("the queue is empty", () -> bench.queued("door") == 0);
    }
}
