package io.latchkey.spring;

import io.latchkey.client.LockClient;
import java.io.Serial;
import java.util.function.Supplier;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Defines the beans for {@link Locked} methods and leader elections. Imported by {@link LatchkeyAutoConfiguration}. */
@Configuration(proxyBeanMethods = false)
class LockBeansConfiguration {

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockClients latchkeyLockClients(
            ObjectProvider<LazyClient<LockClient>> ours, ObjectProvider<LockClient> theirs) {
        return new LockClients(ours, theirs);
    }

    @Bean
    Candidate latchkeyCandidate(LatchkeyProperties properties, LockClients clients, ApplicationEventPublisher events) {
        return new Candidate(properties.elections(), clients, events);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static CurrentLock latchkeyCurrentLock() {
        return new CurrentLock();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LockedPostProcessor latchkeyLockedPostProcessor(
            LockClients clients, CurrentLock current, Environment environment) {
        return new LockedPostProcessor(
                clients::client,
                current,
                environment.getProperty("spring.aop.proxy-target-class", Boolean.class, true));
    }

    /**
     * Puts {@link LockedInterceptor} around beans that have methods with {@link Locked}. It goes outside of
     * transactions, so that these end while the lock is held. It goes inside of {@code @Async}, so that the thread that
     * works also holds the lock.
     */
    private static final class LockedPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
        @Serial
        private static final long serialVersionUID = 1L;

        LockedPostProcessor(Supplier<LockClient> client, CurrentLock current, boolean proxyTargetClass) {
            this.advisor = new DefaultPointcutAdvisor(
                    new AnnotationMatchingPointcut(null, Locked.class, true), new LockedInterceptor(client, current));
            setProxyTargetClass(proxyTargetClass);
            setBeforeExistingAdvisors(true);
            setOrder(LOWEST_PRECEDENCE - 1); // the processor of @Async has the lowest precedence
        }
    }
}
