package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Checks {@link Locked} methods: fails if one would run without its lock, and logs all other mistakes. Thread-safe. */
public final class LockedValidator {
    public static final String PROPERTY = "latchkey.locked.validation";

    private static final Logger LOG = LoggerFactory.getLogger(LockedValidator.class);
    private static final List<String> LIFECYCLE_ANNOTATIONS = List.of(
            "jakarta.annotation.PostConstruct",
            "jakarta.annotation.PreDestroy",
            "javax.annotation.PostConstruct",
            "javax.annotation.PreDestroy");

    /** The values of {@link #PROPERTY}. */
    public enum Mode {
        FAIL,
        WARN
    }

    /** How calls reach a bean. */
    enum Proxying {
        SUBCLASS,
        INTERFACES,
        /** The bean exists and has no proxy that locks. */
        NONE
    }

    private final ConfigurableListableBeanFactory beans;
    private final LockedMethods methods;
    private final Mode mode;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    /** Cached, because each instance of a prototype or scoped bean is validated. */
    private final Map<Class<?>, Set<String>> selfInvocations = new ConcurrentHashMap<>();

    public LockedValidator(ConfigurableListableBeanFactory beans, LockedMethods methods, Environment environment) {
        this.beans = beans;
        this.methods = methods;
        this.mode = Binder.get(environment).bind(PROPERTY, Mode.class).orElseGet(() -> Mode.FAIL);
    }

    /** @throws IllegalStateException if a method would run without its lock, unless the mode is {@code WARN} */
    void validate(String beanName, Class<?> beanClass, Proxying proxying) {
        Class<?> type = ClassUtils.getUserClass(beanClass);
        List<String> unprotected = new ArrayList<>();
        for (Method method : methods.in(type)) {
            LockedMethod locked = methods.get(method, type);
            locked.problems().forEach(problem -> warnOnce("@Locked on " + locked + ": " + problem));
            String reason = whyNotIntercepted(beanName, method, type, proxying);
            if (reason == null && locked.kind() == ResultKind.UNSUPPORTED) {
                reason = locked.unsupportedResult();
            }
            if (reason != null) {
                unprotected.add(locked.unprotected(reason));
            }
        }
        if (!unprotected.isEmpty()) {
            reject(String.join("\n", unprotected));
        }
        if (!NativeDetector.inNativeImage()) { // Its build has checked them.
            validateCalls(beanName, type, proxying);
        }
    }

    /** @throws IllegalStateException if the bean calls a method without its lock, unless the mode is {@code WARN} */
    void validateCalls(String beanName, Class<?> beanClass, Proxying proxying) {
        Set<String> calls = selfInvocations.computeIfAbsent(
                ClassUtils.getUserClass(beanClass),
                type -> SelfInvocations.find(
                        type,
                        methods,
                        name -> proxying != Proxying.SUBCLASS
                                || callbackNames(beanName, type).contains(name)));
        if (!calls.isEmpty()) {
            reject(String.join("\n", calls));
        }
    }

    /** Rejects a deferred result that the declared return type did not reveal. */
    void rejectResult(LockedMethod method, Object result) {
        reject(method.unprotected(
                LockedMethod.unsupportedResult(result.getClass().getName())));
    }

    private void reject(String message) {
        if (mode == Mode.FAIL) {
            throw new IllegalStateException(message + ". To log this instead, set " + PROPERTY + "=warn");
        }
        warnOnce(message);
    }

    private void warnOnce(String message) {
        if (logged.add(message)) {
            LOG.warn(message);
        }
    }

    private @Nullable String whyNotIntercepted(String beanName, Method method, Class<?> type, Proxying proxying) {
        int modifiers = method.getModifiers();
        if (Modifier.isStatic(modifiers) || Modifier.isPrivate(modifiers)) {
            return "a proxy cannot intercept a " + (Modifier.isStatic(modifiers) ? "static" : "private")
                    + " method; make it a public instance method and call it from another bean";
        }
        if (isLifecycleCallback(beanName, method, type)) {
            return "Spring calls initialization and destruction methods without the proxy; use an @EventListener for"
                    + " ApplicationReadyEvent or ContextClosedEvent";
        }
        return switch (proxying) {
            case SUBCLASS -> whyNotOverridable(method, type);
            case INTERFACES ->
                isDeclaredByInterface(method, type)
                        ? null
                        : "the bean has an interface proxy, and no interface declares the method; declare it in one,"
                                + " or set spring.aop.proxy-target-class=true";
            case NONE ->
                "bean '" + beanName + "' has no proxy, because it was registered as an instance or created before the"
                        + " bean post-processors; define it as a regular bean, and inject it lazily into"
                        + " post-processors";
        };
    }

    private static @Nullable String whyNotOverridable(Method method, Class<?> type) {
        int modifiers = method.getModifiers();
        if (Modifier.isFinal(type.getModifiers())) {
            return "a proxy cannot extend the final class " + type.getName() + "; remove final (in Kotlin, add open)";
        } else if (Modifier.isFinal(modifiers)) {
            return "a proxy cannot intercept a final method; remove final (in Kotlin, add open)";
        } else if (!Modifier.isPublic(modifiers)
                && !Modifier.isProtected(modifiers)
                && !method.getDeclaringClass().getPackageName().equals(type.getPackageName())) {
            return "a proxy cannot intercept a package-private method inherited from another package; make it public";
        }
        return null;
    }

    private static boolean isDeclaredByInterface(Method method, Class<?> type) {
        return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .flatMap(each -> Arrays.stream(each.getMethods()))
                .anyMatch(declared -> declared.equals(method)
                        || AopUtils.getMostSpecificMethod(declared, type).equals(method));
    }

    private boolean isLifecycleCallback(String beanName, Method method, Class<?> type) {
        return method.getParameterCount() == 0
                && (callbackNames(beanName, type).contains(method.getName())
                        || LIFECYCLE_ANNOTATIONS.stream().anyMatch(MergedAnnotations.from(method)::isPresent));
    }

    private List<String> callbackNames(String beanName, Class<?> type) {
        List<String> callbacks = new ArrayList<>();
        if (InitializingBean.class.isAssignableFrom(type)) {
            callbacks.add("afterPropertiesSet");
        }
        if (DisposableBean.class.isAssignableFrom(type)) {
            callbacks.add("destroy");
        }
        if (beans.containsBeanDefinition(beanName)
                && beans.getMergedBeanDefinition(beanName) instanceof AbstractBeanDefinition definition) {
            callbacks.addAll(List.of(Objects.requireNonNullElse(definition.getInitMethodNames(), new String[0])));
            callbacks.addAll(List.of(Objects.requireNonNullElse(definition.getDestroyMethodNames(), new String[0])));
        }
        return callbacks;
    }
}
