package io.latchkey.spring.autoconfigure;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockTracer;
import io.latchkey.client.metrics.LockObservations;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.Elections;
import io.latchkey.spring.LatchkeyProperties;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.connection.LazyClient;
import io.latchkey.spring.internal.connection.LockClientSource;
import io.latchkey.spring.internal.connection.LockClients;
import io.latchkey.spring.internal.connection.LockTracing;
import io.latchkey.spring.internal.election.AsyncJobTracker;
import io.latchkey.spring.internal.election.ElectedListenerFactory;
import io.latchkey.spring.internal.election.ElectionLifecycle;
import io.latchkey.spring.internal.election.ElectionTerms;
import io.latchkey.spring.internal.election.RunningJobs;
import io.latchkey.spring.internal.election.ScheduledJobTracker;
import io.latchkey.spring.internal.locked.AutoProxyRegistrar;
import io.latchkey.spring.internal.locked.EarlyProxies;
import io.latchkey.spring.internal.locked.HeldLocks;
import io.latchkey.spring.internal.locked.LockWaits;
import io.latchkey.spring.internal.locked.LockedAdvisor;
import io.latchkey.spring.internal.locked.LockedInterceptor;
import io.latchkey.spring.internal.locked.LockedMethods;
import io.latchkey.spring.internal.locked.LockedPointcut;
import io.latchkey.spring.internal.locked.LockedPostProcessor;
import io.latchkey.spring.internal.locked.LockedValidator;
import io.latchkey.spring.internal.locked.RunningCalls;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Defines the beans for {@link Locked} methods and leader elections. Imported by {@link LatchkeyAutoConfiguration}. */
@Configuration(proxyBeanMethods = false)
@Import(AutoProxyRegistrar.class)
class LockBeansConfiguration {

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockClients latchkeyLockClients(
            ObjectProvider<LazyClient<LockClient>> ours, ObjectProvider<LockClient> theirs) {
        return new LockClients(ours, theirs);
    }

    @Bean
    ElectionTerms latchkeyElectionTerms(LatchkeyProperties properties) {
        return new ElectionTerms(properties.elections());
    }

    @Bean
    Elections latchkeyElections(ElectionTerms terms) {
        return new Elections(terms::current);
    }

    @Bean
    ElectionLifecycle latchkeyCandidate(
            ElectionTerms elections,
            LockClients clients,
            RunningJobs jobs,
            ApplicationContext context,
            ElectionLifecycle.Handover handover,
            Environment environment) {
        return new ElectionLifecycle(elections, clients, jobs, context, handover, stopTimeout(environment));
    }

    private static Duration stopTimeout(Environment environment) {
        return Binder.get(environment)
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElseGet(() -> Duration.ofSeconds(30));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static RunningCalls latchkeyRunningCalls(Environment environment) {
        return new RunningCalls(stopTimeout(environment));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static RunningJobs latchkeyRunningJobs() {
        return new RunningJobs();
    }

    @Bean
    ScheduledJobTracker latchkeyScheduledJobTracker(ElectionTerms elections, RunningJobs jobs) {
        return new ScheduledJobTracker(elections, jobs);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static AsyncJobTracker latchkeyAsyncJobTracker(RunningJobs jobs, Environment environment) {
        return new AsyncJobTracker(
                jobs,
                Binder.get(environment)
                        .bind("latchkey.elections", String[].class)
                        .isBound());
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ElectedListenerFactory latchkeyElectedListenerFactory() {
        return new ElectedListenerFactory();
    }

    @Bean
    ElectionLifecycle.Handover latchkeyLeadershipHandover() {
        return new ElectionLifecycle.Handover();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static HeldLocks latchkeyHeldLocks() {
        return new HeldLocks();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static CurrentLock latchkeyCurrentLock(HeldLocks held) {
        return new CurrentLock(held::innermost);
    }

    // The following beans bind their properties directly: a post-processor must not depend on LatchkeyProperties.

    private static Duration requestTimeout(Environment environment) {
        return Binder.get(environment)
                .bind("latchkey.request-timeout", Duration.class)
                .orElseGet(() -> Duration.ofSeconds(10));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockClientSource latchkeyLockClientSource(LockClients clients, Environment environment) {
        return new LockClientSource(clients, requestTimeout(environment));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockWaits latchkeyLockWaits(RunningCalls running) {
        return new LockWaits(running);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedMethods latchkeyLockedMethods(ConfigurableListableBeanFactory beans) {
        return new LockedMethods(beans);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedPointcut latchkeyLockedPointcut(ConfigurableListableBeanFactory beans, LockedMethods methods) {
        return new LockedPointcut(beans, methods);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedValidator latchkeyLockedValidator(
            ConfigurableListableBeanFactory beans, LockedMethods methods, Environment environment) {
        return new LockedValidator(beans, methods, environment);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedInterceptor latchkeyLockedInterceptor(
            LockClientSource clients,
            LockWaits waits,
            HeldLocks current,
            RunningCalls running,
            LockedMethods methods,
            LockedValidator validator,
            Environment environment) {
        return new LockedInterceptor(clients, waits, current, running, methods, validator, requestTimeout(environment));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedAdvisor latchkeyLockedAdvisor(
            LockedPointcut pointcut, LockedInterceptor interceptor, Environment environment) {
        BindResult<Integer> order = Binder.get(environment).bind(LockedAdvisor.ORDER_PROPERTY, Integer.class);
        return LockedAdvisor.acquiring(pointcut, interceptor, order.isBound() ? order.get() : null);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedAdvisor latchkeyLockedBodyAdvisor(LockedPointcut pointcut, LockedInterceptor interceptor) {
        return LockedAdvisor.aroundBody(pointcut, interceptor);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static EarlyProxies latchkeyEarlyProxies() {
        return new EarlyProxies();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedPostProcessor latchkeyLockedPostProcessor(
            ConfigurableListableBeanFactory beans,
            LockedPointcut pointcut,
            LockedValidator validator,
            LockedInterceptor interceptor,
            EarlyProxies earlyProxies) {
        return new LockedPostProcessor(beans, pointcut, validator, interceptor, earlyProxies);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockTracing latchkeyLockTracing(ObjectProvider<LockTracer> tracer) {
        return new LockTracing(tracer);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ObservationRegistry.class)
    static class Observations {
        /** Looks up the registry on first use, so that the lock client does not depend on its handlers. */
        @Bean
        @ConditionalOnMissingBean
        static LockTracer latchkeyLockTracer(ObjectProvider<ObservationRegistry> registry) {
            SingletonSupplier<LockTracer> tracer = SingletonSupplier.of(
                    () -> new LockObservations(registry.getIfUnique(() -> ObservationRegistry.NOOP)));
            return subject -> tracer.obtain().onWait(subject);
        }
    }
}
