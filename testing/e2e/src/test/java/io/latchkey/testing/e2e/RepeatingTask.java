package io.latchkey.testing.e2e;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Repeats an action on one thread until it is stopped or fails. */
final class RepeatingTask implements AutoCloseable {
    /** One iteration. */
    @FunctionalInterface
    interface Turn {
        void take(int number) throws Exception;
    }

    private final Turn turn;
    private final Thread thread;
    private final AtomicInteger turns = new AtomicInteger();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean stopping;

    RepeatingTask(String name, Turn turn) {
        this.turn = turn;
        thread = new Thread(this::run, name);
        thread.start();
    }

    private void run() {
        try {
            while (!stopping) {
                turn.take(turns.get());
                turns.incrementAndGet();
            }
        } catch (Exception | AssertionError e) {
            failure.set(e);
        }
    }

    int turns() {
        return turns.get();
    }

    /** Describes the failure that stopped the task, if any. */
    String describeFailure() {
        return thread.getName() + ": " + failure.get();
    }

    /** Waits for the current iteration to finish, and returns the number of iterations. */
    int stop() throws InterruptedException {
        stopping = true;
        thread.join();
        Throwable thrown = failure.get();
        if (thrown != null) {
            throw new AssertionError(thread.getName() + " failed after " + turns + " iterations", thrown);
        }
        return turns();
    }

    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
    }
}
