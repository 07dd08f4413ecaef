package io.latchkey.spring.internal.locked;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.Registration;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.connection.LockClientSource;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * Implements {@link Locked} for reactive methods and suspending functions. Each subscription acquires the lock without
 * blocking, then calls the method, and releases the lock when its {@linkplain ReactiveWork work} has ended. A transaction
 * or a {@linkplain CoroutineHold coroutine} can keep it longer. Loaded only if Reactor is present.
 */
final class ReactiveLocking {
    private static final boolean OBSERVATIONS_PRESENT = ResultKind.isPresent("io.micrometer.observation.Observation");

    /** How long an error waits for the release. The task that signals it needs only moments to end. */
    private static final long ERROR_DELAY_MILLIS = 250;

    /** The Reactor context key of a held lock, which makes nested methods reentrant. */
    private record Key(String name) {}

    private final LockClientSource clients;
    private final LockWaits waits;
    private final ScheduledTurns turns;
    private final HeldLocks current;
    private final RunningCalls running;
    private final Duration releaseTimeout;
    private final String hookKey = "latchkey-" + UUID.randomUUID();
    private final AtomicBoolean hooked = new AtomicBoolean();

    ReactiveLocking(
            LockClientSource clients,
            LockWaits waits,
            ScheduledTurns turns,
            HeldLocks current,
            RunningCalls running,
            Duration releaseTimeout) {
        this.clients = clients;
        this.waits = waits;
        this.turns = turns;
        this.current = current;
        this.running = running;
        this.releaseTimeout = releaseTimeout;
    }

    void close() {
        if (hooked.getAndSet(true)) {
            Schedulers.resetOnScheduleHook(hookKey);
        }
    }

