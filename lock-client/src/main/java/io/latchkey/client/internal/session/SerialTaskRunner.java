package io.latchkey.client.internal.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has things done one at a time, in order, on an executor that may be slow. Any thread; never blocks.
 *
 * @param <T> what is to be done
 */
public final class SerialTaskRunner<T> {
    private final Executor executor;
    private final Consumer<T> worker;
    private final Consumer<Deque<T>> tidy;
    private final ReentrantLock guard = new ReentrantLock();
    private final Deque<T> waiting = new ArrayDeque<>();
    /** Raised by {@link #passOn}. A turn that began with an earlier number ends after what it does now. */
    private int turn;

    private boolean running;

    /**
     * For things of one kind.
     *
     * @param worker does one
     * @param tidy   is called whenever one was added, and may join those that wait; one call at a time
     */
    public SerialTaskRunner(Executor executor, Consumer<T> worker, Consumer<Deque<T>> tidy) {
        this.executor = executor;
        this.worker = worker;
        this.tidy = tidy;
    }

    /** One more, behind all others. */
    public void add(T next) {
        int mine;
        guard.lock();
        try {
            waiting.add(next);
            tidy.accept(waiting);
            if (running) {
                return;
            }
            running = true;
            mine = turn;
        } finally {
            guard.unlock();
        }
        executor.execute(() -> drain(mine));
    }

    /** Lets the others go on without waiting for what is done now, which may never end. */
    void passOn() {
        int next;
        guard.lock();
        try {
            next = ++turn;
            running = !waiting.isEmpty();
            if (!running) {
                return;
            }
        } finally {
            guard.unlock();
        }
        executor.execute(() -> drain(next));
    }

    /** Does what waits. If one fails, its exception goes to the executor, and the others go on in a new turn. */
    private void drain(int mine) {
        boolean returned = false;
        try {
            for (T next = next(mine); next != null; next = next(mine)) {
                worker.accept(next);
            }
            returned = true;
        } finally {
            if (!returned) {
                executor.execute(() -> drain(mine));
            }
        }
    }

    private @Nullable T next(int mine) {
        guard.lock();
        try {
            if (mine != turn) {
                return null;
            }
            T next = waiting.poll();
            running = next != null;
            return next;
        } finally {
            guard.unlock();
        }
    }

    /** Runs tasks one at a time in order on another executor. Any thread; never blocks. */
    public static final class SerialExecutor implements Executor {
        private final SerialTaskRunner<Runnable> tasks;

        /** On top of the given executor. */
        public SerialExecutor(Executor executor) {
            tasks = new SerialTaskRunner<>(executor, Runnable::run, waiting -> {});
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        /** Lets the other tasks go on without waiting for the one that runs now. */
        public void passOn() {
            tasks.passOn();
        }
    }
}
