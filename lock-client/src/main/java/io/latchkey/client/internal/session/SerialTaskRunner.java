package io.latchkey.client.internal.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Processes items sequentially and in order on a possibly slow executor. Thread-safe and non-blocking.
 *
 * @param <T> the item type
 */
public final class SerialTaskRunner<T> {
    private final Executor executor;
    private final Consumer<T> worker;
    private final Consumer<Deque<T>> compactor;
    private final ReentrantLock guard = new ReentrantLock();
    private final Deque<T> waiting = new ArrayDeque<>();
    /** Incremented by {@link #skipCurrent}. A drain with an older number stops after its current item. */
    private int generation;

    private boolean running;

    /**
     * @param worker processes one item
     * @param compactor called after each addition, one call at a time; may coalesce the queued items
     */
    public SerialTaskRunner(Executor executor, Consumer<T> worker, Consumer<Deque<T>> compactor) {
        this.executor = executor;
        this.worker = worker;
        this.compactor = compactor;
    }

    /** Appends an item. */
    public void add(T next) {
        int mine;
        guard.lock();
        try {
            waiting.add(next);
            compactor.accept(waiting);
            if (running) {
                return;
            }
            running = true;
            mine = generation;
        } finally {
            guard.unlock();
        }
        executor.execute(() -> drain(mine));
    }

    /** Continues with the remaining items without waiting for the current one, which may never finish. */
    void skipCurrent() {
        int next;
        guard.lock();
        try {
            next = ++generation;
            running = !waiting.isEmpty();
            if (!running) {
                return;
            }
        } finally {
            guard.unlock();
        }
        executor.execute(() -> drain(next));
    }

    /**
     * Processes the queued items. If one throws, the exception propagates to the executor and the rest continue in a
     * new task.
     */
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
            if (mine != generation) {
                return null;
            }
            T next = waiting.poll();
            running = next != null;
            return next;
        } finally {
            guard.unlock();
        }
    }
}
