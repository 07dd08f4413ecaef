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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code of the application that blocks where it should not: the client's own affair, whatever server it has. */
class BlockedCallbacksTest extends ClientTestBase {
    private static final int BLOCKERS = 20;

    private final ShiftedClock clock = new ShiftedClock();

    /** They may wait for what another callback would have to bring. */
    @Test
    @Tag("trap-15")
    void callbacks_that_block_keep_no_result_from_others() throws Exception {
        LockClient client = bench.direct();
        CyclicBarrier all = new CyclicBarrier(BLOCKERS);
        LockClient earlier = bench.direct();
        List<LockLease> before = new ArrayList<>(); // so that no callback runs here
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (int i = 0; i < BLOCKERS; i++) {
            before.add(earlier.lock("lock-" + i).acquire());
            done.add(client.lock("lock-" + i)
                    .acquireAsync(AcquireOptions.waitForever())
                    .thenAccept(lease -> {
                        meet(all);
                        lease.verify().toCompletableFuture().join();
                        lease.close();
                    })
                    .toCompletableFuture());
        }
        before.forEach(LockLease::close);
        for (CompletableFuture<Void> each : done) {
            get(each);
        }
    }

    private static void meet(CyclicBarrier all) {
        try {
            all.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Tag("trap-15")
    void listeners_that_block_keep_no_loss_from_others() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        ExecutorService own = Executors.newSingleThreadExecutor();
        own.execute(() -> awaitUninterruptibly(end));
        LockClient client = bench.open(bench.options(bench.proxy.address(), ClientTestBed.STEADY)
                .clock(clock)
                .executor(own)); // the application's executor is stuck
        Queue<String> told = new ConcurrentLinkedQueue<>();
        LockLease first = client.lock("first").acquire();
        LockLease second = client.lock("second").acquire();
        for (int i = 0; i < BLOCKERS; i++) {
            (i % 2 == 0 ? first : second)
                    .onLost(
                            reason -> {
                                told.add("blocks");
                                awaitUninterruptibly(end);
                            },
                            Runnable::run);
        }
        first.onLost(reason -> told.add("first " + reason), Runnable::run);
        second.onLost(reason -> told.add("second " + reason), Runnable::run);
        second.onLost(reason -> told.add("late"), own);
        bench.proxy.blackhole();
        clock.flyUntil(
                "all are told who can be",
                () -> told.contains("first SESSION_EXPIRED") && told.contains("second SESSION_EXPIRED"));
        assertThat(first.isValid()).isFalse();
        assertThat(told).doesNotContain("late");
        end.countDown();
        until("the rest as well", () -> told.size() == BLOCKERS + 3);
        bench.proxy.heal();
        client.lock("first").acquire().close();
        client.close();
        own.shutdown();
        told.removeIf("blocks"::equals);
        assertThat(told).containsExactlyInAnyOrder("first SESSION_EXPIRED", "second SESSION_EXPIRED", "late");
    }

    @Test
    @Tag("trap-30")
    void trap_30_user_code_that_blocks_stops_neither_pings_nor_losses() throws Exception {
        LockClient client = bench.behindProxy(clock);
        CountDownLatch release = new CountDownLatch(1);
        for (int i = 0; i < 5; i++) {
            var unused = client.lock("blocked" + i)
                    .acquireAsync(AcquireOptions.waitForever())
                    .thenAccept(lease -> awaitUninterruptibly(release));
        }
        LockLease lease = client.lock("door").acquire();
        pass(3, client, clock);
        assertThat(lease.isValid()).isTrue();
        bench.proxy.cut();
        client.lock("other").acquire().close(); // the connection is made anew all the same
        CompletableFuture<LossReason> told = new CompletableFuture<>();
        lease.onLost(told::complete, Runnable::run);
        bench.proxy.blackhole();
        clock.flyUntil("the loss is told", told::isDone);
        assertThat(get(told)).isEqualTo(LossReason.SESSION_EXPIRED);
        release.countDown();
    }
}
