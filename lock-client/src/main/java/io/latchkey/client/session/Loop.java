package io.latchkey.client.session;

import java.util.concurrent.Executor;

/** The event loop of a client: one thread that runs its tasks sequentially. {@link #execute} is thread-safe. */
public interface Loop extends Executor {

    /** A cancellable timer. */
    interface Timer {
        /** Cancels the timer, unless it has fired. Must be called on the loop. */
        void cancel();
    }

    /** Returns whether the current thread is the loop's thread. */
    boolean isCurrent();

    /** Runs a task once after at least the given delay. Must be called on the loop. */
    Timer after(long millis, Runnable task);

    /** Runs a task periodically. Must be called on the loop. */
    Timer every(long millis, Runnable task);
}
