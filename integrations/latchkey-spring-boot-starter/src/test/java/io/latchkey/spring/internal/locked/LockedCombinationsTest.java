package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.AopContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.MapPropertySource;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/**
 * Generates every combination of proxy mode, injection style, other advice and scheduler. In each, the application
 * starts, and a second client sees that the lock is held however the method is reached.
 */
@Tag("e2e")
class LockedCombinationsTest {
    private static LockFixture locks;

    @BeforeAll
    static void start() {
        locks = new LockFixture();
    }

    @AfterAll
    static void stop() {
        locks.close();
    }

    enum Proxies {
        CLASSES,
        INTERFACES,
        ASPECTJ
    }

    enum Injection {
        AOP_CONTEXT(ThroughAopContext.class),
        SELF(SelfInjected.class),
        LAZY_SELF(LazilyInjected.class),
        CYCLE(InCycle.class, Partner.class),
        CYCLE_FROM_PARTNER(Partner.class, InCycle.class);

        @SuppressWarnings("ImmutableEnumChecker")
        final Class<?>[] beans;

        Injection(Class<?>... beans) {
            this.beans = beans;
        }
    }

    enum OtherAdvice {
        NONE(),
        TRANSACTION(Transactions.class),
        SECURITY_AND_RETRY(Security.class, Retry.class),
        ASYNC(Asynchronous.class),
        ALL(Transactions.class, Caching.class, Security.class, Retry.class, Asynchronous.class);

        @SuppressWarnings("ImmutableEnumChecker")
        final Class<?>[] configurations;

        OtherAdvice(Class<?>... configurations) {
            this.configurations = configurations;
        }
    }

    enum Scheduler {
        DEFAULT,
        POOL,
        THREAD_PER_TASK
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}