    Object invoke(LockedMethod method, ProxyMethodInvocation call) {
        if (hooked.compareAndSet(false, true)) { // Applications without reactive methods do not pay for the hook.
            Schedulers.onScheduleHook(hookKey, ReactiveWork::track);
        }
        return toResult(method, Flux.deferContextual(context -> {
            try {
                if (turns.isOtherInstancesTurn(method, call)) {
                    return Flux.empty();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Flux.error(e);
            }
            LockedMethod.Request request = method.evaluate(call);
            long startNanos = MonotonicClock.system().nanos();
            CompletableFuture<LockClient> connected =
                    clients.client(request.options().waitAtMost(), method.skips());
            endOnShutdown(connected, method::stoppingException);
            return Monos.observe(connected)
                    .onErrorMap(LatchkeyException.class, LockClientSource::unavailable)
                    .flatMapMany(client -> underLock(method, request, startNanos, client, context, call));
        }));
    }

    /** The innermost advice: ties the lock to the reactive transaction in which the method's result is subscribed. */
    Object invokeBody(LockedMethod method, ProxyMethodInvocation call) throws Throwable {
        // Advice in between, such as a reactive transaction, can postpone the call until after the lock's thread has
        // moved on. The body then runs on subscription, where the context supplies the lock.
        boolean postponed = current.all().stream()
                .findFirst()
                .filter(held -> held.method() == method)
                .isEmpty();
        boolean suspending = KotlinDetector.isSuspendingFunction(call.getMethod());
        Flux<Object> immediate = postponed || suspending ? null : toFlux(call.proceed());
        return toResult(method, Flux.deferContextual(context -> {
            // Absent if advice in between subscribes on its own, as @Cacheable(sync = true) does.
            HeldLock held = context.getOrDefault(HeldLock.class, null);
            if (held == null) {
                return immediate != null ? immediate : proceed(call);
            }
            Flux<Object> body = Flux.from(subscriber ->
                    subscribeToBody(held, context, call, immediate, Operators.toCoreSubscriber(subscriber)));
            // Cancelling also rolls back the transactions that start inside the method, and ends an endless stream.
            return method.failsIfLost()
                    ? body.takeUntilOther(Monos.observe(held.lease().lost().toCompletableFuture()))
                            .concatWith(Mono.fromRunnable(held::checkNotLost))
                    : body;
        }));
    }

    private void subscribeToBody(
            HeldLock held,
            ContextView context,
            ProxyMethodInvocation call,
            @Nullable Flux<Object> immediate,
            CoreSubscriber<? super Object> subscriber) {
        ReactiveWork work = context.get(ReactiveWork.class);
        Registration subscription = work.begin();
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        Flux<Object> body;
        boolean deferCancellation = false;
        try {
            if (subscription == null
                    || (ResultKind.TRANSACTIONS_PRESENT
                            && !ReactiveTransactionLocks.holdUntilCompletion(
                                    context, held, work, stopped, releaseTimeout))) {
                body = work.isCancelled() ? Flux.never() : Flux.error(held.lossException());
            } else if (KotlinDetector.isSuspendingFunction(call.getMethod())
                    || held.method().kind() == ResultKind.KOTLIN_FLOW) {
                body = inCoroutine(held, context, call, immediate);
            } else {
                body = immediate != null ? immediate : proceed(held, call);
                deferCancellation = true;
            }
        } catch (RuntimeException e) {
            body = Flux.error(e);
        }
        if (deferCancellation) {
            Flux<Object> result = body;
            Registration part = Objects.requireNonNull(subscription);
            work.run(() -> result.subscribe(
                    new DeferredCancellation(subscriber, held, work, part, () -> stopped.complete(true))));
            return;
        }
        try (subscription) { // A coroutine reports its own end, also after a cancellation.
            stopped.complete(true);
            body.subscribe(subscriber);
        }
    }

    /** The coroutine finds its own share in the context, so that its lease stays valid after a cancellation. */
    private Flux<Object> inCoroutine(
            HeldLock held, ContextView context, ProxyMethodInvocation call, @Nullable Flux<Object> immediate) {
        HeldLock share = held.share();
        try {
            CoroutineHold hold = new CoroutineHold(share, context);
            Flux<Object> work = immediate != null ? immediate : proceed(share, hold.observe(call));
            return withLock(
                    share,
                    hold.around(held.method().kind() == ResultKind.FLUX ? CoroutineHold.collectResult(work) : work));
        } catch (RuntimeException | LinkageError e) {
            share.close();
            throw e;
        }
    }

    private Flux<Object> underLock(
            LockedMethod method,
            LockedMethod.Request request,
            long startNanos,
            LockClient client,
            ContextView context,
            ProxyMethodInvocation call) {
        String name = request.name();
        DLock lock = client.lock(name);
        Optional<HeldLock> outer = context.<HeldLock>getOrEmpty(new Key(name))
                .or(() -> ResultKind.TRANSACTIONS_PRESENT
                        ? ReactiveTransactionLocks.find(context, name)
                        : Optional.empty());
        ReactiveWork work = new ReactiveWork(context);
        Function<CompletableFuture<LockLease>, Optional<HeldLock>> granted =
                lease -> lease.cancel(false) || lease.isCompletedExceptionally()
                        ? Optional.empty()
                        : Optional.of(new HeldLock(lock, method, lease.join()));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        BiFunction<CompletableFuture<LockLease>, Boolean, Mono<Boolean>> release =
                (lease, completed) -> granted.apply(lease)
                        .map(held -> release(held, work, completed, released))
                        .orElseGet(Mono::empty);
        // The resource is the request, not the lease, so that cancellation also covers a concurrent grant.
        return Flux.usingWhen(
                        Mono.fromSupplier(() -> outer.map(held -> held.lease().reenter())
                                .or(lock::reenterIfHeldByCurrentThread)
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(() ->
                                        acquire(method, client, lock, request.remainingSince(startNanos), context))),
                        lease -> Monos.observe(lease)
                                .onErrorResume(
                                        TimeoutException.class,
                                        e -> method.skips()
                                                ? Mono.empty()
                                                : Monos.observe(HolderLookup.describe(lock))
                                                        .flatMap(holder -> Mono.error(method.heldException(
                                                                name,
                                                                request.options()
                                                                        .waitAtMost(),
                                                                holder))))
                                .map(grant -> call(new HeldLock(lock, method, grant), work, released, call))
                                .defaultIfEmpty(
                                        Mono.justOrEmpty(method.skipValue()).flux())
                                .flatMapMany(result -> result),
                        lease -> release.apply(lease, true),
                        (lease, failure) -> release.apply(lease, false),
                        lease -> release.apply(lease, false))
                .doOnCancel(work::cancel);
    }

    /** After a cancellation or an error, such as that of a timeout inside the method, the work can still be running. */
    private Mono<Boolean> release(
            HeldLock held, ReactiveWork work, boolean completed, CompletableFuture<Boolean> released) {
        CompletableFuture<Boolean> ended =
                completed && !work.isAbandoned() ? CompletableFuture.completedFuture(true) : work.finish();
        var unused = ended.thenCompose(_ -> held.releaseAsync(releaseTimeout)).thenAccept(released::complete);
        if (!ended.isDone()) {
            held.warnUnlessEndsSoon(ended);
        }
        return Monos.observe(ended.copy()
                .completeOnTimeout(false, ERROR_DELAY_MILLIS, TimeUnit.MILLISECONDS)
                // The application's callbacks must not run on the JVM's shared timer thread.
                .thenComposeAsync(
                        inTime -> inTime ? released : CompletableFuture.completedFuture(false),
                        ended.isDone() ? Runnable::run : Thread::startVirtualThread));
    }

    /** Cancelling the result withdraws the request. */
    private CompletableFuture<LockLease> acquire(
            LockedMethod method, LockClient client, DLock lock, AcquireOptions options, ContextView context) {
        CompletableFuture<LockLease> result = new CompletableFuture<>();
        boolean stopping =
                endOnShutdown(result, () -> method.skips() ? new TimeoutException() : method.stoppingException());
        Runnable start = stopping
                ? () -> attempt(lock, options.withWaitAtMost(Duration.ZERO), result, () -> false)
                : () -> attempt(
                        lock.throughOutages(),
                        options,
                        result,
                        () -> LockAcquirer.retriesAfterOutage(options) && !clients.isLongOutage(client));
        if (OBSERVATIONS_PRESENT) {
            ReactiveObservations.runInScope(context, start);
        } else {
            start.run();
        }
        return result;
    }

    /** Fails the future if the application stops first. Returns whether it has already stopped. */
    private boolean endOnShutdown(CompletableFuture<?> pending, Supplier<Exception> failure) {
        LockWaits.Wait wait = waits.begin(() -> pending.completeExceptionally(failure.get()));
        var unused = pending.whenComplete((value, cause) -> wait.close());
        return wait.isEnded();
    }

    private static void attempt(
            DLock lock, AcquireOptions options, CompletableFuture<LockLease> result, BooleanSupplier retry) {
        CompletableFuture<LockLease> attempt = lock.acquireAsync(options).toCompletableFuture();
        var unusedResult = result.whenComplete((lease, failure) -> attempt.cancel(false));
        var unusedAttempt = attempt.whenComplete((lease, failure) -> {
            if (failure == null) {
                if (!result.complete(lease)) {
                    lease.close();
                }
            } else if (failure instanceof LockUnavailableException outage
                    && outage.rejection().isEmpty()
                    && retry.getAsBoolean()) {
                var unused = lock.inspectAsync().whenComplete((info, unreachable) -> {
                    if (unreachable == null) {
                        attempt(lock, options, result, () -> false);
                    } else {
                        result.completeExceptionally(
                                unreachable instanceof LatchkeyException known
                                        ? LockClientSource.unavailable(known)
                                        : unreachable);
                    }
                });
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    private Flux<Object> proceed(HeldLock held, ProxyMethodInvocation call) {
        current.enter(held);
        try {
            return proceed(call);
        } finally {
            current.leave();
        }
    }

    /** Continues a copy of the invocation, because each subscription needs its own. */
    private static Flux<Object> proceed(ProxyMethodInvocation call) {
        try {
            return toFlux(call.invocableClone().proceed());
        } catch (Throwable e) {
            return Flux.error(e);
        }
    }

    private Flux<Object> call(
            HeldLock held, ReactiveWork work, CompletableFuture<Boolean> released, ProxyMethodInvocation call) {
        // One piece of work from the call to the subscription, so that a cancellation cannot release the lock between
        // them.
        return Flux.from(subscriber -> {
            Registration start = work.begin();
            if (start == null) { // Cancelled during the grant.
                Operators.complete(subscriber);
                return;
            }
            try (start) {
                if (held.method().kind() == ResultKind.MONO) { // A stream may never end.
                    running.track(held.method(), released);
                }
                withLock(held, proceed(held, call).concatWith(Mono.fromRunnable(held::checkNotLost)))
                        .contextWrite(context -> context.put(ReactiveWork.class, work))
                        .subscribe(subscriber);
            }
        });
    }

    private static Flux<Object> withLock(HeldLock held, Flux<Object> work) {
        return work.contextWrite(context -> context.put(new Key(held.name()), held)
                .put(HeldLock.class, held)
                .put(LockLease.class, held.lease()));
    }

    private static Flux<Object> toFlux(@Nullable Object result) {
        if (result == null) {
            return Flux.empty();
        }
        return result instanceof Publisher<?> publisher ? Flux.from(publisher) : CoroutineHold.collect(result);
    }

    private static Object toResult(LockedMethod method, Flux<Object> flux) {
        return switch (method.kind()) {
            case MONO -> flux.singleOrEmpty(); // Emits on completion, after the release.
            case KOTLIN_FLOW -> KotlinJobs.restoreNulls(adapter(method).fromPublisher(flux));
            default -> flux;
        };
    }

    private static ReactiveAdapter adapter(LockedMethod method) {
        return Objects.requireNonNull(
                ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.returnType()));
    }
}
