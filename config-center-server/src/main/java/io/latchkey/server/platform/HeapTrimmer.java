package io.latchkey.server.platform;

import io.latchkey.server.common.WorkerPool;
import io.vertx.core.Vertx;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the heap in proportion to what the server holds. G1 has no soft limit: it grows under any sustained load, and
 * shrinks only in a concurrent cycle, which it postpones until the grown heap is full. This class requests that cycle
 * earlier, but not under sustained load, where a small heap costs throughput. One thread at a time.
 */
public final class HeapTrimmer {
    private static final Logger log = LoggerFactory.getLogger(HeapTrimmer.class);

    /** The heap for a server's code and for the garbage of its requests. */
    private static final long BASE_BYTES = 64 << 20;

    /** Exceeds the factor of two that {@code MaxHeapFreeRatio} leaves after a cycle, so that the target is reachable. */
    private static final int HEAP_PER_BYTE_HELD = 3;

    /** A smaller change of the excess does not trigger another attempt. */
    private static final long NOISE_BYTES = 1 << 20;

    private static final long INTERVAL_MS = 2_000;
    private static final int CHECKS_BEFORE_RETRY = 30;

    /** Sustained load starts with this many consecutive checks that find a new collection, and ends with as many that find none. */
    private static final int CHECKS_BEFORE_SWITCH = 4;

    /** Limits the requested cycles to 5% of the time. */
    private static final int INTERVAL_PER_CYCLE_TIME = 20;

    /** The heap of a JVM. */
    interface Heap {
        long committedBytes();

        /** Returns the number of collections since the JVM started. */
        long collections();

        /** Lets collections enlarge the heap generously and never shrink it, or restores the configured sizing. */
        void favorThroughput(boolean favor);

        /** Returns the size below which {@link #collect} cannot shrink the heap. */
        long minimumBytes();

        /** Runs a concurrent collection, and returns its duration in milliseconds. */
        long collect();

        /** Frees the regions that the last {@link #collect} found mostly empty, and returns the duration in milliseconds. */
        long compact();
    }

    private final Heap heap;

    /**
     * The excess over the target that the last attempt failed to reduce, or 0. The heap may hold something uncounted,
     * such as the old data of a running backup.
     */
    private long toleratedBytes;

    private long checksSinceAttempt;
    private long collectionsSeen;
    private boolean underLoad;
    private int contraryChecks;

    /** The time until the next check, which is indefinite while one runs. Confined to the event loop. */
    private long waitMs;

    HeapTrimmer(Heap heap) {
        this.heap = heap;
    }

    /**
     * Trims the heap of this process for as long as the calling context lives.
     *
     * @param heldBytes the memory for data and clients; called on that context
     */
    public static void start(Vertx vertx, LongSupplier heldBytes) {
        HeapTrimmer trimmer = new HeapTrimmer(new ProcessHeap());
        vertx.setPeriodic(INTERVAL_MS, timer -> trimmer.onTick(vertx, heldBytes.getAsLong()));
    }

    private void onTick(Vertx vertx, long heldBytes) {
        waitMs -= INTERVAL_MS;
        if (waitMs > 0) {
            return;
        }
        waitMs = Long.MAX_VALUE;
        WorkerPool.HEAP
                .run(vertx, () -> trim(heldBytes))
                .onFailure(e -> log.warn("cannot return unused heap to the operating system", e))
                .otherwise(CHECKS_BEFORE_RETRY * INTERVAL_MS)
                .onSuccess(nextMs -> waitMs = nextMs);
    }

    /** Collects if the heap is too large, and returns the milliseconds until the next call. */
    long trim(long heldBytes) {
        boolean busy = updateLoad();
        long before = heap.committedBytes();
        long target = BASE_BYTES + HEAP_PER_BYTE_HELD * heldBytes;
        if (++checksSinceAttempt >= CHECKS_BEFORE_RETRY) {
            toleratedBytes = 0;
        }
        if (busy || before <= target + toleratedBytes || before <= heap.minimumBytes()) {
            return INTERVAL_MS;
        }
        checksSinceAttempt = 0;
        long cycleMs = heap.collect();
        if (heap.committedBytes() > Math.max(target + target / 2, heap.minimumBytes())) {
            cycleMs += heap.compact() + heap.collect();
        }
        collectionsSeen = heap.collections();
        long after = heap.committedBytes();
        toleratedBytes = after < before ? 0 : after - target + NOISE_BYTES;
        return Math.max(INTERVAL_MS, INTERVAL_PER_CYCLE_TIME * cycleMs);
    }

    /** Returns whether the load is sustained, or has just started. */
    private boolean updateLoad() {
        long collections = heap.collections();
        boolean collected = collections != collectionsSeen;
        collectionsSeen = collections;
        contraryChecks = collected == underLoad ? 0 : contraryChecks + 1;
        if (contraryChecks == CHECKS_BEFORE_SWITCH) {
            contraryChecks = 0;
            underLoad = collected;
            heap.favorThroughput(underLoad);
        }
        return underLoad || collected;
    }
}
