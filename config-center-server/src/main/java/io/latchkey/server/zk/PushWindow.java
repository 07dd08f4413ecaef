package io.latchkey.server.zk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the pushed bytes in transit to what the link carries in a small part of the session timeout. TCP's
 * backpressure cannot do that, because socket buffers and proxies accept megabytes. The client returns a receipt for
 * marked fragments, whose round trip is the delay that a heartbeat would have. Not thread-safe.
 */
final class PushWindow {
    /** Close to TCP's initial window. */
    private static final int INITIAL_BYTES = 16 << 10;

    private static final int BYTES_MIN = 2 << 10;
    private static final int BYTES_MAX = 4 << 20;
    private static final int RECEIPT_BYTES_MAX = 64 << 10;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    // Parts of the session timeout. Growth stops early, because other clients may start to share the link.
    private static final int GROW_BELOW_PARTS = 100;
    private static final int SHRINK_ABOVE_PARTS = 20;
    private static final int LATENCY_MAX_PARTS = 10;

    private record Awaited(int bytes, long sentNanos) {}

    private final LongSupplier clockNanos;
    private final long timeoutNanos;
    private final Deque<Awaited> receipts = new ArrayDeque<>(2);
    private int windowBytes = INITIAL_BYTES;
    private int awaitedBytes;
    private int unmarkedBytes;
    /** The shortest round trip, which a smaller window would not reduce. */
    private long latencyNanos;

    private long adjustedNanos;

    PushWindow(LongSupplier clockNanos, int sessionTimeoutMs) {
        this.clockNanos = clockNanos;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs);
        this.latencyNanos = timeoutNanos / LATENCY_MAX_PARTS;
    }

    /** If this is false, a receipt is outstanding. */
    boolean isOpen() {
        return awaitedBytes < windowBytes;
    }

    int bytesUntilReceipt() {
        return Math.max(1, Math.min(windowBytes / 2, RECEIPT_BYTES_MAX) - unmarkedBytes);
    }

    /** Counts a fragment, and returns whether it must request a receipt. */
    boolean onSent(int bytes) {
        boolean marked = bytes >= bytesUntilReceipt();
        unmarkedBytes += bytes;
        if (marked) {
            receipts.add(new Awaited(unmarkedBytes, clockNanos.getAsLong()));
            awaitedBytes += unmarkedBytes;
            unmarkedBytes = 0;
        }
        return marked;
    }

    /** @param limiting whether more is waiting to be sent; otherwise the receipt does not show the link's capacity */
    void onReceipt(boolean limiting) {
        Awaited oldest = receipts.poll();
        if (oldest == null) {
            return;
        }
        awaitedBytes -= oldest.bytes();
        long now = clockNanos.getAsLong();
        latencyNanos = Math.min(latencyNanos, now - oldest.sentNanos());
        long queuedNanos = now - oldest.sentNanos() - latencyNanos;
        if (limiting) {
            adjustedNanos = now;
            if (queuedNanos > timeoutNanos / SHRINK_ABOVE_PARTS) {
                windowBytes = Math.max(BYTES_MIN, windowBytes - oldest.bytes());
            } else if (queuedNanos < timeoutNanos / GROW_BELOW_PARTS) {
                windowBytes = Math.min(BYTES_MAX, windowBytes + oldest.bytes());
            }
        }
    }

    /** A client may have loaded its values alone, but it receives a release together with all others on its link. */
    void restartIfIdle() {
        if (windowBytes != INITIAL_BYTES && clockNanos.getAsLong() - adjustedNanos > IDLE_NANOS) {
            windowBytes = INITIAL_BYTES;
        }
    }
}
