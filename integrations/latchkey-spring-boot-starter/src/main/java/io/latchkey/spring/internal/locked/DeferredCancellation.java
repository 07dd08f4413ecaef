package io.latchkey.spring.internal.locked;

import io.latchkey.client.Registration;
import io.latchkey.spring.Locked;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Subscribes to the result of a {@link Locked} method, and holds back a cancellation, after which the result would no
 * longer report the end of its work. A {@code Mono} runs to its end. A stream may have none, so it is cancelled with
 * its next element, when it is between two pieces of work. Thread-safe.
 */
final class DeferredCancellation implements CoreSubscriber<Object>, Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredCancellation.class);

    /** A stream that emits nothing for this long is taken to be idle, apart from its running tasks. */
    private static final long NEXT_ELEMENT_SECONDS = 5;

    private final CoreSubscriber<? super Object> downstream;
    private final HeldLock held;
    private final ReactiveWork work;
    private final Registration subscription;
    private final Runnable onStop;
    private final AtomicBoolean stopped = new AtomicBoolean();

    private volatile @Nullable Subscription upstream;
    private volatile boolean cancelled;

    /**
     * @param subscription this subscription's part of the work
     * @param onStop runs once, when the result has terminated or received the cancellation
     */
    DeferredCancellation(
            CoreSubscriber<? super Object> downstream,
            HeldLock held,
            ReactiveWork work,
            Registration subscription,
            Runnable onStop) {
        this.downstream = downstream;
        this.held = held;
        this.work = work;
        this.subscription = subscription;
        this.onStop = onStop;
    }

    @Override
    public Context currentContext() {
        return downstream.currentContext();
    }

    @Override
    public void onSubscribe(Subscription source) {
        upstream = source;
        downstream.onSubscribe(this);
    }

    @Override
    public void request(long count) {
        work.run(() -> Objects.requireNonNull(upstream).request(count));
    }

    @Override
    public void cancel() {
        if (cancelled || stopped.get()) {
            return;
        }
        cancelled = true;
        work.abandon();
        if (!held.isValid()) {
            cancelUpstream();
            return;
        }
        held.onLost(this::cancelUpstream);
        work.onCrash(this::cancelUpstream);
        if (held.method().kind() == ResultKind.MONO) {
            request(Long.MAX_VALUE); // Without demand, it could not end.
        } else {
            CompletableFuture.delayedExecutor(NEXT_ELEMENT_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(this::cancelUpstream);
        }
    }

    private void cancelUpstream() {
        if (stopped.compareAndSet(false, true)) {
            try {
                work.run(Objects.requireNonNull(upstream)::cancel);
            } finally {
                work.closeAfterTasksStarted(subscription);
                work.runOutside(onStop);
            }
        }
    }

    @Override
    public void onNext(Object element) {
        if (cancelled) {
            Operators.onDiscard(element, currentContext());
        } else {
            work.runOutside(() -> downstream.onNext(element));
        }
        if (cancelled && held.method().kind() != ResultKind.MONO) {
            cancelUpstream();
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (cancelled && !stopped.get()) {
            LOG.warn("{} failed after its caller had cancelled it", held.method(), failure);
        }
        terminate(() -> downstream.onError(failure));
    }

    @Override
    public void onComplete() {
        terminate(downstream::onComplete);
    }

    private void terminate(Runnable signal) {
        if (stopped.compareAndSet(false, true)) {
            subscription.close();
            work.runOutside(onStop);
            if (!cancelled) {
                work.runOutside(signal);
            }
        }
    }
}
