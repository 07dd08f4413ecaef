package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.awaitUninterruptibly;
import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Application callbacks that block. The client handles these on its own, independently of the server. */
@Tag("e2e")
class BlockedCallbacksTest extends ClientTestBase {
    private static final int BLOCKERS = 20;

    private final ShiftedClock clock = new ShiftedClock();

    /** A callback may wait for a result that only another callback delivers. */
    @Test
    @Tag("trap-15")
    void blocked_acquire_callbacks_do_not_delay_other_results() throws Exception {
        LockClient client = bench.direct();
        CyclicBarrier barrier = new CyclicBarrier(BLOCKERS);
        LockClient earlier = bench.direct();
        List<LockLease> heldLeases = new ArrayList<>(); // so that no callback runs on the test thread
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (int i = 0; i < BLOCKERS; i++) {
            heldLeases.add(earlier.lock("lock-" + i).acquire());
            done.add(client.lock("lock-" + i)
                    .acquireAsync(AcquireOptions.waitForever())
                    .thenAccept(lease -> {
                        awaitBarrier(barrier);
                        lease.verify().toCompletableFuture().join();
                        lease.close();
                    })
                    .toCompletableFuture());
        }
        heldLeases.forEach(LockLease::close);
        for (CompletableFuture<Void> each : done) {
            get(each);
        }
    }

    @Test
    void hundreds_of_callbacks_can_wait_for_operations_that_they_start() throws Exception {
        CountDownLatch saturated = new CountDownLatch(1);
        CompletableFuture<Void> done = saturate(bench.direct(), lease -> {
            awaitUninterruptibly(saturated);
            CompletableFuture.allOf(lease.verify()
                            .thenCompose(valid -> lease.releaseAsync())
                            .toCompletableFuture())
                    .join();
        });
        saturated.countDown();
        get(done);
    }

    @Test
    void hundreds_of_callbacks_can_wait_for_an_operation_of_another_thread() throws Exception {
        LockClient client = bench.direct();
        LockLease gate = bench.direct().lock("gate").acquire();
        CompletableFuture<FencingToken> opened = client.lock("gate")
                .acquireAsync(AcquireOptions.waitForever())
                .thenApply(LockLease::token)
                .toCompletableFuture();
        CompletableFuture<Void> done = saturate(client, lease -> opened.join());
        gate.close();
        get(done);
    }

    /** Grants 400 locks to a blocking callback, and returns when all of its calls are blocked. */
    private CompletableFuture<Void> saturate(LockClient client, Consumer<LockLease> callback) throws Exception {
        AtomicInteger running = new AtomicInteger();
        CompletableFuture<?>[] done = new CompletableFuture<?>[400];
        try (LockClient earlier = bench.direct()) { // so that no callback runs on the test thread
            for (int i = 0; i < done.length; i++) {
                earlier.lock("many-" + i).acquire();
                done[i] = client.lock("many-" + i)
                        .acquireAsync(AcquireOptions.waitForever())
                        .thenAccept(lease -> {
                            running.incrementAndGet();
                            callback.accept(lease);
                        })
                        .toCompletableFuture();
            }
        }
        until("all callbacks are blocked", () -> running.get() == done.length);
        return CompletableFuture.allOf(done);
    }

    private static void awaitBarrier(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Tag("trap-15")
    void blocked_loss_listeners_do_not_delay_other_listeners() throws Exception {
        CountDownLatch unblock = new CountDownLatch(1);
        ExecutorService executor = Executors.newSingleThreadExecutor();
        executor.execute(() -> awaitUninterruptibly(unblock));
        LockClient client = bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .clock(clock)
                .executor(executor)); // the application's executor is stuck
        Queue<String> notifications = new ConcurrentLinkedQueue<>();
        LockLease first = client.lock("first").acquire();
        LockLease second = client.lock("second").acquire();
        for (int i = 0; i < BLOCKERS; i++) {
            (i % 2 == 0 ? first : second)
                    .onLost(
                            reason -> {
                                notifications.add("blocks");
                                awaitUninterruptibly(unblock);
                            },
                            Runnable::run);
        }
        first.onLost(reason -> notifications.add("first " + reason), Runnable::run);
        second.onLost(reason -> notifications.add("second " + reason), Runnable::run);
        second.onLost(reason -> notifications.add("late"), executor);
        bench.proxy.blackhole();
        clock.fastForwardUntil(
                "all unblocked listeners are notified",
                () -> notifications.contains("first SESSION_EXPIRED")
                        && notifications.contains("second SESSION_EXPIRED"));
        assertThat(first.isValid()).isFalse();
        assertThat(notifications).doesNotContain("late");
        unblock.countDown();
        until("the remaining listeners are notified", () -> notifications.size() == BLOCKERS + 3);
        bench.proxy.heal();
        client.lock("first").acquire().close();
        client.close();
        executor.shutdown();
        notifications.removeIf("blocks"::equals);
        assertThat(notifications).containsExactlyInAnyOrder("first SESSION_EXPIRED", "second SESSION_EXPIRED", "late");
    }

    @Test
    @Tag("trap-30")
    void trap_30_blocked_callbacks_do_not_stop_pings_or_loss_notifications() throws Exception {
        LockClient client = bench.behindProxy(clock);
        CountDownLatch release = new CountDownLatch(1);
        for (int i = 0; i < 5; i++) {
            var unused = client.lock("blocked" + i)
                    .acquireAsync(AcquireOptions.waitForever())
                    .thenAccept(lease -> awaitUninterruptibly(release));
        }
        LockLease lease = client.lock("door").acquire();
        advanceSessionTimeouts(3, client, clock);
        assertThat(lease.isValid()).isTrue();
        bench.proxy.cut();
        client.lock("other").acquire().close(); // the client still reconnects
        CompletableFuture<LossReason> lossReason = new CompletableFuture<>();
        lease.onLost(lossReason::complete, Runnable::run);
        bench.proxy.blackhole();
        clock.fastForwardUntil("the loss is reported", lossReason::isDone);
        assertThat(get(lossReason)).isEqualTo(LossReason.SESSION_EXPIRED);
        release.countDown();
    }
}
