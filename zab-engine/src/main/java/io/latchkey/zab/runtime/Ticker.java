package io.latchkey.zab.runtime;

/** The engine's time source. The engine measures time only in ticks. */
public interface Ticker extends AutoCloseable {
    /** Starts calling {@code tick}, which never blocks, once per tick. Called once. */
    void start(Runnable tick);

    /** Stops the ticker. No tick occurs after this returns. Idempotent, and may be called before {@link #start}. */
    @Override
    void close();
}
