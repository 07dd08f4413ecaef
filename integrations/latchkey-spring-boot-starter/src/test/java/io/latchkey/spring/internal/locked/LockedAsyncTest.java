package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.Publisher;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Methods that return before their work is complete. */
class LockedAsyncTest {
    private static AnnotationConfigApplicationContext context;
    private static Work work;
    private static Transactions transactions;
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
        context = locks.context(Map.of(), Setup.class, Work.class, Transactions.class);
        work = context.getBean(Work.class);
        transactions = context.getBean(Transactions.class);
    }

    @AfterAll
    static void stop() {
        context.close();
        locks.close();
    }

    /** The order makes {@code @Async} wrap the bean before {@code @Locked} does. */
    @Configuration(proxyBeanMethods = false)
    @EnableAsync(order = 1, proxyTargetClass = true)
    @EnableTransactionManagement(proxyTargetClass = true)
    static class Setup {}

    static class Work {
        @Locked(value = "#{#name}", waitAtMost = "0s")
        public CompletableFuture<String> stage(String name, Supplier<CompletableFuture<String>> body) {
            return body.get();
        }

        @Locked(value = "#{#name}", ifLost = Locked.IfLost.INTERRUPT)
        public CompletionStage<String> interruptibleStage(String name, Supplier<CompletionStage<String>> body) {
            return body.get();
        }

        @Async
        @Locked("#{#name}")
        public void background(String name, Runnable body) {
            body.run();
        }

        @Locked("#{#name}")
        public <T> Mono<T> mono(String name, Supplier<Mono<T>> body) {
            return body.get();
        }

        @Locked(value = "#{#name}", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
        public Mono<String> monoIfFree(String name) {
            return Mono.just("ran");
        }

        @Locked("#{#name}")
        public Flux<String> flux(String name, Flux<String> body) {
            return body;
        }

        @Transactional
        @Locked("#{#name}")
        public Mono<String> transactional(String name, Supplier<Mono<String>> body) {
            return body.get();
        }
    }

    /** Spring's reactive transaction infrastructure, with a log in place of a database. */
    @SuppressWarnings("serial")
    static class Transactions extends AbstractReactiveTransactionManager {
        final List<String> log = new CopyOnWriteArrayList<>();

        @Override
        protected Object doGetTransaction(TransactionSynchronizationManager manager) {
            return manager.isActualTransactionActive();
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return (Boolean) transaction;
        }

        @Override
        protected Mono<Void> doBegin(
                TransactionSynchronizationManager manager, Object transaction, TransactionDefinition definition) {
            return Mono.fromRunnable(log::clear);
        }

        @Override
        protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
            return Mono.fromRunnable(() -> log.add(locks.isFree("tx") ? "commit without lock" : "commit"));
        }

        @Override
        protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
            return Mono.fromRunnable(() -> log.add("rollback"));
        }
    }

    private static LockLease currentLease() {
        return context.getBean(CurrentLock.class).lease();
    }

    @Test
    void lock_is_held_until_the_returned_future_completes() throws Exception {
        CompletableFuture<String> body = new CompletableFuture<>();
        CompletableFuture<String> result = work.stage("stage", () -> body);
        assertThat(locks.isFree("stage")).isFalse();
        assertThatThrownBy(() -> LockFixture.get(work.stage("stage", () -> body)))
                .hasCauseInstanceOf(LockHeldException.class);
        body.complete("done");
        assertThat(LockFixture.get(result)).isEqualTo("done");
        assertThat(locks.isFree("stage")).isTrue();

        RuntimeException failure = new IllegalStateException("failed");
        assertThatThrownBy(() -> LockFixture.get(work.stage("stage", () -> CompletableFuture.failedFuture(failure))))
                .hasCause(failure);
        assertThat(locks.isFree("stage")).isTrue();
    }

    @Test
    void cancelled_future_keeps_the_lock_until_its_work_has_ended() throws Exception {
        CompletableFuture<String> body = new CompletableFuture<>();
        work.stage("cancel", () -> body).cancel(true);
        assertHeld("cancel");
        body.complete("done");
        locks.awaitQueueSize("cancel", 0);
    }

    /** The application's requests are ordered, so this read follows any release. */
    private static void assertHeld(String name) throws InterruptedException {
        assertThat(context.getBean(LockClient.class).lock(name).inspect().size())
                .isEqualTo(1);
    }

    /** Like a JDBC call, this ignores interrupts. */
    private record BlockingCall(CompletableFuture<Boolean> started, CompletableFuture<String> result) {
        BlockingCall() {
            this(new CompletableFuture<>(), new CompletableFuture<>());
        }

        String run() {
            started.complete(true);
            return result.join();
        }

        Mono<String> onScheduler() {
            return Mono.fromCallable(this::run).subscribeOn(Schedulers.boundedElastic());
        }

        Mono<String> inFuture() {
            return Mono.fromFuture(() -> CompletableFuture.supplyAsync(this::run, Thread::startVirtualThread));
        }

        void assertKeepsLock(String name, Runnable cancel) throws Exception {
            LockFixture.get(started);
            cancel.run();
            assertHeld(name);
            result.complete("done");
            locks.awaitQueueSize(name, 0);
        }
    }

    @TestFactory
    Stream<DynamicTest> cancelled_publisher_keeps_the_lock_until_its_work_has_ended() {
        Map<String, BiFunction<String, BlockingCall, Publisher<String>>> cases = Map.of(
                "scheduler", (name, call) -> work.mono(name, call::onScheduler),
                "future", (name, call) -> work.mono(name, call::inFuture),
                "body",
                        (name, call) ->
                                work.mono(name, () -> Mono.just(call.run())).subscribeOn(Schedulers.boundedElastic()),
                "nested", (name, call) -> work.mono(name, () -> work.mono("inner", call::inFuture)),
                "endless-scheduler",
                        (name, call) -> work.flux(name, call.onScheduler().repeat()),
                "endless-future",
                        (name, call) -> work.flux(name, call.inFuture().repeat()));
        return cases.entrySet().stream()
                .map(each -> DynamicTest.dynamicTest(each.getKey(), () -> {
                    BlockingCall call = new BlockingCall();
                    Disposable caller = Flux.from(each.getValue().apply(each.getKey(), call))
                            .subscribe();
                    call.assertKeepsLock(each.getKey(), caller::dispose);
                }));
    }

    @Test
    void parallel_work_of_a_cancelled_stream_keeps_the_lock() throws Exception {
        BlockingCall call = new BlockingCall();
        Flux<String> parallel =
                Flux.merge(call.onScheduler(), Mono.fromFuture(call.started()).thenReturn("first"));
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        assertThat(work.flux("parallel", parallel.doOnCancel(() -> cancelled.complete(true)))
                        .blockFirst(LockFixture.BOUND))
                .isEqualTo("first");
        LockFixture.get(cancelled);
        call.assertKeepsLock("parallel", () -> {});
    }

    @Test
    void timeout_inside_the_method_fails_the_call_but_keeps_the_lock() throws Exception {
        BlockingCall call = new BlockingCall();
        Mono<String> timed = work.mono("timeout", () -> call.onScheduler().timeout(Mono.fromFuture(call.started())));
        assertThatThrownBy(() -> LockFixture.get(timed.toFuture())).hasCauseInstanceOf(TimeoutException.class);
        call.assertKeepsLock("timeout", () -> {});
    }

    @Test
    void cancelled_transaction_rolls_back_after_its_work_has_ended() throws Exception {
        for (boolean callers : List.of(true, false)) {
            BlockingCall call = new BlockingCall();
            Mono<String> mono = callers
                    ? TransactionalOperator.create(transactions).transactional(work.mono("tx", call::inFuture))
                    : work.transactional("tx", call::inFuture);
            Disposable caller = mono.subscribe();
            call.assertKeepsLock("tx", () -> {
                caller.dispose();
                assertThat(transactions.log).isEmpty();
            });
            assertThat(transactions.log).containsExactly("rollback");
        }
    }

    @Test
    void lock_loss_rolls_back_a_reactive_transaction_that_starts_inside_the_method() throws Exception {
        CompletableFuture<LockLease> lease = new CompletableFuture<>();
        Mono<String> inTransaction = TransactionalOperator.create(transactions)
                .transactional(Mono.deferContextual(view -> {
                    lease.complete(view.get(LockLease.class));
                    return Mono.never();
                }));
        CompletableFuture<String> result = work.mono("tx", () -> inTransaction).toFuture();
        locks.lose(LockFixture.get(lease));
        assertThatThrownBy(() -> LockFixture.get(result)).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(transactions.log).containsExactly("rollback");
    }

    @Test
    void lost_lock_fails_or_cancels_the_returned_future() {
        assertThatThrownBy(() -> LockFixture.get(work.stage("lost", () -> {
                    locks.lose(currentLease());
                    return CompletableFuture.completedFuture("late");
                })))
                .hasCauseInstanceOf(LeaseLostException.class);
        List<LockLease> leases = new ArrayList<>();
        CompletableFuture<String> body = new CompletableFuture<>();
        CompletionStage<String> result = work.interruptibleStage("lost", () -> {
            leases.add(currentLease());
            return body;
        });
        locks.lose(leases.get(0));
        assertThatThrownBy(() -> LockFixture.get(result)).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(body).isCancelled();
    }

    @Test
    void an_async_method_locks_on_its_worker_thread() throws Exception {
        CompletableFuture<String> seen = new CompletableFuture<>();
        work.background(
                "background",
                () -> seen.completeAsync(() -> currentLease().token().lock(), Runnable::run));
        assertThat(LockFixture.get(seen)).isEqualTo("background");
    }

    @Test
    void each_mono_subscription_acquires_the_lock_before_calling_the_method() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        Sinks.One<String> body = Sinks.one();
        CompletableFuture<Void> called = new CompletableFuture<>();
        Mono<String> mono = work.mono("mono", () -> {
            calls.incrementAndGet();
            called.complete(null);
            return body.asMono();
        });
        assertThat(locks.isFree("mono")).isTrue();
        CompletableFuture<String> first = mono.toFuture();
        LockFixture.get(called);
        CompletableFuture<String> second = mono.toFuture();
        locks.awaitQueueSize("mono", 2);
        assertThat(calls).hasValue(1);
        assertThat(work.monoIfFree("mono").blockOptional(LockFixture.BOUND)).isEmpty();
        body.tryEmitValue("done").orThrow();
        assertThat(List.of(LockFixture.get(first), LockFixture.get(second))).containsOnly("done");
        assertThat(calls).hasValue(2);
        assertThat(locks.isFree("mono")).isTrue();
    }

    @Test
    void cancellation_ends_an_endless_stream_or_leaves_the_queue() throws Exception {
        assertCancellationEnds(Flux.interval(Duration.ofMillis(10)).map(String::valueOf));
    }

    @Test
    @Tag("long")
    void cancellation_ends_a_stream_that_emits_nothing() throws Exception {
        assertCancellationEnds(Flux.never());
    }

    private static void assertCancellationEnds(Flux<String> stream) throws Exception {
        Disposable holder = work.flux("flux", stream).subscribe();
        locks.awaitQueueSize("flux", 1);
        Disposable waiter = work.flux("flux", Flux.never()).subscribe();
        locks.awaitQueueSize("flux", 2);
        waiter.dispose();
        locks.awaitQueueSize("flux", 1);
        holder.dispose();
        locks.awaitQueueSize("flux", 0);
    }

    @Test
    void nested_reactive_methods_are_reentrant_and_an_error_releases_the_lock() {
        Mono<String> inner = Mono.delay(Duration.ofMillis(1)).then(work.monoIfFree("nested"));
        assertThat(work.mono("nested", () -> inner).block(LockFixture.BOUND)).isEqualTo("ran");
        assertThatThrownBy(() -> work.mono("nested", () -> {
                            throw new IllegalStateException("failed");
                        })
                        .block(LockFixture.BOUND))
                .hasMessage("failed");
        assertThat(locks.isFree("nested")).isTrue();
    }

    @Test
    void a_lost_lock_cancels_a_flux() throws Exception {
        CompletableFuture<LockLease> lease = new CompletableFuture<>();
        CompletableFuture<Void> result = work.flux("endless", Flux.deferContextual(view -> {
                    lease.complete(view.get(LockLease.class));
                    return Flux.never();
                }))
                .then()
                .toFuture();
        locks.lose(LockFixture.get(lease));
        assertThatThrownBy(() -> LockFixture.get(result)).hasCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    void lock_is_released_if_the_callers_transaction_is_cancelled_while_the_call_joins_it() throws Exception {
        Sinks.Empty<Void> cancel = Sinks.empty();
        @SuppressWarnings("serial")
        Set<TransactionSynchronization> cancelling = new LinkedHashSet<>() {
            @Override
            public boolean add(TransactionSynchronization late) {
                cancel.tryEmitEmpty().orThrow();
                return super.add(late);
            }
        };
        Mono<Object> call = TransactionContextManager.currentContext()
                .doOnNext(transaction -> transaction.setSynchronizations(cancelling))
                .then(work.mono("joining", Mono::never));
        LockLease blocker = locks.other.lock("joining").acquire();
        CompletableFuture<Object> result = TransactionalOperator.create(transactions)
                .transactional(call)
                .takeUntilOther(cancel.asMono())
                .toFuture();
        blocker.close();

        LockFixture.get(result);
        locks.awaitQueueSize("joining", 0);
    }

    @Test
    void a_reactive_transaction_keeps_the_lock_and_rolls_back_on_loss() {
        Mono<String> call = work.transactional("tx", () -> Mono.just("done"));
        assertThat(TransactionalOperator.create(transactions)
                        .transactional(call.then(call))
                        .block(LockFixture.BOUND))
                .isEqualTo("done");
        assertThat(transactions.log).containsExactly("commit");
        assertThat(locks.isFree("tx")).isTrue();

        assertThatThrownBy(() -> work.transactional("tx", () -> {
                            locks.lose(currentLease());
                            return Mono.just("late");
                        })
                        .block(LockFixture.BOUND))
                .isInstanceOf(LeaseLostException.class);
        assertThat(transactions.log).containsExactly("rollback");
    }
}
