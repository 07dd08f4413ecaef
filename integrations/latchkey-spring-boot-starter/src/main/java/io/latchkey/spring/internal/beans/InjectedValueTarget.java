package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * One {@code @Value} injection point. New values are always checked against its type, so that a restart or a new
 * instance cannot fail on them. They are written only if it is a non-final field of a singleton.
 */
final class InjectedValueTarget implements RefreshTarget {
    private static final Logger LOG = LoggerFactory.getLogger(InjectedValueTarget.class);

    private final BeanRecord record;
    private final DependencyDescriptor point;
    private final String text;
    private final String description;
    private final Lookups lookups = new Lookups();

    /** Null if the injection point is only checked. */
    private final @Nullable Field field;

    /** The beans that a SpEL expression names. */
    private final List<BeanRecord> referenced = new ArrayList<>();

    private PropertySnapshot snapshot;
    private boolean written;
    private boolean modified;
    private @Nullable Object atCreation;

    private InjectedValueTarget(
            BeanRecord record, DependencyDescriptor point, String text, String description, @Nullable Field field) {
        this.record = record;
        this.point = point;
        this.text = text;
        this.description = description;
        this.field = field;
        this.snapshot = record.snapshot();
    }

    /** Returns the injection points of a bean. {@code creator} is its constructor or factory method, if known. */
    static List<InjectedValueTarget> of(
            BeanRecord record, Class<?> type, @Nullable Executable creator, ReconciliationRound round) {
        List<InjectedValueTarget> targets = new ArrayList<>();
        ReflectionUtils.doWithFields(type, field -> {
            String text = textOf(MergedAnnotations.from(field));
            if (text != null && !Modifier.isStatic(field.getModifiers())) {
                boolean writable = record.instance != null && !Modifier.isFinal(field.getModifiers());
                targets.add(new InjectedValueTarget(
                        record,
                        new DependencyDescriptor(field, true),
                        text,
                        "field '" + field.getName() + "'",
                        writable ? field : null));
            }
        });
        ReflectionUtils.doWithMethods(
                type,
                method -> addParameters(record, method, textOf(MergedAnnotations.from(method)), targets),
                method -> (method.isAnnotationPresent(Value.class) || method.isAnnotationPresent(Autowired.class))
                        && !Modifier.isStatic(method.getModifiers()));
        if (creator != null) {
            addParameters(record, creator, null, targets);
        }
        targets.removeIf(target -> target.field == null && target.isSpel());
        targets.forEach(target -> target.takeOverReads(round));
        return targets;
    }

    /** Remembers the values that Spring has injected into the fields of a bean, before its initializers run. */
    static void captureInjected(BeanRecord record, Object bean) {
        if (record.expressions.isEmpty() && record.injected.size() == 0 && record.direct.size() == 0) {
            return;
        }
        try {
            ReflectionUtils.doWithFields(
                    bean.getClass(),
                    field -> captureInjected(record, bean, field),
                    field -> field.getAnnotations().length > 0);
        } catch (LinkageError | IllegalStateException e) {
            LOG.debug("Cannot introspect bean '{}', so its fields are not updated", record.name, e);
        }
    }

    private static void captureInjected(BeanRecord record, Object bean, Field field) {
        String text = textOf(MergedAnnotations.from(field));
        if (text == null) {
            return;
        }
        // An injected method runs before this one and may already have modified the field.
        List<String> results = record.expressions.stream()
                .filter(each -> each.text().equals(text))
                .map(BeanRecord.Expression::result)
                .toList();
        if (field.getType() == String.class
                && results.size() == 1
                && !results.get(0).contains("#{")) {
            record.values.capture(bean, field, results.get(0));
        } else {
            record.values.capture(bean, field);
        }
    }

    private static void addParameters(
            BeanRecord record, Executable executable, @Nullable String common, List<InjectedValueTarget> targets) {
        for (int i = 0; i < executable.getParameterCount(); i++) {
            MethodParameter parameter = MethodParameter.forExecutable(executable, i);
            String own = textOf(MergedAnnotations.from(parameter.getParameterAnnotations()));
            String text = own == null ? common : own;
            if (text != null) {
                targets.add(new InjectedValueTarget(
                        record, new DependencyDescriptor(parameter, true), text, "parameter " + (i + 1), null));
            }
        }
    }

