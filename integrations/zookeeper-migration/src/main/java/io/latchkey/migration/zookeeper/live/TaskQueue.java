package io.latchkey.migration.zookeeper.live;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The copying thread's task queue. Any thread may add tasks. It never holds more responses than there are requests
 * in flight. Events are unbounded, but each costs less here than on the server.
 */
final class TaskQueue {
    private static final long POLL_MS = 200;

    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final List<Runnable> checks = new ArrayList<>();

    /** Adds a quick check to run periodically while the copying thread waits. */
    void addPeriodicCheck(Runnable check) {
        checks.add(check);
    }

    void add(Runnable task) {
        queue.add(task);
    }

    /** Runs tasks until the condition holds, checking it after each task and periodically while idle. */
    void runUntil(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            checks.forEach(Runnable::run);
            @Nullable Runnable task = queue.poll(POLL_MS, TimeUnit.MILLISECONDS);
            if (task != null) {
                task.run();
            }
        }
    }
}
