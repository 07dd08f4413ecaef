package io.latchkey.client.internal.session;

import java.util.concurrent.Executor;

/** Runs tasks sequentially and in order on another executor. Thread-safe and non-blocking. */
public final class SerialExecutor implements Executor {
    private final SerialTaskRunner<Runnable> tasks;

    public SerialExecutor(Executor executor) {
        tasks = new SerialTaskRunner<>(executor, Runnable::run, waiting -> {});
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** Continues with the remaining tasks without waiting for the running one. */
    public void skipCurrent() {
        tasks.skipCurrent();
    }
}
