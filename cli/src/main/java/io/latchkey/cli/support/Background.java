package io.latchkey.cli.support;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs each blocking task on its own daemon thread. This replaces the JDK's asynchronous methods, which complete in the
 * common pool, where one blocked task can stop all others. The threads are not virtual, because a command has few tasks,
 * and would spend longer on starting the scheduler.
 */
public final class Background {
    private Background() {}

    /** Starts a task. Cancelling the future interrupts it. */
    public static <T> Future<T> start(String name, Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        Thread.ofPlatform().daemon().name("latchkey-" + name).start(future);
        return future;
    }

    /** Starts a task. Dependent stages run on its thread. */
    public static <T> CompletableFuture<T> supply(String name, Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        var _ = start(name, () -> {
            try {
                return result.complete(task.call());
            } catch (Exception e) {
                return result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Returns a future for the exit code of a process. */
    public static CompletableFuture<Integer> exitOf(Process process) {
        return supply("exit", process::waitFor);
    }

    /** Completes a future after the given time, unless it completes earlier. */
    public static CompletableFuture<Boolean> endAfter(CompletableFuture<Boolean> period, Duration time) {
        var _ = start("timer", () -> completesWithin(period, time.toMillis()) || period.complete(true));
        return period;
    }

    /** Waits for a future that never fails. */
    public static boolean completesWithin(Future<?> event, long millis) throws InterruptedException {
        try {
            event.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the awaited event must not fail", e);
        }
    }
}
