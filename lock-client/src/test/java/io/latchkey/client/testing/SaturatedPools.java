package io.latchkey.client.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Occupies threads that the whole JVM shares, as an application can. A test that uses it must be isolated. */
public final class SaturatedPools implements AutoCloseable {
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger occupied = new AtomicInteger();

    private SaturatedPools() {}

    /** Blocks the workers of the common pool, and the thread that runs the timeouts of futures. */
    public static SaturatedPools commonPool() throws TimeoutException {
        SaturatedPools pools = new SaturatedPools();
        CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(pools::block);
        int workers = Math.max(2, ForkJoinPool.getCommonPoolParallelism());
        for (int i = 0; i < workers; i++) {
            ForkJoinPool.commonPool().execute(pools::block);
        }
        Waiting.until(
                "the common pool is blocked", () -> pools.occupied.get() > ForkJoinPool.getCommonPoolParallelism());
        return pools;
    }

    /** Keeps every carrier busy, so that no other virtual thread runs. */
    public static SaturatedPools carriers() throws TimeoutException {
        SaturatedPools pools = new SaturatedPools();
        int carriers = Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < carriers; i++) {
            Thread.startVirtualThread(pools::spin);
        }
        Waiting.until("all carriers are busy", () -> pools.occupied.get() == carriers);
        return pools;
    }

    private void block() {
        occupied.incrementAndGet();
        Waiting.awaitUninterruptibly(closed);
    }

    private void spin() {
        occupied.incrementAndGet();
        while (closed.getCount() > 0) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