    @Configuration(proxyBeanMethods = false)
    @EnableAspectJAutoProxy
    static class AspectJ {}

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class Transactions {
        @Bean
        CallbackTransactions transactionManager() {
            return new CallbackTransactions(() -> {});
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    static class Caching {
        @Bean
        ConcurrentMapCacheManager cacheManager() {
            return new ConcurrentMapCacheManager();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Security {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor preAuthorize() {
            return AuthorizationManagerBeforeMethodInterceptor.preAuthorize();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableRetry
    static class Retry {}

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class Asynchronous {}

    record Ping() {}

    interface Job {
        void direct();

        void injected();

        void callInjected();

        void scheduled();

        void on(Ping ping);
    }

    /** Collects whether each method found its own lock held. */
    record Probe(String prefix, BlockingQueue<String> results) {
        void check(String method) {
            results.add(method + (locks.isFree(prefix + "/" + method) ? " unlocked" : " locked"));
        }
    }

    abstract static class Work implements Job {
        @Autowired
        Probe probe;

        @Override
        @Async
        @PreAuthorize("permitAll()")
        @Retryable
        @Cacheable(cacheNames = "results", key = "#root.methodName")
        @Transactional
        @Locked("${prefix}/direct")
        public void direct() {
            probe.check("direct");
        }

        @Override
        @Async
        @PreAuthorize("permitAll()")
        @Retryable
        @Cacheable(cacheNames = "results", key = "#root.methodName")
        @Transactional
        @Locked("${prefix}/injected")
        public void injected() {
            probe.check("injected");
        }

        @Override
        @Async
        @PreAuthorize("permitAll()")
        @Retryable
        @Cacheable(cacheNames = "results", key = "#root.methodName")
        @Transactional
        @Scheduled(initialDelay = 1)
        @Locked("${prefix}/scheduled")
        public void scheduled() {
            probe.check("scheduled");
        }

        @Override
        @Async
        @PreAuthorize("permitAll()")
        @Retryable
        @Cacheable(cacheNames = "results", key = "#root.methodName")
        @Transactional
        @EventListener
        @Locked("${prefix}/on")
        public void on(Ping ping) {
            probe.check("on");
        }
    }

    static class ThroughAopContext extends Work {
        @Override
        public void callInjected() {
            ((Job) AopContext.currentProxy()).injected();
        }
    }

    static class SelfInjected extends Work {
        @Autowired
        Job self;

        @Override
        public void callInjected() {
            self.injected();
        }
    }

    static class LazilyInjected extends Work {
        private final Job self;

        LazilyInjected(@Lazy Job self) {
            this.self = self;
        }

        @Override
        public void callInjected() {
            self.injected();
        }
    }

    static class InCycle extends Work {
        @Autowired
        Partner partner;

        @Override
        public void callInjected() {
            partner.job.injected();
        }
    }

    static class Partner {
        @Autowired
        Job job;
    }

    @TestFactory
    List<DynamicTest> method_runs_under_its_lock_with_every_pair_of_settings() {
        return combinations(5);
    }

    @Tag("long")
    @TestFactory
    List<DynamicTest> method_runs_under_its_lock_in_every_proxy_and_advice_combination() {
        return combinations(1);
    }

    /** Selects one in {@code stride} combinations, along diagonals, so that a stride of five covers every pair. */
    private static List<DynamicTest> combinations(int stride) {
        LockClient client = locks.server.lockClient("shared");
        List<DynamicTest> tests = new ArrayList<>();
        for (Proxies proxies : Proxies.values()) {
            for (Injection injection : Injection.values()) {
                for (OtherAdvice advice : OtherAdvice.values()) {
                    for (Scheduler scheduler : Scheduler.values()) {
                        int diagonal = proxies.ordinal() + injection.ordinal() + advice.ordinal() + scheduler.ordinal();
                        if (diagonal % stride != 0) {
                            continue;
                        }
                        String name = proxies + "-" + injection + "-" + advice + "-" + scheduler;
                        tests.add(DynamicTest.dynamicTest(
                                name, () -> check(name, client, proxies, injection, advice, scheduler)));
                    }
                }
            }
        }
        return tests;
    }

    private static void check(
            String name,
            LockClient client,
            Proxies proxies,
            Injection injection,
            OtherAdvice advice,
            Scheduler scheduler)
            throws InterruptedException {
        Probe probe = new Probe(name, new LinkedBlockingQueue<>());
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of("prefix", name, "spring.aop.proxy-target-class", proxies != Proxies.INTERFACES)));
        context.getBeanFactory().registerSingleton("probe", probe);
        context.getBeanFactory().registerSingleton("client", client);
        context.register(injection.beans);
        Arrays.stream(advice.configurations).forEach(context::register);
        context.register(Scheduling.class, LatchkeyAutoConfiguration.class);
        if (proxies == Proxies.ASPECTJ) {
            context.register(AspectJ.class);
        }
        if (injection == Injection.AOP_CONTEXT) {
            context.addBeanFactoryPostProcessor(
                    beans -> AopConfigUtils.forceAutoProxyCreatorToExposeProxy((BeanDefinitionRegistry) beans));
        }
        if (scheduler != Scheduler.DEFAULT) {
            context.registerBean(
                    "taskScheduler",
                    TaskScheduler.class,
                    scheduler == Scheduler.POOL ? ThreadPoolTaskScheduler::new : LockedCombinationsTest::threadPerTask);
        }
        try (context) {
            context.refresh();
            Job job = context.getBean(Job.class);
            job.direct();
            job.callInjected();
            context.publishEvent(new Ping());
            List<String> results = new ArrayList<>();
            while (results.size() < 4) {
                results.add(Objects.requireNonNull(probe.results().poll(2, TimeUnit.MINUTES), name + ": " + results));
            }
            assertThat(results)
                    .as(name)
                    .containsExactlyInAnyOrder("direct locked", "injected locked", "scheduled locked", "on locked");
        }
    }

    private static TaskScheduler threadPerTask() {
        SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setVirtualThreads(true);
        return scheduler;
    }
}
