package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Reentrancy, skipped results, test doubles and tracing. */
class LockedCallsTest {
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
    }

    @AfterAll
    static void stop() {
        locks.close();
    }

    static class Orders {
        @Locked(value = "orders", waitAtMost = "0s")
        public <T> T call(Supplier<T> work) {
            return work.get();
        }

        @Locked(value = "orders", waitAtMost = "0s")
        public Mono<String> reactive() {
            return Mono.just("done");
        }

        @Locked(value = "orders", ifHeld = Locked.IfHeld.SKIP)
        public Optional<String> optional() {
            return Optional.of("done");
        }

        @Locked(value = "orders", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
        public OptionalLong optionalLong() {
            return OptionalLong.of(1);
        }

        @Locked(value = "orders", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
        public CompletableFuture<Optional<String>> stage() {
            return CompletableFuture.completedFuture(Optional.of("done"));
        }
    }

    private static boolean lockAndUnlock(Lock view) {
        boolean locked = view.tryLock();
        if (locked) {
            view.unlock();
        }
        return locked;
    }

    @Test
    void locked_method_and_as_lock_view_are_mutually_reentrant() {
        try (var context = locks.context(Map.of(), Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            Lock view = context.getBean(LockClient.class).lock("orders").asLock();
            assertThat(orders.<Boolean>call(() -> lockAndUnlock(view) && !locks.isFree("orders")))
                    .isTrue();
            assertThat(orders.<Boolean>call(() -> CompletableFuture.supplyAsync(
                                    () -> lockAndUnlock(view), task -> new Thread(task).start())
                            .join()))
                    .as("another thread")
                    .isFalse();
            view.lock();
            try {
                assertThat(orders.call(() -> "done")).isEqualTo("done");
                assertThat(orders.reactive().block()).isEqualTo("done");
                assertThat(locks.isFree("orders")).isFalse();
            } finally {
                view.unlock();
            }
            assertThat(locks.isFree("orders")).isTrue();

            new TransactionTemplate(new CallbackTransactions(() -> {})).executeWithoutResult(transaction -> {
                orders.call(() -> "done");
                assertThat(lockAndUnlock(view))
                        .as("while the transaction holds the lock")
                        .isTrue();
                assertThat(locks.isFree("orders")).isFalse();
            });
            assertThat(locks.isFree("orders")).isTrue();
        }
    }

    @Test
    void a_skipped_method_returns_an_empty_optional() throws Exception {
        LockLease held = locks.other.lock("orders").acquire();
        try (var context = locks.context(Map.of(), Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            assertThat(orders.optional()).isEmpty();
            assertThat(orders.optionalLong()).isEmpty();
            assertThat(LockFixture.get(orders.stage())).isEmpty();
        } finally {
            held.release();
        }
    }

    @DirtiesContext
    @ContextConfiguration(classes = {LatchkeyAutoConfiguration.class, Orders.class})
    static class WithFake {
        @TestBean
        Orders orders;

        static Orders orders() {
            return new Orders() {
                @Override
                public Optional<String> optional() {
                    return Optional.of("fake");
                }
            };
        }
    }

    @Test
    void a_hand_written_test_double_replaces_the_bean() throws Exception {
        TestContextManager manager = new TestContextManager(WithFake.class);
        WithFake test = new WithFake();
        try {
            manager.prepareTestInstance(test);
            assertThat(test.orders.optional()).contains("fake");
        } finally {
            manager.afterTestClass();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waits_and_holds_are_observed_under_the_callers_observation(boolean ownClient) throws Exception {
        BlockingQueue<Observation.Context> stopped = new LinkedBlockingQueue<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStop(Observation.Context context) {
                stopped.add(context);
            }
        });
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("latchkey.servers", locks.server.connectString())));
        context.registerBean(ObservationRegistry.class, () -> registry);
        if (ownClient) {
            context.registerBean(LockClient.class, () -> LockClient.connect(locks.server.connectString()));
        }
        context.register(Orders.class, LatchkeyAutoConfiguration.class);
        try (context) {
            context.refresh();
            Orders orders = context.getBean(Orders.class);
            Observation request = Observation.start("request", registry);
            request.scoped(orders::optional);
            orders.reactive()
                    .contextWrite(reactor -> reactor.put("micrometer.observation", request))
                    .block();
            for (String phase : List.of("wait", "hold", "wait", "hold")) {
                Observation.Context next = Objects.requireNonNull(stopped.poll(2, TimeUnit.MINUTES));
                assertThat(next.getName()).isEqualTo("latchkey.client.lock." + phase);
                assertThat(next.getParentObservation()).isSameAs(request);
            }
        }
    }
}
