package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.locked.LockedValidator.Proxying;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * Runs directly after Spring's auto-proxy creator. Orders the advice of each bean that has {@link Locked} methods, and
 * validates that every such method has a proxy that locks.
 */
public final class LockedPostProcessor
        implements SmartInstantiationAwareBeanPostProcessor, SmartInitializingSingleton, Ordered {
    /** The prefix of the beans that support {@code @TestBean} and {@code @MockitoBean}. */
    private static final String BEAN_OVERRIDE_SUPPORT = "org.springframework.test.context.bean.override.";

    private final ConfigurableListableBeanFactory beans;
    private final LockedPointcut pointcut;
    private final LockedValidator validator;
    private final LockedInterceptor interceptor;
    private final EarlyProxies earlyProxies;
    private final Set<String> processed = ConcurrentHashMap.newKeySet();

    public LockedPostProcessor(
            ConfigurableListableBeanFactory beans,
            LockedPointcut pointcut,
            LockedValidator validator,
            LockedInterceptor interceptor,
            EarlyProxies earlyProxies) {
        this.beans = beans;
        this.pointcut = pointcut;
        this.validator = validator;
        this.interceptor = interceptor;
        this.earlyProxies = earlyProxies;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public Object getEarlyBeanReference(Object bean, String beanName) {
        if (process(bean, beanName) && AopProxyUtils.getSingletonTarget(bean) != null) {
            earlyProxies.add(beanName, bean);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        interceptor.onBeanCreated(bean);
        Object earlyProxy = earlyProxies.proxyOf(beanName, bean);
        if (earlyProxy != null) {
            return earlyProxy;
        }
        process(bean, beanName);
        return bean;
    }

    /** Returns whether the bean is a proxy that locks. */
    private boolean process(Object bean, String beanName) {
        Class<?> type = annotatedClass(bean);
        if (bean instanceof AopInfrastructureBean || !pointcut.hasLockedMethods(type)) {
            return false;
        }
        processed.add(beanName);
        AdviceOrder.arrange(bean);
        Proxying proxying = proxying(bean);
        validator.validate(
                beanName,
                type,
                proxying == Proxying.NONE && pointcut.isUnproxyable(type) ? Proxying.SUBCLASS : proxying);
        return proxying != Proxying.NONE;
    }

    /** Validates the beans that were not processed: lazy and scoped beans by type, and singletons that were missed. */
    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanNamesIterator().forEachRemaining(name -> {
            Object singleton = beans.getSingleton(name);
            if (singleton != null) {
                interceptor.onBeanCreated(singleton);
            }
            if (processed.contains(name) || singleton instanceof AopInfrastructureBean) {
                return;
            }
            if (singleton != null && !(singleton instanceof FactoryBean<?>)) {
                Class<?> type = annotatedClass(singleton);
                if (pointcut.hasLockedMethods(type)
                        && proxying(singleton) == Proxying.NONE
                        && !isOverridden(name)
                        && !isMock(singleton)) {
                    validator.validate(name, type, Proxying.NONE);
                }
            } else if (beans.containsBeanDefinition(name)
                    && !beans.getBeanDefinition(name).isAbstract()) {
                Class<?> type = beans.getType(name, false);
                if (type != null && !type.isInterface() && pointcut.hasLockedMethods(type)) {
                    validator.validate(
                            name, type, pointcut.needsSubclass(type) ? Proxying.SUBCLASS : Proxying.INTERFACES);
                }
            }
        });
    }

    /** Spring's test framework replaces a defined bean with an instance that gets no advice, as the test intends. */
    private boolean isOverridden(String name) {
        return beans.containsBeanDefinition(name)
                && Arrays.stream(beans.getSingletonNames()).anyMatch(each -> each.startsWith(BEAN_OVERRIDE_SUPPORT));
    }

    /** A mock has no work to protect, however it was registered. */
    private static boolean isMock(Object bean) {
        try {
            ClassLoader loader = bean.getClass().getClassLoader();
            Object details = ClassUtils.forName("org.mockito.Mockito", loader)
                    .getMethod("mockingDetails", Object.class)
                    .invoke(null, bean);
            return Boolean.TRUE.equals(ClassUtils.forName("org.mockito.MockingDetails", loader)
                    .getMethod("isMock")
                    .invoke(details));
        } catch (ReflectiveOperationException mockitoAbsent) {
            return false;
        }
    }

    /** Returns the target class, or the innermost proxy class if only its interfaces are annotated, as with a repository. */
    private Class<?> annotatedClass(Object bean) {
        Class<?> target = AopProxyUtils.ultimateTargetClass(bean);
        if (!pointcut.hasLockedMethods(target)) {
            for (Object each = bean; each != null; each = AopProxyUtils.getSingletonTarget(each)) {
                if (Proxy.isProxyClass(each.getClass())) {
                    target = each.getClass();
                }
            }
        }
        return target;
    }

    private static Proxying proxying(Object bean) {
        for (Object each = bean; each instanceof Advised advised; each = AopProxyUtils.getSingletonTarget(each)) {
            if (Arrays.stream(advised.getAdvisors()).anyMatch(LockedAdvisor::acquiresLock)) {
                return Proxy.isProxyClass(each.getClass()) ? Proxying.INTERFACES : Proxying.SUBCLASS;
            }
        }
        return Proxying.NONE;
    }
}
