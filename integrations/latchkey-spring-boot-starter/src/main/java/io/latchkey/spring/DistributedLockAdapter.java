package io.latchkey.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Makes a lock implement Spring Integration 7's {@code DistributedLock}. It is a proxy, because the same jar also runs on
 * version 6, which lacks that interface.
 */
record DistributedLockAdapter(Lock lock) implements InvocationHandler {
    private static final String TYPE_NAME = "org.springframework.integration.support.locks.DistributedLock";
    private static final ClassLoader LOADER = LockRegistry.class.getClassLoader();
    private static final @Nullable Class<?> TYPE =
            ClassUtils.isPresent(TYPE_NAME, LOADER) ? ClassUtils.resolveClassName(TYPE_NAME, LOADER) : null;

    static Lock adapt(Lock lock) {
        return TYPE == null
                ? lock
                : (Lock) Proxy.newProxyInstance(LOADER, new Class<?>[] {TYPE}, new DistributedLockAdapter(lock));
    }

    /** Ignores the TTL, because session expiry releases the lock of a crashed holder. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (ReflectionUtils.isEqualsMethod(method)) {
            return proxy == arguments[0];
        } else if (method.getDeclaringClass().isInstance(lock)) {
            return AopUtils.invokeJoinpointUsingReflection(lock, method, arguments);
        } else if (method.getName().equals("lock")) {
            lock.lock();
            return null;
        } else if (method.getName().equals("tryLock")) {
            return lock.tryLock(TimeUnit.NANOSECONDS.convert((Duration) arguments[0]), TimeUnit.NANOSECONDS);
        }
        return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
}
