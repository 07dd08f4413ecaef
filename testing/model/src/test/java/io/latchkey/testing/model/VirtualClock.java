package io.latchkey.testing.model;

import io.latchkey.server.common.ServerClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Time that passes only on request. The server's periodic tasks run when it does, and at no other time. */
final class VirtualClock implements ServerClock {
    private final long originMs = System.currentTimeMillis();
    private final AtomicLong elapsedMs = new AtomicLong();
    private final List<Task> tasks = new CopyOnWriteArrayList<>();

    private record Task(Context loop, long periodMs, Supplier<Future<?>> work, AtomicLong dueMs) {}

    @Override
    public long wallMs() {
        return originMs + elapsedMs.get();
    }

    @Override
    public long monotonicMs() {
        return elapsedMs.get();
    }

    @Override
    public void every(Vertx vertx, long periodMs, Supplier<Future<?>> task) {
        tasks.add(new Task(vertx.getOrCreateContext(), periodMs, task, new AtomicLong(elapsedMs.get() + periodMs)));
    }

    /** Runs each task that becomes due once, and waits for it to complete. */
    void advance(long ms) {
        long nowMs = elapsedMs.addAndGet(ms);
        for (Task task : tasks) {
            if (task.dueMs().get() <= nowMs) {
                task.dueMs().set(nowMs + task.periodMs());
                CompletableFuture<Void> ended = new CompletableFuture<>();
                task.loop().runOnContext(ignored -> task.work().get().onComplete(done -> ended.complete(null)));
                ModelServer.await(ended);
            }
        }
    }

    /** Forgets the tasks of a server that has stopped. */
    void clearTasks() {
        tasks.clear();
    }
}
