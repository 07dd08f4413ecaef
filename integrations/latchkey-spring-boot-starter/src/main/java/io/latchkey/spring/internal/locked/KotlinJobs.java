package io.latchkey.spring.internal.locked;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Observes the jobs of coroutines through Kotlin's public API. Uses reflection, because the starter is compiled without
 * Kotlin. Loaded only if kotlinx-coroutines is present.
 */
public final class KotlinJobs {
    private static final Class<?> CONTINUATION = type("kotlin.coroutines.Continuation");
    private static final Class<?> CONTEXT = type("kotlin.coroutines.CoroutineContext");
    private static final Class<?> KEY = type("kotlin.coroutines.CoroutineContext$Key");
    private static final Class<?> ELEMENT_DEFAULTS = type("kotlin.coroutines.CoroutineContext$Element$DefaultImpls");
    private static final Class<?> THREAD_ELEMENT = type("kotlinx.coroutines.ThreadContextElement");
    private static final Class<?> JOB = type("kotlinx.coroutines.Job");
    private static final Class<?> FUNCTION1 = type("kotlin.jvm.functions.Function1");
    private static final Class<?> FUNCTION2 = type("kotlin.jvm.functions.Function2");
    private static final Class<?> JOBS = type("kotlinx.coroutines.JobKt");
    private static final Class<?> FLOWS = type("kotlinx.coroutines.flow.FlowKt");

    private static final Method GET_CONTEXT = ClassUtils.getMethod(CONTINUATION, "getContext");
    private static final Method PLUS = ClassUtils.getMethod(CONTEXT, "plus", CONTEXT);
    private static final Method GET = ClassUtils.getMethod(CONTEXT, "get", KEY);
    private static final Method ON_COMPLETION = ClassUtils.getMethod(JOB, "invokeOnCompletion", FUNCTION1);
    private static final Method ENSURE_ACTIVE = ClassUtils.getMethod(JOBS, "ensureActive", CONTEXT);
    private static final Method ON_START =
            ClassUtils.getMethod(FLOWS, "onStart", type("kotlinx.coroutines.flow.Flow"), FUNCTION2);
    private static final Method MAP =
            ClassUtils.getMethod(FLOWS, "map", type("kotlinx.coroutines.flow.Flow"), FUNCTION2);
    /** Stands for null while a flow is a publisher, which must not emit it. */
    private static final Object NULL = new Object();

    private static final Object JOB_KEY = Objects.requireNonNull(
            ReflectionUtils.getField(Objects.requireNonNull(ReflectionUtils.findField(JOB, "Key")), null));

    private KotlinJobs() {}

    /** Registers the reflection for a native image. */
    public static void registerHints(RuntimeHints hints) {
        for (Class<?> type : List.of(CONTINUATION, CONTEXT, ELEMENT_DEFAULTS, JOB, JOBS, FLOWS)) {
            hints.reflection().registerType(type, MemberCategory.INVOKE_DECLARED_METHODS);
        }
        hints.reflection().registerField(Objects.requireNonNull(ReflectionUtils.findField(JOB, "Key")));
        hints.proxies()
                .registerJdkProxy(CONTINUATION)
                .registerJdkProxy(FUNCTION1)
                .registerJdkProxy(FUNCTION2)
                .registerJdkProxy(THREAD_ELEMENT, KEY);
    }

    /** Runs the action when the job and its children have ended, also after a cancellation. */
    static void onCompletion(Object job, Runnable action) {
        ReflectionUtils.invokeMethod(ON_COMPLETION, job, function(FUNCTION1, args -> action.run()));
    }

    /** Returns a flow that first reports the collector's job, and then runs only if that job is still active. */
    static Object onCollect(Object flow, Consumer<Object> action) {
        Object report = function(FUNCTION2, args -> {
            Object context = ReflectionUtils.invokeMethod(GET_CONTEXT, args[1]);
            withJob(context, action);
            ReflectionUtils.invokeMethod(ENSURE_ACTIVE, null, context);
        });
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(ON_START, null, flow, report));
    }

    /** Returns a flow that can be adapted to a publisher. */
    static Object replaceNulls(Object flow) {
        return map(flow, element -> Objects.requireNonNullElse(element, NULL));
    }

    /** Reverses {@link #replaceNulls}. */
    static Object restoreNulls(Object flow) {
        return map(flow, element -> isNull(element) ? null : element);
    }

    static boolean isNull(@Nullable Object element) {
        return element == null || NULL.equals(element);
    }

    private static Object map(Object flow, Function<@Nullable Object, @Nullable Object> mapper) {
        Object transform = returning(FUNCTION2, args -> mapper.apply(args[0]));
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(MAP, null, flow, transform));
    }

    /**
     * Returns a continuation whose context has an additional {@code ThreadContextElement}.
     *
     * @param onResume receives the job of each coroutine that inherits the context, whenever it starts or resumes
     */
    static Object observe(Object continuation, Consumer<Object> onResume) {
        Object context = ReflectionUtils.invokeMethod(
                PLUS, ReflectionUtils.invokeMethod(GET_CONTEXT, continuation), element(onResume));
        return proxy(
                (self, method, args) ->
                        method.equals(GET_CONTEXT) ? context : ReflectionUtils.invokeMethod(method, continuation, args),
                CONTINUATION);
    }

    /** The element is its own key, so that a nested call does not replace it. */
    @SuppressWarnings("ReferenceEquality")
    private static Object element(Consumer<Object> onResume) {
        return proxy(
                (self, method, args) -> switch (method.getName()) {
                    case "updateThreadContext" -> {
                        withJob(args[0], onResume);
                        yield null;
                    }
                    case "restoreThreadContext" -> null;
                    case "getKey" -> self;
                    case "equals" -> self == args[0];
                    case "hashCode" -> System.identityHashCode(self);
                    case "toString" -> "@Locked";
                    default -> invokeDefault(self, method, args);
                },
                THREAD_ELEMENT,
                KEY);
    }

    /** Kotlin compiles the default methods of an interface to static methods that take the receiver first. */
    private static @Nullable Object invokeDefault(Object element, Method method, Object[] args) {
        Object[] all = new Object[args.length + 1];
        all[0] = element;
        System.arraycopy(args, 0, all, 1, args.length);
        Method implementation = ReflectionUtils.findMethod(ELEMENT_DEFAULTS, method.getName(), (Class<?>[]) null);
        return ReflectionUtils.invokeMethod(Objects.requireNonNull(implementation), null, all);
    }

    private static void withJob(@Nullable Object context, Consumer<Object> action) {
        Object job = ReflectionUtils.invokeMethod(GET, context, JOB_KEY);
        if (job != null) {
            action.accept(job);
        }
    }

    private static Object function(Class<?> type, Consumer<Object[]> body) {
        return returning(type, args -> {
            body.accept(args);
            return null;
        });
    }

    private static Object returning(Class<?> type, Function<Object[], @Nullable Object> body) {
        return proxy(
                (self, method, args) -> method.getDeclaringClass() == Object.class
                        ? ReflectionUtils.invokeMethod(method, body, args)
                        : body.apply(args),
                type);
    }

    private static Object proxy(InvocationHandler handler, Class<?>... types) {
        return Proxy.newProxyInstance(KotlinJobs.class.getClassLoader(), types, handler);
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, KotlinJobs.class.getClassLoader());
    }
}
