package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** How to detect that a {@link Locked} method has finished. Compares type names, because the libraries are optional. */
enum ResultKind {
    /** The work is complete when the method returns. */
    VALUE,
    STAGE,
    /** A {@code Mono}, or a suspending function, which Spring's proxies present to interceptors as a publisher. */
    MONO,
    FLUX,
    KOTLIN_FLOW,
    /** The work may continue after the method returns, and its end cannot be observed. */
    UNSUPPORTED;

    static final boolean REACTOR_PRESENT = isPresent("reactor.core.publisher.Flux");
    static final boolean TRANSACTIONS_PRESENT =
            isPresent("org.springframework.transaction.support.TransactionSynchronizationManager");

    private static final boolean COROUTINE_BRIDGE_PRESENT =
            isPresent("kotlinx.coroutines.reactor.MonoKt") && isPresent("kotlin.reflect.full.KClasses");
    private static final String FLOW = "kotlinx.coroutines.flow.Flow";
    private static final String PUBLISHER = "org.reactivestreams.Publisher";

    /** Supertypes of deferred results, in addition to those in Spring's {@link ReactiveAdapterRegistry}. */
    private static final Set<String> DEFERRED = Set.of(
            "java.util.concurrent.Future",
            "java.util.concurrent.CompletionStage",
            "java.util.concurrent.Callable",
            "java.util.concurrent.Flow$Publisher",
            "java.util.stream.BaseStream",
            PUBLISHER,
            FLOW,
            "kotlin.sequences.Sequence",
            "kotlinx.coroutines.Job",
            "kotlinx.coroutines.channels.ReceiveChannel",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask",
            "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
            "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody",
            "io.reactivex.SingleSource",
            "io.reactivex.MaybeSource",
            "io.reactivex.ObservableSource",
            "io.reactivex.CompletableSource",
            "io.vertx.core.Future",
            "scala.concurrent.Future");

    private static final ClassValue<Boolean> IS_DEFERRED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return DEFERRED.contains(type.getName())
                    || ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null
                    || (type.getSuperclass() != null && get(type.getSuperclass()))
                    || Arrays.stream(type.getInterfaces()).anyMatch(this::get);
        }
    };

    static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, ResultKind.class.getClassLoader());
    }

    static boolean isDeferred(Class<?> type) {
        return IS_DEFERRED.get(type);
    }

    static ResultKind of(Method method, Class<?> targetClass) {
        if (KotlinDetector.isSuspendingFunction(method)) {
            if (!COROUTINE_BRIDGE_PRESENT) {
                return UNSUPPORTED;
            }
            Class<?> result = new MethodParameter(method, -1).getParameterType();
            return result.getName().equals(FLOW) ? FLUX : isDeferred(result) ? UNSUPPORTED : MONO;
        }
        ResolvableType declared = ResolvableType.forMethodReturnType(method, targetClass);
        Class<?> type = declared.resolve(method.getReturnType());
        if (type == CompletionStage.class || type == CompletableFuture.class) {
            return STAGE;
        }
        return switch (type.getName()) {
            case "reactor.core.publisher.Mono" -> MONO;
            case "reactor.core.publisher.Flux", PUBLISHER -> REACTOR_PRESENT ? FLUX : UNSUPPORTED;
            case FLOW -> COROUTINE_BRIDGE_PRESENT ? KOTLIN_FLOW : UNSUPPORTED;
            case "org.springframework.http.ResponseEntity",
                    "org.springframework.http.HttpEntity",
                    "java.util.Optional" -> isDeferred(declared.getGeneric().toClass()) ? UNSUPPORTED : VALUE;
            default -> isDeferred(type) ? UNSUPPORTED : VALUE;
        };
    }

    boolean isReactive() {
        return this == MONO || this == FLUX || this == KOTLIN_FLOW;
    }
}
