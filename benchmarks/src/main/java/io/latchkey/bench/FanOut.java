package io.latchkey.bench;

/**
 * Tracks sequential writes to many receivers. A write completes when it is acknowledged and all have received it.
 */
final class FanOut {
    /** The definition of an operation. */
    enum CompletionMode {
        /** From the write until a receiver has it, with one operation per receiver. */
        EACH_HAS_IT,
        /** From the write until the last receiver has it. */
        LAST_HAS_IT
    }

    final int receivers;
    private final CompletionMode until;
    private long startedNanos;
    private int waiting;
    private boolean acknowledged = true;

    FanOut(int receivers, CompletionMode until) {
        this.receivers = receivers;
        this.until = until;
    }

    /** Must be called before each write. */
    void begin() {
        waiting = receivers;
        acknowledged = false;
        startedNanos = System.nanoTime();
    }

    void acknowledge() {
        acknowledged = true;
    }

    /** Records a receipt and returns whether it completes an operation. */
    boolean receive() {
        waiting--;
        return until == CompletionMode.EACH_HAS_IT || waiting == 0;
    }

    long startedNanos() {
        return startedNanos;
    }

    /** Returns whether any receiver still lacks the last write. */
    boolean isAwaited() {
        return waiting > 0;
    }

    boolean isOver() {
        return waiting == 0 && acknowledged;
    }
}
