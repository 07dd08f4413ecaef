package io.latchkey.spring.internal.locked;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.Registration;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.connection.LockClientSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.DisposableBean;

/** Calls a {@link Locked} method under its lock. Reactive methods are delegated to {@link ReactiveLocking}. */
public final class LockedInterceptor implements MethodInterceptor, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(LockedInterceptor.class);
    private static final String HELD_ATTRIBUTE = HeldLock.class.getName();

    private final LockAcquirer acquirer;
    private final ScheduledTurns turns;
    private final HeldLocks current;
    private final RunningCalls running;
    private final LockedMethods methods;
    private final LockedValidator validator;
    private final Duration releaseTimeout;
    private final @Nullable TransactionLocks transactions;
    private final @Nullable ReactiveLocking reactive;

    /** @param releaseTimeout how long the result of an asynchronous method waits for the release to be confirmed */
    public LockedInterceptor(
            LockClientSource clients,
            LockWaits waits,
            HeldLocks current,
            RunningCalls running,
            LockedMethods methods,
            LockedValidator validator,
            Duration releaseTimeout) {
        this.acquirer = new LockAcquirer(clients, waits);
        this.turns = new ScheduledTurns(clients, waits);
        this.current = current;
        this.running = running;
        this.methods = methods;
        this.validator = validator;
        this.releaseTimeout = releaseTimeout;
        this.transactions = ResultKind.TRANSACTIONS_PRESENT ? new TransactionLocks(current, running) : null;
        this.reactive = ResultKind.REACTOR_PRESENT
                ? new ReactiveLocking(clients, waits, turns, current, running, releaseTimeout)
                : null;
    }

    @Override
    public void destroy() {
        if (reactive != null) {
            reactive.close();
        }
    }

    void onBeanCreated(Object bean) {
        if (transactions != null) {
            transactions.listenTo(bean);
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        LockedMethod method = methods.get(call);
        if (method.kind().isReactive()) {
            return Objects.requireNonNull(reactive).invoke(method, (ProxyMethodInvocation) call);
        }
        if (method.kind() != ResultKind.STAGE) {
            return invokeBlocking(method, call);
        }
        try {
            Object stage = invokeBlocking(method, call);
            return stage != null ? stage : CompletableFuture.completedFuture(null);
        } catch (LockHeldException | LockUnavailableException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The innermost advice: ties the lock to the transaction in which the method body runs. */
    @Nullable
    Object invokeBody(MethodInvocation call) throws Throwable {
        LockedMethod method = methods.get(call);
        if (method.kind().isReactive()) {
            return Objects.requireNonNull(reactive).invokeBody(method, (ProxyMethodInvocation) call);
        }
        if (!(((ProxyMethodInvocation) call).getUserAttribute(HELD_ATTRIBUTE) instanceof HeldLock held)) {
            return call.proceed();
        }
        if (transactions != null) {
            transactions.holdUntilCompletion(held);
        }
        if (current.all().contains(held)) {
            return call.proceed();
        }
        // Advice in between moved the call to another thread, and may return before the body does.
        HeldLock share = held.share();
        Registration body = running.begin(method);
        try {
            return call(share, call);
        } finally {
            try (body) {
                share.release();
            }
        }
    }

    private @Nullable Object invokeBlocking(LockedMethod method, MethodInvocation call) throws Throwable {
        Optional<HeldLock> held;
        try {
            if (turns.isOtherInstancesTurn(method, call)) {
                return SkipResults.ofScheduledRun(method.returnType());
            }
            held = acquirer.acquire(method, method.evaluate(call));
        } catch (InterruptedException e) {
            throw interrupted(call, method, e);
        }
        if (held.isPresent()) {
            Registration work = running.begin(method);
            try (work) {
                return callAndRelease(held.get(), call);
            }
        }
        return method.kind() == ResultKind.STAGE
                ? CompletableFuture.completedFuture(method.skipValue())
                : method.skipValue();
    }

    private static Exception interrupted(MethodInvocation call, LockedMethod method, InterruptedException cause) {
        Thread.currentThread().interrupt();
        boolean declared = Arrays.stream(call.getMethod().getExceptionTypes()).anyMatch(type -> type.isInstance(cause));
        return declared
                ? cause
                : new LockUnavailableException("interrupted while waiting for the lock of " + method, cause);
    }

    private @Nullable Object callAndRelease(HeldLock held, MethodInvocation call) throws Throwable {
        boolean deferred = false;
        try {
            ((ProxyMethodInvocation) call).setUserAttribute(HELD_ATTRIBUTE, held);
            Object result = held.method().interruptsIfLost() ? callInterruptibly(held, call) : call(held, call);
            if (result instanceof CompletionStage<?> stage
                    && held.method().returnType().isAssignableFrom(CompletableFuture.class)) {
                CompletableFuture<?> released = releaseOnCompletion(held, stage);
                deferred = true;
                return released;
            }
            if (result != null && held.method().kind() == ResultKind.VALUE && isUnfinished(result)) {
                validator.rejectResult(held.method(), result);
            }
            held.checkNotLost();
            return result;
        } finally {
            if (!deferred) {
                held.release();
            }
        }
    }

    private static boolean isUnfinished(Object result) {
        return result instanceof Future<?> future ? !future.isDone() : ResultKind.isDeferred(result.getClass());
    }

    private @Nullable Object call(HeldLock held, MethodInvocation call) throws Throwable {
        current.enter(held);
        try {
            return call.proceed();
        } finally {
            current.leave();
        }
    }

    private @Nullable Object callInterruptibly(HeldLock held, MethodInvocation call) throws Throwable {
        InterruptibleTask work = new InterruptibleTask();
        held.onLost(work::interrupt);
        try {
            return call(held, call);
        } catch (Exception e) {
            if (held.isValid()) {
                throw e;
            }
            RuntimeException loss = held.lossException();
            loss.addSuppressed(e); // Most likely caused by the interrupt.
            throw loss;
        } finally {
            work.end();
        }
    }

    /**
     * Returns a future with the outcome of the stage, which completes after the lock is released. Cancelling it does not
     * cancel the stage, which would not stop the work but hide its end.
     */
    private CompletableFuture<?> releaseOnCompletion(HeldLock held, CompletionStage<?> stage) {
        CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        running.track(held.method(), released);
        AtomicBoolean finished = new AtomicBoolean();
        var unusedStage = stage.whenComplete((value, failure) -> {
            if (!finished.compareAndSet(false, true)) {
                return;
            }
            Throwable outcome = outcome(held, failure);
            var unused = held.releaseAsync(releaseTimeout).thenRun(() -> {
                if (outcome == null) {
                    result.complete(value);
                } else {
                    result.completeExceptionally(outcome);
                }
                released.complete(true);
            });
        });
        var unusedResult = result.whenComplete((value, failure) -> {
            if (!finished.get()) {
                held.warnUnlessEndsSoon(released);
            }
        });
        if (held.method().interruptsIfLost()) {
            held.onLost(() -> {
                if (finished.compareAndSet(false, true)) {
                    cancel(stage, held);
                    result.completeExceptionally(held.lossException());
                    released.complete(true);
                }
            });
        }
        return result;
    }

    private static void cancel(CompletionStage<?> stage, HeldLock held) {
        try {
            if (stage instanceof Future<?> future) {
                future.cancel(true);
            }
        } catch (UnsupportedOperationException e) {
            LOG.debug("The stage of {} cannot be cancelled", held.method(), e);
        } finally {
            held.close();
        }
    }

    private static @Nullable Throwable outcome(HeldLock held, @Nullable Throwable failure) {
        if (failure != null) {
            return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        }
        try {
            held.checkNotLost();
            return null;
        } catch (LeaseLostException e) {
            return e;
        }
    }
}
