package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.session.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs attempts to get something, for callers that block and for callers that don't. Any thread.
 *
 * @param what           is wanted, in words
 * @param holds          of what was granted
 * @param giveBack       gets what was granted when nobody wanted it any more
 * @param throughOutages whether to try again when an outage has ended a try
 */
record AttemptRunner<L>(
        LockQueues queues,
        String what,
        Function<L, List<HeldLock>> holds,
        Consumer<L> giveBack,
        boolean throughOutages) {
    /** A thread that waits for so long may wait for itself. */
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long LOOK_MILLIS = 1_000;
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 500;

    /** The same, but it goes on through outages. */
    AttemptRunner<L> stubborn() {
        return new AttemptRunner<>(queues, what, holds, giveBack, true);
    }

    private AcquireAttempt<L> attempt(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
        return throughOutages ? new RepeatedTry(options, tries) : tries.apply(options);
    }

    /** Gets it without a deadline. */
    L await(Function<AcquireOptions, AcquireAttempt<L>> tries) throws InterruptedException {
        return await(AcquireOptions.waitForever(), tries)
                .orElseThrow(() -> new IllegalStateException("an attempt without a deadline ended without a lease"));
    }

    /** @param tries makes an attempt with these options */
    Optional<L> await(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries)
            throws InterruptedException {
        AcquireAttempt<L> attempt = attempt(options, tries);
        queues.core.checkMayWait();
        AcquisitionSite taker = AcquisitionSite.here();
        if (options.waitAtMost() == null) {
            attempt.declareHeld(queues.recentHolds.ownedBy(taker));
        }
        start(attempt);
        try {
            suspectIfLong(attempt, taker);
            Optional<L> granted = queues.core.await(attempt.result());
            granted.ifPresent(lease -> holds.apply(lease).forEach(hold -> hold.takenBy(taker)));
            return granted;
        } catch (InterruptedException e) {
            abandon(attempt);
            throw e;
        }
    }

    /** Returns when the wait is over, or has been long. */
    private void suspectIfLong(AcquireAttempt<L> attempt, AcquisitionSite taker) throws InterruptedException {
        MonotonicClock clock = queues.core.options().clock();
        long begunNanos = clock.nanos();
        while (clock.nanos() - begunNanos < LONG_NANOS) {
            if (endsSoon(attempt)) {
                return;
            }
        }
        queues.core.onLoop(() -> attempt.suspect(taker));
    }

    private static boolean endsSoon(AcquireAttempt<?> attempt) throws InterruptedException {
        try {
            attempt.result().get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return true; // the caller is told why
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Withdraws an attempt, and gives back what it may have been granted at this very moment. */
    private void abandon(AcquireAttempt<L> attempt) {
        if (!attempt.result().cancel(false)) {
            var unused = attempt.result().thenAccept(granted -> granted.ifPresent(giveBack));
        }
        queues.core.onLoop(attempt::withdraw);
    }

    /** Starts an attempt. If the caller cancels the returned future, or makes it fail, the attempt is withdrawn. */
    CompletableFuture<L> async(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
        AcquireAttempt<L> attempt = attempt(options, tries);
        CompletableFuture<L> outer = new CompletableFuture<>();
        var unusedInner = attempt.result().whenComplete((granted, failure) -> {
            if (!outer.isCancelled()) {
                queues.core.callbacks().execute(() -> {
                    if (failure != null) {
                        outer.completeExceptionally(failure);
                    } else {
                        deliver(outer, granted);
                    }
                });
            } else if (failure == null) {
                granted.ifPresent(giveBack);
            }
        });
        var unusedOuter = outer.whenComplete((lease, failure) -> {
            if (failure != null) { // the attempt has failed, or the caller has cancelled the future or limited its time
                abandon(attempt);
            }
        });
        start(attempt);
        return outer;
    }

    private void start(AcquireAttempt<L> attempt) {
        queues.counts.follow(attempt.result(), lease -> holds.apply(lease).forEach(HeldLock::count));
        queues.core.onLoop(attempt::start);
    }

    private void deliver(CompletableFuture<L> outer, Optional<L> granted) {
        if (granted.isEmpty()) {
            outer.completeExceptionally(new TimeoutException(what
                    + " was not granted within the timeout because other clients hold it or are ahead in the queue"));
        } else if (!outer.complete(granted.get())) {
            giveBack.accept(granted.get());
        }
    }

    /**
     * Tries again when an outage has ended the try before, as long as there is time. Each try belongs to one session,
     * so it stands at the end of the queue again.
     */
    private final class RepeatedTry extends AcquireAttempt<L> {
        private final AcquireOptions options;
        private final Function<AcquireOptions, AcquireAttempt<L>> tries;
        private final long beginNanos = nanos();
        private @Nullable AcquireAttempt<L> present;
        private boolean afterOutage;
        private List<Long> held = List.of();

        /** @param tries makes a try with these options, of which only the time is another each time */
        RepeatedTry(AcquireOptions options, Function<AcquireOptions, AcquireAttempt<L>> tries) {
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
            AcquireAttempt<L> next = tries.apply(options.withWaitAtMost(rest()));
            next.declareHeld(held);
            present = next;
            var unused = next.result().whenComplete((granted, failure) -> {
                boolean outage = failure instanceof OutageException && hasTime();
                // what the try before has left in the queue is removed only now, and looks like another holder
                boolean left = afterOutage && failure == null && granted.isEmpty() && hasTime();
                afterOutage = outage;
                if (outage || left) {
                    core.loop().after(core.random().nextLong(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX), this::start);
                } else if (failure != null) {
                    end();
                    result().completeExceptionally(failure);
                } else if (!succeed(granted)) {
                    granted.ifPresent(giveBack); // nobody wants it any more
                }
            });
            next.start();
        }

        @Override
        void declareHeld(List<Long> czxids) {
            held = czxids;
        }

        @Override
        void suspect(AcquisitionSite waiting) {
            if (present != null) {
                present.suspect(waiting);
            }
        }

        /** A server that refuses the sign-in does so for ever. */
        private boolean hasTime() {
            Duration rest = rest();
            // However short the wait is, the caller gets the request timeout to learn whether the lock is free.
            boolean mayAsk = rest == null
                    || !rest.isZero()
                    || nanos() - beginNanos < core.options().requestTimeout().toNanos();
            return !isDone()
                    && mayAsk
                    && core.session().state() != ConnectionState.CLOSED
                    && !core.session().isRefused();
        }

        /** How much time is left; null for as long as it takes. */
        private @Nullable Duration rest() {
            Duration all = options.waitAtMost();
            if (all == null || all.isZero()) {
                return all;
            }
            Duration left = all.minusNanos(nanos() - beginNanos);
            return left.isNegative() ? Duration.ZERO : left;
        }

        @Override
        protected void onEnd() {
            if (present != null) {
                present.withdraw();
            }
        }
    }
}
