package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;

/** Determines what a skipped {@link Locked} method returns. */
final class SkipResults {
    private static final Map<Class<?>, Object> EMPTY = Map.of(
            Optional.class,
            Optional.empty(),
            OptionalInt.class,
            OptionalInt.empty(),
            OptionalLong.class,
            OptionalLong.empty(),
            OptionalDouble.class,
            OptionalDouble.empty());

    private SkipResults() {}

    /** Returns the empty optional if the method returns, or completes with, an optional type. Otherwise null. */
    static @Nullable Object emptyValue(Method method, Class<?> targetClass, ResultKind kind) {
        if (KotlinDetector.isSuspendingFunction(method)) {
            return kind == ResultKind.MONO ? EMPTY.get(new MethodParameter(method, -1).getParameterType()) : null;
        }
        ResolvableType type = ResolvableType.forMethodReturnType(method, targetClass);
        return switch (kind) {
            case VALUE -> EMPTY.get(type.toClass());
            case STAGE -> EMPTY.get(type.getGeneric().toClass());
            default -> null;
        };
    }

    /** Returns the result of a scheduled run that is skipped. The scheduler ignores it, but a proxy requires one. */
    static @Nullable Object ofScheduledRun(Class<?> type) {
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Describes the return type if the method's callers cannot accept null. */
    static Optional<String> nonNullType(Method method, ResultKind kind) {
        Class<?> declared = method.getReturnType();
        if (declared.isPrimitive()) {
            return declared == void.class ? Optional.empty() : Optional.of(declared.getName());
        }
        boolean returnsValue =
                kind == ResultKind.VALUE || (kind == ResultKind.MONO && KotlinDetector.isSuspendingFunction(method));
        if (!returnsValue
                || !KotlinDetector.isKotlinReflectPresent()
                || !KotlinDetector.isKotlinType(method.getDeclaringClass())) {
            return Optional.empty();
        }
        MethodParameter result = new MethodParameter(method, -1);
        Class<?> type = result.getParameterType();
        // A type variable may be nullable at the call site.
        return result.isOptional()
                        || type == void.class
                        || type.getName().equals("kotlin.Unit")
                        || result.getGenericParameterType() instanceof TypeVariable<?>
                ? Optional.empty()
                : Optional.of("the non-null Kotlin type " + type.getSimpleName());
    }
}
