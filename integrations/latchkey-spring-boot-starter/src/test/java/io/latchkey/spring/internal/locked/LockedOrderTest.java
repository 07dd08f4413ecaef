package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.metrics.LockObservations;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The position of the lock among other advice. */
@Tag("e2e")
class LockedOrderTest {
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
    }

    @AfterAll
    static void stop() {
        locks.close();
    }

    static class Index {
        @Autowired
        CurrentLock current;

        @PreAuthorize("denyAll()")
        @Locked(value = "index", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
        public void forbidden() {}

        @Retryable(retryFor = LockHeldException.class, maxAttempts = 10_000, backoff = @Backoff(delay = 10))
        @Locked(value = "index", waitAtMost = "0s")
        public void retried() {}

        @Cacheable("results")
        @Transactional
        @Locked(value = "index", waitAtMost = "0s")
        public String cached() {
            return "result";
        }

        @Async
        @Locked("index")
        public void background(CompletableFuture<String> lock) {
            lock.complete(current.token().lock());
        }
    }

    private static final List<Boolean> LOCKED_AT_BEGIN = new CopyOnWriteArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class Transactions {}

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement(order = 0)
    static class OutermostTransactions {}

    @Configuration(proxyBeanMethods = false)
    @EnableAsync(order = Ordered.HIGHEST_PRECEDENCE, proxyTargetClass = true)
    static class AsyncFirst {}

    private static AnnotationConfigApplicationContext context(
            Map<String, Object> properties, Class<?>... configurations) {
        LOCKED_AT_BEGIN.clear();
        return locks.context(properties, context -> {
            context.register(configurations);
            context.register(Index.class);
            context.registerBean(
                    CallbackTransactions.class,
                    () -> new CallbackTransactions(() -> LOCKED_AT_BEGIN.add(!locks.isFree("index"))));
        });
    }

    @Test
    void security_and_retry_apply_outside_the_lock() throws Exception {
        try (var context =
                context(Map.of(), LockedCombinationsTest.Security.class, LockedCombinationsTest.Retry.class)) {
            Index index = context.getBean(Index.class);
            LockLease held = locks.other.lock("index").acquire();
            assertThatThrownBy(index::forbidden).isInstanceOf(AccessDeniedException.class);
            AtomicInteger attempts = new AtomicInteger();
            context.getBean(LockClient.class).setTracer(subject -> {
                if (attempts.incrementAndGet() == 3) {
                    held.release();
                }
                return new LockObservations(ObservationRegistry.NOOP).onWait(subject);
            });
            index.retried();
            assertThat(attempts).hasValue(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void caching_applies_outside_the_lock_and_the_transaction_inside(boolean cachingFirst) throws Exception {
        Class<?> caching = LockedCombinationsTest.Caching.class;
        try (var context = cachingFirst
                ? context(Map.of(), caching, Transactions.class)
                : context(Map.of(), Transactions.class, caching)) {
            Index index = context.getBean(Index.class);
            index.cached();
            LockLease held = locks.other.lock("index").acquire();
            try {
                assertThat(index.cached()).isEqualTo("result");
            } finally {
                held.release();
            }
            assertThat(LOCKED_AT_BEGIN).containsExactly(true);
        }
    }

    @Test
    void a_transaction_with_an_explicit_order_still_starts_inside_the_lock() {
        try (var context = context(Map.of(), OutermostTransactions.class)) {
            context.getBean(Index.class).cached();
            assertThat(LOCKED_AT_BEGIN).containsExactly(true);
        }
    }

    @Test
    void explicit_locked_order_property_is_used_as_configured() throws Exception {
        try (var context = context(
                Map.of("latchkey.locked.order", 1),
                OutermostTransactions.class,
                LockedCombinationsTest.Security.class)) {
            Index index = context.getBean(Index.class);
            index.cached();
            assertThat(LOCKED_AT_BEGIN).containsExactly(false);
            LockLease held = locks.other.lock("index").acquire();
            try {
                index.forbidden(); // Skipped before the authorization.
            } finally {
                held.release();
            }
        }
    }

    @Test
    void the_lock_is_acquired_on_the_worker_thread_if_async_is_applied_first() throws Exception {
        var context = new AnnotationConfigApplicationContext();
        context.getBeanFactory().registerSingleton("client", locks.server.lockClient("async"));
        context.register(AsyncFirst.class, Index.class, LatchkeyAutoConfiguration.class);
        try (context) {
            context.refresh();
            LockLease held = locks.other.lock("index").acquire();
            CompletableFuture<String> lock = new CompletableFuture<>();
            context.getBean(Index.class).background(lock);
            held.release();
            assertThat(LockFixture.get(lock)).isEqualTo("index");
            locks.awaitQueueSize("index", 0);
        }
    }

    @Test
    void invocation_deferred_by_inner_advice_fails_after_the_lock_is_released() {
        AtomicReference<MethodInvocation> postponed = new AtomicReference<>();
        MethodInterceptor postponing = call -> {
            postponed.set(call);
            return null;
        };
        try (var context = locks.context(Map.of(), setup -> {
            setup.register(Index.class);
            setup.registerBean(
                    "postponing",
                    Advisor.class,
                    () -> new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, Locked.class), postponing),
                    definition -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
        })) {
            context.getBean(Index.class).cached();
            assertThatThrownBy(postponed.get()::proceed).isInstanceOf(LeaseLostException.class);
        }
    }

    interface Repository {
        @Locked("repository")
        boolean isLocked();
    }

    @Test
    void a_bean_that_is_already_an_interface_proxy_is_locked() {
        MethodInterceptor implementation =
                call -> call.getMethod().getName().equals("isLocked") ? !locks.isFree("repository") : call.proceed();
        ProxyFactory factory = new ProxyFactory(new Object());
        factory.addInterface(Repository.class);
        factory.addAdvice(implementation);
        try (var context = locks.context(
                Map.of(), setup -> setup.registerBean(Repository.class, () -> (Repository) factory.getProxy()))) {
            assertThat(context.getBean(Repository.class).isLocked()).isTrue();
        }
    }
}
