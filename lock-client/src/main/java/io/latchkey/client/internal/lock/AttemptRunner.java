package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockTracer;
import io.latchkey.client.session.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs acquisition attempts for blocking and asynchronous callers. Thread-safe.
 *
 * @param what a description for messages
 * @param subject a description for traces
 * @param holds returns the holds of a lease
 * @param releaser releases a lease that was granted after cancellation
 * @param throughOutages whether to retry after an outage
 */
record AttemptRunner<L>(
        LockQueues queues,
        String what,
        LockTracer.Subject subject,
        Function<L, List<HeldLock>> holds,
        Consumer<L> releaser,
        boolean throughOutages) {
    /** The wait after which a thread is checked for self-deadlock. */
    private static final long SELF_DEADLOCK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_MILLIS = 1_000;
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 500;

    /** Returns a copy that retries through outages. */
    AttemptRunner<L> withRetries() {
        return new AttemptRunner<>(queues, what, subject, holds, releaser, true);
    }

    private AcquireAttempt<L> attempt(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
        return throughOutages ? new RetryingAttempt(options, tries) : tries.apply(options);
    }

    /** Acquires without a deadline. */
    L await(Function<AcquireOptions, AcquireAttempt<L>> tries) throws InterruptedException {
        return await(AcquireOptions.waitForever(), tries)
                .orElseThrow(() -> new IllegalStateException("an attempt without a deadline ended without a lease"));
    }

    /** @param tries creates an attempt with the given options */
    Optional<L> await(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries)
            throws InterruptedException {
        AcquireAttempt<L> attempt = attempt(options, tries);
        queues.core.checkMayWait();
        AcquisitionSite site = AcquisitionSite.capture();
        if (options.waitAtMost() == null) {
            attempt.declareHeld(queues.recentHolds.ownedBy(site));
        }
        AttemptTrace trace = AttemptTrace.start(queues, subject);
        start(attempt);
        try {
            checkSelfDeadlockIfSlow(attempt, site);
            Optional<L> granted = queues.core.await(attempt.result());
            granted.ifPresent(lease -> holds.apply(lease).forEach(hold -> hold.recordAcquisitionSite(site)));
            trace.end(granted.map(holds));
            return granted;
        } catch (InterruptedException e) {
            abandon(attempt);
            trace.fail(e);
            throw e;
        } catch (RuntimeException e) {
            trace.fail(e);
            throw e;
        }
    }

    /** Blocks until the attempt ends or the self-deadlock threshold is reached. */
    private void checkSelfDeadlockIfSlow(AcquireAttempt<L> attempt, AcquisitionSite site) throws InterruptedException {
        MonotonicClock clock = queues.core.options().clock();
        long begunNanos = clock.nanos();
        while (clock.nanos() - begunNanos < SELF_DEADLOCK_NANOS) {
            if (endsSoon(attempt)) {
                return;
            }
        }
        queues.core.onLoop(() -> attempt.checkSelfDeadlock(site));
    }

    private static boolean endsSoon(AcquireAttempt<?> attempt) throws InterruptedException {
        try {
            attempt.result().get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return true; // The caller receives the cause.
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Withdraws an attempt and releases anything granted concurrently. */
    private void abandon(AcquireAttempt<L> attempt) {
        if (!attempt.result().cancel(false)) {
            var unused = attempt.result().thenAccept(granted -> granted.ifPresent(releaser));
        }
        queues.core.onLoop(attempt::withdraw);
    }

    /** Starts an attempt. Cancelling or failing the returned future withdraws it. */
    CompletableFuture<L> async(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
        AcquireAttempt<L> attempt = attempt(options, tries);
        AttemptTrace trace = AttemptTrace.start(queues, subject);
        CompletableFuture<L> outer = new CompletableFuture<>();
        var unusedInner = attempt.result().whenComplete((granted, failure) -> {
            if (!outer.isCancelled()) {
                queues.core.callbacks().execute(() -> {
                    if (failure != null) {
                        trace.fail(failure);
                        outer.completeExceptionally(failure);
                    } else {
                        trace.end(granted.map(holds));
                        deliver(outer, granted);
                    }
                });
            } else if (failure == null) {
                granted.ifPresent(releaser);
            }
        });
        var unusedOuter = outer.whenComplete((lease, failure) -> {
            if (failure != null) { // The attempt failed, or the caller cancelled the future or timed it out.
                abandon(attempt);
                trace.fail(new CancellationException());
            }
        });
        start(attempt);
        return outer;
    }

    private void start(AcquireAttempt<L> attempt) {
        // A caller that is blocked on the result can run this callback instead of the event loop.
        queues.counts.track(
                attempt.result(),
                lease -> queues.core.onLoop(() -> holds.apply(lease).forEach(HeldLock::recordGrant)));
        queues.core.onLoop(attempt::start);
    }

    private void deliver(CompletableFuture<L> outer, Optional<L> granted) {
        if (granted.isEmpty()) {
            outer.completeExceptionally(new TimeoutException(what
                    + " was not granted within the timeout because other clients hold it or are ahead in the queue"));
        } else if (!outer.complete(granted.get())) {
            releaser.accept(granted.get());
        }
    }

    /**
     * Retries after an outage until the deadline. Each try belongs to one session, so it rejoins at the end of the
     * queue.
     */
    private final class RetryingAttempt extends AcquireAttempt<L> {
        private final AcquireOptions options;
        private final Function<AcquireOptions, AcquireAttempt<L>> tries;
        private final long beginNanos = nanos();
        private @Nullable AcquireAttempt<L> currentAttempt;
        private boolean afterOutage;
        private List<Long> held = List.of();

        /** @param tries creates a try with the given options, which differ only in the remaining time */
        RetryingAttempt(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
            super(AttemptRunner.this.queues, what, options.waitAtMost());
            this.options = options;
            this.tries = tries;
        }

        private long nanos() {
            return core.options().clock().nanos();
        }

        @Override
        public void start() {
            if (isDone()) {
                return;
            }
            AcquireAttempt<L> next = tries.apply(options.withWaitAtMost(remaining()));
            next.declareHeld(held);
            currentAttempt = next;
            var unused = next.result().whenComplete((granted, failure) -> {
                boolean outage = failure instanceof OutageException && shouldRetry();
                // The previous try's entry is only now being removed, and looks like another holder.
                boolean left = afterOutage && failure == null && granted.isEmpty() && shouldRetry();
                afterOutage = outage;
                if (outage || left) {
                    core.session().retryAfter(core.random().nextLong(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX), this::start);
                } else if (failure != null) {
                    end();
                    result().completeExceptionally(failure);
                } else if (!succeed(granted)) {
                    granted.ifPresent(releaser); // The attempt was cancelled.
                }
            });
            next.start();
        }

        @Override
        void declareHeld(List<Long> czxids) {
            held = czxids;
        }

        @Override
        void checkSelfDeadlock(AcquisitionSite waiting) {
            if (currentAttempt != null) {
                currentAttempt.checkSelfDeadlock(waiting);
            }
        }

        /** Returns whether to retry. An authentication failure is permanent. */
        private boolean shouldRetry() {
            Duration rest = remaining();
            // However short the wait, the caller gets the request timeout to learn whether the lock is free.
            boolean mayAsk = rest == null
                    || !rest.isZero()
                    || nanos() - beginNanos < core.options().requestTimeout().toNanos();
            return !isDone()
                    && mayAsk
                    && core.session().state() != ConnectionState.CLOSED
                    && !core.session().isAuthRejected();
        }

        /** Returns the remaining time, or null if it is unlimited. */
        private @Nullable Duration remaining() {
            Duration all = options.waitAtMost();
            if (all == null || all.isZero()) {
                return all;
            }
            Duration left = all.minusNanos(nanos() - beginNanos);
            return left.isNegative() ? Duration.ZERO : left;
        }

        @Override
        protected void onEnd() {
            if (currentAttempt != null) {
                currentAttempt.withdraw();
            }
        }
    }
}
