package io.latchkey.spring.internal.election;

import io.latchkey.client.FencingToken;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LossReason;
import io.latchkey.client.RedactedException;
import io.latchkey.spring.Elected;
import io.latchkey.spring.internal.locked.InterruptibleTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A leadership term as the application sees it, with the {@link Elected} listeners that work in it. Thread-safe. */
final class ApplicationTerm implements Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationTerm.class);
    /** Bounds the search, because exception causes can form a cycle. */
    private static final int CAUSES_MAX = 100;

    /** The invocation of one listener. */
    interface Invocation {
        @Nullable
        Object proceed() throws Throwable;
    }

    private static final class Listener {
        final InterruptibleTask task = new InterruptibleTask();
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        /** Whether the listener ended the term itself, and may therefore finish without an interrupt. */
        volatile boolean resigned;
    }

    private final Leadership term;
    private final RunningJobs jobs;
    private final Map<Thread, Listener> listeners = new ConcurrentHashMap<>();
    private final CountDownLatch failed = new CountDownLatch(1);

    ApplicationTerm(Leadership term, RunningJobs jobs) {
        this.term = term;
        this.jobs = jobs;
    }

    /**
     * Runs a listener on the current thread, unless the term has ended. An exception caused by the interrupt at the end
     * of the term is not a failure.
     *
     * @return the listener's result, or null if it was skipped or interrupted
     */
    @Nullable
    Object runListener(Invocation invocation) throws Throwable {
        Listener listener = new Listener();
        // Registered before the check, so that the end of the term either finds the listener or prevents its start.
        if (listeners.putIfAbsent(Thread.currentThread(), listener) != null) {
            return invocation.proceed(); // An executor ran an @Async listener on the calling thread.
        }
        try {
            return isValid() ? invocation.proceed() : null;
        } catch (Throwable e) {
            if (isValid() || !isCausedByInterrupt(e)) {
                fail();
                throw e;
            }
            LOG.debug("A listener was interrupted because term {} ended", epoch(), RedactedException.of(e));
            return null;
        } finally {
            listener.task.end();
            listeners.remove(Thread.currentThread());
            listener.stopped.complete(null);
        }
    }

    /** Ends the term because the work of a listener has failed. */
    void fail() {
        failed.countDown();
    }

    /** Blocks until a listener fails. */
    void awaitFailure() throws InterruptedException {
        failed.await();
    }

    private static boolean isCausedByInterrupt(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(InterruptedException.class::isInstance);
    }

    /**
     * Interrupts the listeners of a term that has ended, and blocks until they have returned.
     *
     * @param graceTime how long a listener that resigned may continue before it is interrupted too
     */
    void stopListeners(Duration graceTime) {
        List<Listener> running = List.copyOf(listeners.values());
        running.stream().filter(listener -> !listener.resigned).forEach(listener -> listener.task.interrupt());
        CompletableFuture<Void> stopped = CompletableFuture.allOf(
                running.stream().map(listener -> listener.stopped).toArray(CompletableFuture<?>[]::new));
        stopped.copy()
                .completeOnTimeout(null, graceTime.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        interruptResignedListeners();
        stopped.join();
    }

    /** Interrupts the listeners that ended the term themselves and have not stopped. */
    void interruptResignedListeners() {
        listeners.values().stream()
                .filter(listener -> listener.resigned && !listener.stopped.isDone())
                .forEach(listener -> listener.task.interrupt());
    }

    /** Stops waiting for the current thread's listener or job, which is about to wait for the handover itself. */
    void exemptCurrentThread() {
        Listener listener = listeners.get(Thread.currentThread());
        if (listener != null) {
            listener.resigned = true;
            listener.stopped.complete(null);
        }
        jobs.exemptCurrentThread();
    }

    @Override
    public CompletionStage<Boolean> resign() {
        Listener listener = listeners.get(Thread.currentThread());
        if (listener != null) {
            listener.resigned = true;
        }
        CompletionStage<Boolean> released = term.resign();
        if (listener == null && !jobs.isInJob()) {
            return released;
        }
        CompletableFuture<Boolean> result = new Resignation<>();
        var unused = released.whenComplete((held, failure) -> {
            if (failure == null) {
                result.complete(held);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    @Override
    public void close() {
        var unused = resign();
    }

    @Override
    public FencingToken epoch() {
        return term.epoch();
    }

    @Override
    public LockGuard guard() {
        return term.guard();
    }

    @Override
    public boolean isValid() {
        if (!term.isValid()) {
            return false;
        }
        jobs.markAsLeaderWork();
        return term.isValid(); // Otherwise the handover may have missed the mark.
    }

    @Override
    public void onLost(Consumer<LossReason> callback, Executor executor) {
        term.onLost(callback, executor);
    }

    @Override
    public CompletionStage<Void> proclaim(byte[] value) {
        return term.proclaim(value);
    }

    @Override
    public String toString() {
        return term.toString();
    }

    /** A listener or job that blocks on its resignation would wait for its own return, so blocking counts as having stopped. */
    private final class Resignation<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Resignation<>();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            exemptCurrentThread();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            exemptCurrentThread();
            return super.get(timeout, unit);
        }

        @Override
        public T join() {
            exemptCurrentThread();
            return super.join();
        }
    }
}
