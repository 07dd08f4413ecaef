package io.latchkey.spring.internal.locked;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Shows the early proxy of a bean in a circular reference to the other post-processors. Spring passes them the bean
 * itself, so {@code @Scheduled} methods and message listeners would be called without their lock.
 *
 * <p>{@link LockedPostProcessor} substitutes the proxy. This post-processor runs last and restores the bean, because
 * Spring rejects any other result once an early reference exists. It is last because it has no order, and because
 * Spring runs all {@link MergedBeanDefinitionPostProcessor}s, including that of {@code @Scheduled}, after the others.
 */
public final class EarlyProxies implements MergedBeanDefinitionPostProcessor {
    private final Map<String, Object> proxies = new ConcurrentHashMap<>();

    void add(String beanName, Object proxy) {
        proxies.put(beanName, proxy);
    }

    /** Returns the early proxy of the bean, or null if it has none. */
    @Nullable
    @SuppressWarnings("ReferenceEquality")
    Object proxyOf(String beanName, Object bean) {
        Object proxy = proxies.get(beanName);
        return proxy != null && AopProxyUtils.getSingletonTarget(proxy) == bean ? proxy : null;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        return proxies.remove(beanName) == bean ? Objects.requireNonNull(AopProxyUtils.getSingletonTarget(bean)) : bean;
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String beanName) {
        // The interface is implemented only for its position.
    }
}
