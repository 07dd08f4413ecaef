package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.document.FailureMessages;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/**
 * Runs Spring Boot's validators for a {@code @ConfigurationProperties} bean. New values are validated on a field-by-field
 * copy, which calls neither a constructor nor a setter and so has no side effects.
 */
final class PropertiesValidator {
    private final String beanName;
    private final Object bean;
    private final boolean annotated;

    /** False if the bean is a stand-in without defaults, for which only errors in the new values are meaningful. */
    private final boolean complete;

    PropertiesValidator(String beanName, Object bean, Bindable<?> bindable, boolean complete) {
        this.beanName = beanName;
        this.bean = bean;
        this.annotated = bindable.getAnnotation(Validated.class) != null;
        this.complete = complete;
    }

    /** Creates an object without running its constructor. */
    static Object allocate(Class<?> type) {
        return new SpringObjenesis().newInstance(type, false);
    }

    /** Validates the bean as it is. This catches values that have no instance field, such as static ones. */
    @Nullable
    Rejection checkBean(Rejection.Inputs inputs, ReconciliationRound round) {
        return isValidated(round) ? check(bean, Set.of(), inputs, round) : null;
    }

    /** Validates a copy with the new values. Returns null if it is valid, or if no faithful copy can be made. */
    @Nullable
    Rejection checkCopy(
            Map<PropertySlot, @Nullable Object> values, Rejection.Inputs inputs, ReconciliationRound round) {
        if (!isValidated(round) || (!complete && bean instanceof Validator)) {
            return null;
        }
        IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
        Object root = copyOf(bean, copies);
        for (Map.Entry<PropertySlot, @Nullable Object> each : values.entrySet()) {
            if (root == null || !set(root, each.getKey().path, each.getValue(), copies)) {
                return null;
            }
        }
        return root == null ? null : check(root, values.keySet(), inputs, round);
    }

    private boolean isValidated(ReconciliationRound round) {
        return annotated
                || bean instanceof Validator
                || round.context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME);
    }

    private static boolean set(
            Object owner, List<BeanProperty> path, @Nullable Object value, IdentityHashMap<Object, Object> copies) {
        Field field = path.get(0).instanceField();
        if (field == null || !PropertySlot.isKnown(value)) {
            return false;
        }
        if (path.size() == 1) {
            ReflectionUtils.setField(field, owner, value);
            return true;
        }
        Object nested = ReflectionUtils.getField(field, owner);
        Object copy = nested == null ? null : copyOf(nested, copies);
        ReflectionUtils.setField(field, owner, copy);
        return copy != null && set(copy, path.subList(1, path.size()), value, copies);
    }

    /** Returns null if the object has fields that are not accessible. */
    private static @Nullable Object copyOf(Object original, IdentityHashMap<Object, Object> copies) {
        if (copies.containsKey(original)) {
            return copies.get(original);
        }
        Object copy = allocate(original.getClass());
        for (Class<?> type = original.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    if (!field.trySetAccessible()) {
                        return null;
                    }
                    ReflectionUtils.setField(field, copy, ReflectionUtils.getField(field, original));
                }
            }
        }
        copies.put(original, copy);
        copies.put(copy, copy);
        return copy;
    }

    private @Nullable Rejection check(
            Object subject, Set<PropertySlot> changed, Rejection.Inputs inputs, ReconciliationRound round) {
        ConfigurationPropertiesBindingPostProcessor binding = round.context.getBean(
                ConfigurationPropertiesBindingPostProcessor.BEAN_NAME,
                ConfigurationPropertiesBindingPostProcessor.class);
        try {
            round.validation.run(
                    () -> round.reads.muted(() -> binding.postProcessBeforeInitialization(subject, beanName)));
            return null;
        } catch (RuntimeException e) {
            Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
            if (cause instanceof UnboundConfigurationPropertiesException) {
                return null; // Raised after successful validation, because every property was skipped.
            }
            if (complete) {
                return new Rejection(inputs, FailureMessages.withoutValue(e, "fails the validation of " + beanName))
                        .causedBy(e);
            }
            ConfigurationPropertyName invalid =
                    cause instanceof BindValidationException errors ? firstInvalid(errors, changed) : null;
            return invalid == null
                    ? null
                    : new Rejection(inputs, "'" + invalid + "' fails the validation of bean '" + beanName + "'");
        }
    }

    private static @Nullable ConfigurationPropertyName firstInvalid(
            BindValidationException invalid, Set<PropertySlot> changed) {
        ConfigurationPropertyName prefix = invalid.getValidationErrors().getName();
        List<ConfigurationPropertyName> fields = invalid.getValidationErrors().getAllErrors().stream()
                .filter(FieldError.class::isInstance)
                .map(error -> prefix.append(ConfigurationPropertyName.adapt(((FieldError) error).getField(), '.')))
                .toList();
        return changed.stream()
                .map(slot -> slot.name)
                .filter(fields::contains)
                .findFirst()
                .orElse(null);
    }
}
