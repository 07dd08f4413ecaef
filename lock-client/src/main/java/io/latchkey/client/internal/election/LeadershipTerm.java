package io.latchkey.client.internal.election;

import io.latchkey.client.FencingToken;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.session.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leadership term, backed by the lease at the head of the election's queue. A term ends in two steps: its work and
 * callbacks stop, and then the lease is released. Thread-safe.
 */
final class LeadershipTerm implements Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTerm.class);

    private final SharedClientState core;
    private final LockLease lease;
    private final Duration stopTimeout;
    private final LeaderTaskRunner work;
    private final CallbackTracker callbacks;
    private final BiFunction<Leadership, LossReason, CompletableFuture<Void>> onEnd;
    private final LeaderAnnouncement proclamations;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    private final ReentrantLock guard = new ReentrantLock();
    private final List<Function<LossReason, CompletableFuture<Void>>> lossCallbacks = new ArrayList<>();
    /** The reason for {@link #onLost} callbacks; null while the term lasts and after {@link #resign}. */
    private @Nullable LossReason loss;

    private volatile boolean ended;

    /** @param onEnd invoked once when the term ends; its result completes when the listener has returned */
    LeadershipTerm(
            SharedClientState core,
            String path,
            LockLease lease,
            Duration stopTimeout,
            LeaderTaskRunner work,
            CallbackTracker callbacks,
            BiFunction<Leadership, LossReason, CompletableFuture<Void>> onEnd) {
        this.core = core;
        this.lease = lease;
        this.stopTimeout = stopTimeout;
        this.work = work;
        this.callbacks = callbacks;
        this.onEnd = onEnd;
        this.proclamations = new LeaderAnnouncement(core, path, lease.token(), lease.guard());
    }

    /** Ends the term when its lease is lost. */
    void watchLease() {
        lease.onLost(
                reason -> {
                    work.interruptWork();
                    end(reason, true);
                    stopped.complete(null); // A successor may already lead, so waiting protects nothing.
                },
                Runnable::run);
    }

    /** Completes when the lease may be released: the callbacks returned, the timeout elapsed or the lease was lost. */
    CompletableFuture<Void> stopped() {
        return stopped;
    }

    /** Completes when the term has ended and all callbacks have returned, however long they take. */
    CompletableFuture<Void> finished() {
        return finished;
    }

    private void end(LossReason reason, boolean reportLoss) {
        List<CompletableFuture<Void>> pending = new ArrayList<>();
        guard.lock();
        try {
            if (ended) {
                return;
            }
            ended = true;
            if (reportLoss) {
                loss = reason;
                lossCallbacks.forEach(callback -> pending.add(callback.apply(reason)));
            }
            lossCallbacks.clear();
        } finally {
            guard.unlock();
        }
        pending.add(onEnd.apply(this, reason));
        var unused = CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    stopped.complete(null);
                    finished.complete(null);
                });
        if (!stopped.isDone()) {
            core.onLoop(this::startStopTimer);
        }
    }

    private void startStopTimer() {
        if (!lease.isValid()) {
            stopped.complete(null);
            return;
        }
        Loop.Timer timer = core.loop().after(Math.max(1, PendingOperation.millis(stopTimeout)), () -> {
            if (!stopped.isDone()) {
                LOG.warn(
                        "The work of leadership term {} did not stop within {} ms. Giving up leadership anyway; the"
                                + " work may overlap with the next leader's",
                        epoch(),
                        PendingOperation.millis(stopTimeout));
                work.interruptWork();
                stopped.complete(null);
            }
        });
        var unused = stopped.thenRun(() -> core.onLoop(timer::cancel));
    }

    /** Ends the term voluntarily, unless the lease is already invalid: {@link #watchLease} then reports the loss. */
    private void stop(LossReason reason, boolean reportLoss, boolean interrupt) {
        if (lease.isValid()) {
            end(reason, reportLoss);
        } else {
            stopped.complete(null);
        }
        if (interrupt) {
            work.interruptWork(); // After end(), so that the interrupted work sees an invalid term.
        }
    }

    @Override
    public CompletionStage<Boolean> resign() {
        stop(LossReason.RESIGNED, false, !callbacks.isInCallback());
        return releaseWhenStopped();
    }

    /** Ends the term because its election is closed or its work has failed. */
    CompletableFuture<Boolean> stepDown() {
        stop(LossReason.RESIGNED, true, true);
        return releaseWhenStopped();
    }

    /** Stops the work because the client is closing. The result completes when the session may be closed. */
    CompletableFuture<Void> stopForClientClose() {
        boolean ownCallback = callbacks.isInCallback();
        stop(LossReason.CLIENT_CLOSED, true, !ownCallback);
        return ownCallback ? CompletableFuture.completedFuture(null) : stopped;
    }

    private CompletableFuture<Boolean> releaseWhenStopped() {
        CompletableFuture<Boolean> result = new StepDownFuture<>();
        var unused = stopped.thenCompose(ignored -> lease.releaseAsync()).whenComplete((held, failure) -> {
            if (failure == null) {
                result.complete(held);
            } else {
                result.completeExceptionally(Objects.requireNonNullElse(failure.getCause(), failure));
            }
        });
        return result;
    }

    @Override
    public void onLost(Consumer<LossReason> callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        Function<LossReason, CompletableFuture<Void>> delivery = reason ->
                callbacks.submit(task -> core.callbacks().dispatchTo(executor, task), () -> callback.accept(reason));
        guard.lock();
        try {
            if (!ended) {
                lossCallbacks.add(delivery);
            } else if (loss != null) {
                var unused = delivery.apply(loss);
            }
        } finally {
            guard.unlock();
        }
    }

    @Override
    public CompletionStage<Void> proclaim(byte[] value) {
        return core.callbacks().publish(proclamations.add(value));
    }

    @Override
    public FencingToken epoch() {
        return lease.token();
    }

    @Override
    public LockGuard guard() {
        return lease.guard();
    }

    @Override
    public boolean isValid() {
        return !ended && lease.isValid();
    }

    @Override
    public void close() {
        var unused = resign();
    }

    @Override
    public String toString() {
        return "Leadership[" + epoch() + (isValid() ? ", valid]" : ", over]");
    }

    /**
     * The result of stepping down. A callback that blocks on it would wait for its own return until the stop timeout,
     * so blocking there counts as having stopped.
     */
    private final class StepDownFuture<T> extends CompletableFuture<T> {
        private void beforeBlocking() {
            if (callbacks.isInCallback()) {
                stopped.complete(null);
            }
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new StepDownFuture<>();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            beforeBlocking();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            beforeBlocking();
            return super.get(timeout, unit);
        }

        @Override
        public T join() {
            beforeBlocking();
            return super.join();
        }
    }
}
