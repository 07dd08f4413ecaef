package io.latchkey.spring.internal.locked;

import io.latchkey.client.Registration;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Makes the shutdown wait for running {@link Locked} calls, whose locks the closing client would release. Spring waits
 * only for its thread pools, not for virtual threads or the application's own executors. Thread-safe.
 */
public final class RunningCalls implements SmartLifecycle, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(RunningCalls.class);

    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final Duration timeout;

    private volatile boolean running;
    private volatile long deadlineNanos = MonotonicClock.system().nanos();

    /** @param thread the thread that runs the call, or null for an asynchronous result */
    private record Call(LockedMethod method, @Nullable Thread thread, CompletableFuture<?> finished) {
        /** Returns whether the call itself closes the context or exits the JVM, and so cannot finish first. */
        boolean awaitsShutdown() {
            return thread != null
                    && (thread == Thread.currentThread()
                            || Arrays.stream(thread.getStackTrace())
                                    .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")));
        }
    }

    /** @param timeout how long the shutdown waits in total */
    public RunningCalls(Duration timeout) {
        this.timeout = timeout;
    }

    /** Registers work on the current thread until the result is closed. */
    Registration begin(LockedMethod method) {
        CompletableFuture<Boolean> finished = new CompletableFuture<>();
        add(new Call(method, Thread.currentThread(), finished));
        return () -> finished.complete(true);
    }

    /** Registers the asynchronous result of a call until it completes. */
    void track(LockedMethod method, CompletableFuture<?> result) {
        add(new Call(method, null, result.handle((value, failure) -> true)));
    }

    private void add(Call call) {
        calls.add(call);
        var unused = call.finished().thenRun(() -> calls.remove(call));
    }

    private List<Call> awaited() {
        return calls.stream()
                .filter(call -> !call.finished().isDone() && !call.awaitsShutdown())
                .toList();
    }

    /** Completes when the calls that are running now have finished, or at the deadline. */
    private CompletableFuture<Void> finished() {
        return CompletableFuture.allOf(awaited().stream().map(Call::finished).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, remainingNanos(), TimeUnit.NANOSECONDS);
    }

    private long remainingNanos() {
        return deadlineNanos - MonotonicClock.system().nanos();
    }

    /** Called before Spring's task executors and schedulers stop, so that their timeout and this one run concurrently. */
    void startTimeout() {
        deadlineNanos = MonotonicClock.system().nanos() + timeout.toNanos();
    }

    /** The phase of the leadership handover. In an earlier one, any long call would leave the elections without a leader. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE / 2 - 1;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public void stop(Runnable stopped) {
        running = false;
        var unused = finished().thenRun(stopped);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /**
     * Waits for the calls that started during the shutdown, and interrupts those that exceed the timeout. A bean
     * post-processor depends on this bean, so it is destroyed after the application's beans, just before the client.
     */
    @Override
    public void destroy() {
        finished().join();
        for (Call call : awaited()) {
            LOG.warn(
                    "{} is still running at the end of the shutdown and loses its lock; to wait longer, increase"
                            + " spring.lifecycle.timeout-per-shutdown-phase",
                    call.method());
            Thread thread = call.thread();
            if (thread != null) {
                thread.interrupt();
            }
        }
    }
}
