package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Semaphore permits are granted in FIFO order, never exceed the maximum, never leak, and are shared with Curator. */
class SemaphoreTest extends ClientTestBase {
    private static final int MULTI = 14;

    private CuratorFramework curator;

    @BeforeEach
    void start() {
        curator = bench.curator();
    }

    private static DSemaphore pool(LockClient client, int max) {
        return client.semaphore("pool", max);
    }

    private static CompletableFuture<LockLease> queueUp(DSemaphore semaphore, int permits) {
        return semaphore.acquireAsync(permits, AcquireOptions.waitForever()).toCompletableFuture();
    }

    private int waiting() {
        return bench.queued("pool/locks");
    }

    private int held() {
        return bench.queued("pool/leases");
    }

    private void assertAllFree(int max) throws Exception {
        until("no holder or waiter remains", () -> held() == 0 && waiting() == 0);
        LockLease all = pool(bench.direct(), max).acquire(max);
        assertThat(get(all.releaseAsync())).isTrue();
    }

    @Test
    void semaphore_grants_up_to_its_maximum_and_queues_the_rest_in_fifo_order() throws Exception {
        DSemaphore pool = pool(bench.direct(), 2);
        LockLease first = pool.acquire();
        DSemaphore theirs = pool(bench.direct(), 2);
        LockLease second = theirs.acquire();
        assertThat(second.token().zxid()).isGreaterThan(first.token().zxid());
        assertThat(theirs.availablePermits()).isZero(); // another client's view may lag
        assertThat(pool.tryAcquire()).isEmpty();
        assertThat(pool.tryAcquire(Duration.ofMillis(50))).isEmpty();
        until("the request has left the queue", () -> waiting() == 0);
        List<CompletableFuture<LockLease>> others = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int position = i + 1;
            others.add(queueUp(pool, 1));
            until("the request is waiting", () -> waiting() == position);
        }
        LockLease holder = first;
        for (CompletableFuture<LockLease> next : others) {
            assertThat(next).isNotDone();
            assertThat(get(holder.releaseAsync())).isTrue();
            holder = get(next);
            get(holder.verify());
            assertThat(held()).isEqualTo(2);
        }
        holder.close();
        second.close();
        assertAllFree(2);
        until("no watch is left", () -> bench.direct().core.session().watchCount() == 0);
    }

    @Test
    void multi_permit_request_is_atomic_and_not_overtaken() throws Exception {
        DSemaphore pool = pool(bench.direct(), 3);
        LockLease two = pool.acquire(2);
        CompletableFuture<LockLease> three = queueUp(pool, 3);
        until("the request is waiting", () -> waiting() == 1);
        CompletableFuture<LockLease> one = queueUp(pool, 1);
        until("both requests are waiting", () -> waiting() == 2);
        assertThat(pool.tryAcquire())
                .as("a permit is free, but earlier requests are waiting")
                .isEmpty();
        assertThat(pool.availablePermits()).isEqualTo(1);
        two.close();
        LockLease all = get(three);
        assertThat(held()).isEqualTo(3);
        assertThat(one).isNotDone();
        all.close();
        get(one).close();
        assertAllFree(3);
    }

    @Test
    @Tag("trap-34")
    void raising_the_maximum_wakes_waiters_and_lowering_it_revokes_nothing() throws Exception {
        DSemaphore pool = pool(bench.direct(), 1);
        LockLease first = pool.acquire();
        CompletableFuture<LockLease> waiting = queueUp(pool, 1);
        until("the request is waiting", () -> waiting() == 1);
        pool(bench.direct(), 1).setMax(2);
        LockLease second = get(waiting);
        pool.setMax(1);
        LockClient other = bench.direct();
        catchUp(other);
        assertThat(pool(other, 7).max()).isEqualTo(1);
        assertThat(pool.availablePermits()).isEqualTo(-1);
        get(first.verify());
        get(second.verify());
        assertThat(get(first.releaseAsync())).isTrue();
        CompletableFuture<LockLease> third = queueUp(pool, 1);
        until("the request is waiting", () -> waiting() == 1);
        assertThat(pool.tryAcquire()).isEmpty();
        assertThat(third).isNotDone();
        assertThat(get(second.releaseAsync())).isTrue();
        get(third).close();
        assertAllFree(1);
    }

    @Test
    @Tag("trap-34")
    void maximum_is_shared_with_curator_shared_count() throws Exception {
        DSemaphore pool = pool(bench.direct(), 1);
        pool.setMax(1);
        catchUp(curator);
        try (SharedCount count = new SharedCount(curator, "/locks/pool/max", 9)) {
            count.start();
            assertThat(count.getCount()).isEqualTo(1);
            LockLease first = pool.acquire();
            CompletableFuture<LockLease> waiting = queueUp(pool, 1);
            until("the request is waiting", () -> waiting() == 1);
            count.setCount(2);
            get(waiting).close();
            first.close();
        }
        assertAllFree(2);
    }

    @Test
    @Tag("trap-34")
    void session_expiry_frees_its_permits() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease lost = pool(client, 2).acquire(2);
        CompletableFuture<LockLease> waiting = queueUp(pool(bench.direct(), 2), 2);
        until("the request is waiting", () -> waiting() == 1);
        bench.server.expire(client.core.session().serverSession().id());
        get(waiting).close();
        assertThat(get(lost.lost())).isNotEqualTo(LossReason.CLIENT_CLOSED);
        assertThat(lost.isValid()).isFalse();
        assertAllFree(2);
    }

    @Test
    @Tag("trap-09")
    void foreign_znodes_are_ignored() throws Exception {
        curator.create().creatingParentsIfNeeded().forPath("/locks/pool/leases/readme");
        curator.create().creatingParentsIfNeeded().forPath("/locks/pool/locks/readme");
        pool(bench.direct(), 1).tryAcquire().orElseThrow().close();
        pool(bench.direct(), 1).acquire().close();
    }

    @Test
    void removing_one_permit_loses_the_whole_lease() throws Exception {
        LockLease lease = pool(bench.direct(), 2).acquire(2);
        get(lease.verify());
        bench.server.remove("/locks/pool/leases/"
                + bench.server.children("/locks/pool/leases").get(1));
        assertThat(get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        assertAllFree(2);
    }

    @Test
    void removing_a_queue_entry_fails_its_waiter() throws Exception {
        DSemaphore pool = pool(bench.direct(), 1);
        LockLease lease = pool.acquire();
        CompletableFuture<LockLease> waiting = queueUp(pool, 1);
        until("the request is waiting", () -> waiting() == 1);
        bench.server.remove("/locks/pool/locks/"
                + bench.server.children("/locks/pool/locks").get(0));
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        lease.close();
        assertAllFree(1);
    }

    @Test
    void invalid_arguments_and_a_corrupt_maximum_are_rejected() throws Exception {
        LockClient client = bench.direct();
        assertThatThrownBy(() -> client.semaphore("pool", -1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.semaphore("", 1)).isInstanceOf(IllegalArgumentException.class);
        DSemaphore pool = pool(client, 1);
        for (int permits : new int[] {0, -1, 129}) {
            assertThatThrownBy(() -> pool.acquire(permits)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> pool.acquireAsync(AcquireOptions.waitForever().withRevocable(true)))
                .isInstanceOf(IllegalArgumentException.class);
        curator.create().creatingParentsIfNeeded().forPath("/locks/pool/max", new byte[] {1});
        assertThatThrownBy(pool::acquire)
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("/locks/pool/max");
        assertNoEntries();
    }

    private void assertNoEntries() throws Exception {
        until("no holder or waiter remains", () -> held() == 0 && waiting() == 0);
    }

    // ---- aborts

    @ParameterizedTest
    @Tag("trap-07")
    @ValueSource(ints = {FaultProxy.TAKE_PERMITS, FaultProxy.CREATE, FaultProxy.GET_DATA, FaultProxy.LIST, MULTI})
    void permits_are_acquired_once_after_any_lost_response(int request) throws Exception {
        LockClient client = bench.behindProxy();
        pool(client, 2).acquire().close();
        assertAllFree(2);
        bench.proxy.dropNextReplyTo(request);
        LockLease lease = pool(client, 2).acquire(2);
        assertThat(held()).isEqualTo(2);
        assertThat(waiting()).isZero();
        get(lease.verify());
        bench.proxy.dropNextReplyTo(MULTI);
        assertThat(get(lease.releaseAsync())).isTrue();
        assertThat(bench.proxy.dropped()).isTrue();
        assertAllFree(2);
    }

    @ParameterizedTest
    @Tag("trap-07")
    @ValueSource(ints = {FaultProxy.TAKE_PERMITS, FaultProxy.CREATE, FaultProxy.GET_DATA, FaultProxy.LIST, MULTI})
    void permits_are_acquired_once_after_any_lost_request(int request) throws Exception {
        LockClient client = bench.behindProxy();
        pool(client, 2).acquire().close();
        assertAllFree(2);
        bench.proxy.dropNextRequest(request);
        LockLease lease = pool(client, 2).acquire(2);
        assertThat(held()).isEqualTo(2);
        assertThat(get(lease.releaseAsync())).isTrue();
        assertAllFree(2);
    }

    @ParameterizedTest
    @Tag("trap-07")
    @ValueSource(ints = {FaultProxy.TAKE_PERMITS, FaultProxy.CREATE, FaultProxy.GET_DATA, FaultProxy.LIST, MULTI})
    void cancellation_during_a_lost_response_leaks_no_permit(int request) throws Exception {
        LockClient client = bench.behindProxy();
        pool(client, 2).acquire().close();
        assertAllFree(2);
        bench.proxy.dropNextReplyTo(request);
        CompletableFuture<LockLease> acquiring = queueUp(pool(client, 2), 2);
        CompletableFuture<Void> granted = acquiring.thenAccept(LockLease::close);
        until("the message is dropped or the request completes", () -> bench.proxy.dropped() || granted.isDone());
        acquiring.cancel(true);
        assertAllFree(2);
    }

    @Test
    @Tag("trap-07")
    void interrupted_cancelled_or_timed_out_waiter_leaves_no_entry() throws Exception {
        LockClient client = bench.behindProxy();
        DSemaphore pool = pool(client, 1);
        LockLease holder = pool(bench.direct(), 1).acquire();
        AtomicInteger interrupted = new AtomicInteger();
        Thread waiter = new Thread(() -> {
            try {
                pool.acquire().close();
            } catch (InterruptedException e) {
                interrupted.incrementAndGet();
            }
        });
        waiter.start();
        until("the request is waiting", () -> waiting() == 1);
        waiter.interrupt();
        waiter.join();
        assertThat(interrupted).hasValue(1);
        until("the waiter has left the queue", () -> waiting() == 0);
        CompletableFuture<LockLease> cancelled = queueUp(pool, 1);
        until("the request is waiting", () -> waiting() == 1);
        cancelled.cancel(false);
        until("the waiter has left the queue", () -> waiting() == 0);
        CompletableFuture<LockLease> late =
                pool.acquireAsync(AcquireOptions.within(Duration.ofSeconds(2))).toCompletableFuture();
        until("the request is waiting", () -> waiting() == 1);
        bench.proxy.refuse();
        bench.proxy.cut();
        assertThatThrownBy(() -> get(late)).hasCauseInstanceOf(LockUnavailableException.class);
        bench.proxy.heal();
        until("the waiter has left the queue", () -> waiting() == 0);
        holder.close();
        assertAllFree(1);
    }

    @Test
    @Tag("trap-07")
    void waiter_whose_session_expires_gets_no_permit() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease holder = pool(bench.direct(), 1).acquire();
        CompletableFuture<LockLease> waiting = queueUp(pool(client, 1), 1);
        until("the request is waiting", () -> waiting() == 1);
        bench.server.expire(client.core.session().serverSession().id());
        holder.close();
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        assertAllFree(1);
    }

    @Test
    @Tag("trap-07")
    void grant_racing_with_cancellation_leaks_no_permit() throws Exception {
        DSemaphore ours = pool(bench.direct(), 1);
        DSemaphore other = pool(bench.direct(), 1);
        for (int i = 0; i < 100; i++) {
            LockLease holder = other.acquire();
            CompletableFuture<LockLease> waiting = queueUp(ours, 1);
            holder.close();
            if (i % 2 == 1 || !waiting.cancel(false)) { // a failed cancel means already granted: release it
                var unused = waiting.thenAccept(LockLease::close);
            }
        }
        assertAllFree(1);
    }

    // ---- with Curator

    @Test
    void curator_and_latchkey_semaphores_wait_for_each_other() throws Exception {
        InterProcessSemaphoreV2 theirs = new InterProcessSemaphoreV2(curator, "/locks/pool", 2);
        DSemaphore ours = pool(bench.direct(), 2);
        var lease = theirs.acquire();
        LockLease mine = ours.acquire();
        assertThat(ours.tryAcquire()).isEmpty();
        assertThat(theirs.acquire(50, TimeUnit.MILLISECONDS)).isNull();
        CompletableFuture<LockLease> waiting = queueUp(ours, 1);
        until("the Latchkey client is waiting", () -> waiting() == 1);
        theirs.returnLease(lease);
        LockLease second = get(waiting);
        CompletableFuture<Void> next = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                theirs.returnLease(theirs.acquire());
                next.complete(null);
            } catch (Exception e) {
                next.completeExceptionally(e);
            }
        });
        thread.start();
        until("the Curator client is waiting and has created its lease znode", () -> held() == 3);
        assertThat(next).isNotDone();
        second.close();
        get(next);
        mine.close();
        assertAllFree(2);
    }

    @Test
    void curator_and_latchkey_holders_never_exceed_the_maximum() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            all.add(done);
            boolean useCurator = i % 2 == 0;
            DSemaphore ours = pool(bench.direct(), 3);
            new Thread(() -> {
                        try {
                            for (int round = 0; round < 25; round++) {
                                if (useCurator) {
                                    acquireWithCurator(inside, peak);
                                } else {
                                    LockLease lease = ours.acquire(1 + round % 2);
                                    recordUsage(inside, peak, 1 + round % 2);
                                    lease.close();
                                }
                            }
                            done.complete(null);
                        } catch (Exception e) {
                            done.completeExceptionally(e);
                        }
                    })
                    .start();
        }
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        assertThat(peak.get()).isBetween(2, 3);
        assertAllFree(3);
    }

    private void acquireWithCurator(AtomicInteger inside, AtomicInteger peak) throws Exception {
        InterProcessSemaphoreV2 theirs = new InterProcessSemaphoreV2(curator, "/locks/pool", 3);
        var lease = theirs.acquire();
        recordUsage(inside, peak, 1);
        theirs.returnLease(lease);
    }

    private static void recordUsage(AtomicInteger inside, AtomicInteger peak, int permits) {
        int now = inside.addAndGet(permits);
        peak.accumulateAndGet(now, Math::max);
        Thread.yield();
        inside.addAndGet(-permits);
    }

    @Test
    void waiter_that_receives_its_permit_logs_no_loss() throws Exception {
        try (LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.lock.LossLogger"))) {
            DSemaphore pool = pool(
                    bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                            .stockProtocol(true)),
                    1);
            LockLease first = pool.acquire();
            CompletableFuture<LockLease> second = queueUp(pool, 1);
            until("the request is queued", () -> waiting() == 1);
            first.close();
            get(second).close();
            assertThat(log.messages()).isEmpty();
        }
    }
}
