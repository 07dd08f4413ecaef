package io.latchkey.spring.internal.locked;

import io.latchkey.client.Registration;
import io.latchkey.spring.Locked;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.util.context.ContextView;

/**
 * Counts what is running for one subscription to a reactive {@link Locked} method: the method itself, the subscription
 * to its result, and that result's tasks on Reactor's schedulers. A publisher sends no signal after a cancellation, so
 * only this count shows when a blocking call has returned. Thread-safe.
 */
final class ReactiveWork {
    /** How long a task that a thread had already taken from its queue gets to show that it is running. */
    private static final long TASK_START_MILLIS = 1_000;

    private static final ThreadLocal<@Nullable ReactiveWork> CURRENT = new ThreadLocal<>();

    /** The work of the enclosing method, which includes this work. */
    private final @Nullable ReactiveWork caller;

    /** Starts at one, for the subscriber. Zero is final. */
    private final AtomicInteger running = new AtomicInteger(1);

    /** Includes cancelled tasks, which never start. */
    private final AtomicInteger unstartedTasks = new AtomicInteger();

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> crashed = new CompletableFuture<>();
    private volatile boolean cancelled;
    private volatile boolean abandoned;

    ReactiveWork(ContextView context) {
        this.caller = context.getOrDefault(ReactiveWork.class, null);
    }

    /** Counts a piece of work until the result is closed. Returns null if the work has ended and its lock is gone. */
    @Nullable
    Registration begin() {
        if (running.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return null;
        }
        Registration inCaller = caller == null ? null : caller.begin();
        AtomicBoolean closed = new AtomicBoolean();
        return () -> {
            if (closed.compareAndSet(false, true)) {
                try (inCaller) {
                    countDown();
                }
            }
        };
    }

    private void countDown() {
        if (running.decrementAndGet() == 0) {
            ended.complete(true);
        }
    }

    /** Runs code of the method's result, and attributes the tasks that it schedules to this work. */
    void run(Runnable code) {
        Registration piece = begin();
        try (piece) {
            runAs(this, code);
        } catch (RuntimeException | Error e) {
            crashed.complete(true);
            throw e;
        }
    }

    /** Reactor throws fatal errors instead of signalling them, so a result that had one never terminates. */
    void onCrash(Runnable action) {
        var unused = crashed.thenRun(action);
    }

    /** Runs the subscriber's code, whose tasks are not the method's. */
    void runOutside(Runnable code) {
        runAs(caller, code);
    }

    private static void runAs(@Nullable ReactiveWork work, Runnable code) {
        ReactiveWork before = CURRENT.get();
        CURRENT.set(work);
        try {
            code.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Records that the method's caller has cancelled its subscription. */
    void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** Records that the subscriber of the method's result, which can be other advice, no longer waits for its end. */
    void abandon() {
        abandoned = true;
    }

    /** Returns whether the work may be running although its subscriber has finished. */
    boolean isAbandoned() {
        return cancelled || abandoned;
    }

    /** Ends a subscription that was cancelled upstream, where a task may be just about to run. */
    void closeAfterTasksStarted(Registration subscription) {
        if (unstartedTasks.get() == 0) {
            subscription.close();
        } else {
            CompletableFuture.delayedExecutor(TASK_START_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(subscription::close);
        }
    }

    /** Called once, when the subscriber has finished. The result completes when nothing is running. */
    CompletableFuture<Boolean> finish() {
        countDown();
        return ended;
    }

    /** A hook for Reactor's schedulers. Returns the task itself unless it belongs to a locked method. */
    static Runnable track(Runnable task) {
        // Most tasks are operators, whose context is exact even after a thread change that Reactor did not make.
        ReactiveWork work = task instanceof Scannable operator
                        && operator.scanUnsafe(Scannable.Attr.ACTUAL) instanceof CoreSubscriber<?> subscriber
                ? subscriber.currentContext().getOrDefault(ReactiveWork.class, null)
                : CURRENT.get();
        // Each application context installs this hook.
        return work == null || task instanceof Task ? task : new Task(work, task);
    }

    private static final class Task implements Runnable {
        private final ReactiveWork work;
        private final Runnable code;
        /** A periodic task runs repeatedly. */
        private final AtomicBoolean started = new AtomicBoolean();

        Task(ReactiveWork work, Runnable code) {
            this.work = work;
            this.code = code;
            work.unstartedTasks.incrementAndGet();
        }

        @Override
        public void run() {
            work.run(() -> {
                if (started.compareAndSet(false, true)) {
                    work.unstartedTasks.decrementAndGet();
                }
                code.run();
            });
        }
    }
}