    private static @Nullable String textOf(MergedAnnotations annotations) {
        MergedAnnotation<Value> value = annotations.get(Value.class);
        return value.isPresent() ? value.getString("value") : null;
    }

    private boolean isSpel() {
        return text.contains("#{");
    }

    /** Learns the inputs. The startup reads of a writable field no longer count as one-time reads of the bean. */
    private void takeOverReads(ReconciliationRound round) {
        try {
            round.reads.trace(lookups, () -> round.context.getBeanFactory().resolveEmbeddedValue(text));
            if (field != null && isSpel() && text.contains("environment")) {
                resolve(round);
            }
        } catch (RuntimeException e) {
            // The lookups up to the failure are the inputs. The exception is not logged, because it repeats the value.
            LOG.debug("Cannot resolve {} of bean '{}' from the accepted values", description, record.name);
        }
        if (field != null) {
            record.injected.removeAll(lookups);
            // Code generated by Spring AOT injects fields while it instantiates the bean.
            record.expressions.stream()
                    .filter(each -> (each.injected() || AotDetector.useGeneratedArtifacts())
                            && each.text().equals(text))
                    .findFirst()
                    .ifPresent(record.expressions::remove);
        }
    }

    /** Finds the beans that the expression names. The field is evaluated again when their properties change. */
    void link(Collection<BeanRecord> beans) {
        if (isSpel()) {
            referenced.clear();
            beans.stream().filter(bean -> bean.isNamedIn(text)).forEach(referenced::add);
        }
    }

    Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        Set<ConfigurationPropertyName> found = new HashSet<>(changes.affecting(lookups));
        referenced.forEach(bean -> found.addAll(bean.inputs(changes)));
        return found;
    }

    private @Nullable Object resolve(ReconciliationRound round) {
        return round.reads.trace(lookups, () -> round.context.getBeanFactory().resolveDependency(point, record.name));
    }

    @Override
    public void prepare(ReconciliationRound round) {
        if (field != null) {
            record.refreshable.addAll(lookups);
        }
        if (inputs(round.since(snapshot)).isEmpty()) {
            round.write(() -> snapshot = round.desired);
        } else if (!referenced.isEmpty()) {
            round.write(() -> write(() -> resolve(round), round)); // after the referenced beans have been written
        } else {
            try {
                Object value = resolve(round);
                round.write(() -> write(() -> value, round));
            } catch (RuntimeException e) {
                round.reject(rejection().causedBy(e));
            }
        }
    }

    /** The exception is not quoted, because its message repeats the value. */
    private Rejection rejection() {
        return new Rejection(
                this::inputs,
                "cannot be resolved to " + point.getDependencyType().getSimpleName() + " for " + description
                        + " of bean '" + record.displayName() + "'");
    }

    private void write(Supplier<@Nullable Object> desired, ReconciliationRound round) {
        Object instance = record.instance;
        if (field != null && instance != null) {
            modified = record.values.isModified(instance, field);
            if (modified) {
                return;
            }
            try {
                ReflectionUtils.makeAccessible(field);
                Object value = desired.get();
                Object current = ReflectionUtils.getField(field, instance);
                if (!Objects.deepEquals(current, value)) {
                    atCreation = written ? atCreation : current;
                    written = true;
                    record.values.write(() -> ReflectionUtils.setField(field, instance, value));
                }
            } catch (RuntimeException e) {
                throw new WriteFailedException(rejection().causedBy(e), e);
            }
        }
        snapshot = round.desired;
    }

    @Override
    public void report(StatusReport report) {
        if (field == null) {
            return;
        }
        String reason = modified ? "modified " + description + " after it was injected" : "could not be updated";
        report.restart(snapshot, inputs(report.since(snapshot)), "bean '" + record.name + "' " + reason);
        if (written) {
            boolean asCreated = Objects.deepEquals(atCreation, ReflectionUtils.getField(field, record.instance));
            report.copies(record, CopyDetector.Origin.of(field), this::inputs, asCreated);
        }
    }
}
