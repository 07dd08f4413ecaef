package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.connection.LogRedaction;
import io.latchkey.spring.internal.document.FailureMessages;
import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.origin.CodeOrigin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Updates a {@code @ConfigurationProperties} JavaBean in place, one {@link PropertySlot} at a time. Values are converted
 * and validated before any setter is called, and only slots whose inputs differ are written.
 */
final class PropertiesBeanTarget implements RefreshTarget {
    private static final Logger LOG = LoggerFactory.getLogger(PropertiesBeanTarget.class);

    /** Lets another target take responsibility for slots, as {@link ConnectionPoolTarget} does. */
    interface SlotPolicy {
        /** Returns why a slot must not be written now, or null if it may be. */
        @Nullable
        String blocker(PropertiesBeanTarget bean, PropertySlot slot, ReconciliationRound round);

        /** Returns whether writing the slot is known to take effect. */
        boolean confirms(PropertiesBeanTarget bean, PropertySlot slot);
    }

    final BeanRecord record;
    final Object bean;
    final ConfigurationPropertyName prefix;
    final List<SlotPolicy> policies = new ArrayList<>();

    private final ResolvableType type;
    private final ConfigurationProperties annotation;
    private final PropertiesValidator validator;

    /** False for a stand-in that only checks values on behalf of a bean that does not exist yet. */
    private final boolean live;

    private final Map<ConfigurationPropertyName, PropertySlot> slots = new LinkedHashMap<>();

    /** The snapshot with which all slots were last compared. */
    private PropertySnapshot compared;

    PropertiesBeanTarget(
            BeanRecord record, Object bean, Bindable<?> bindable, ConfigurationProperties annotation, boolean live) {
        this.record = record;
        this.bean = bean;
        this.type = bindable.getType();
        this.annotation = annotation;
        this.live = live;
        this.prefix = ConfigurationPropertyName.of(annotation.prefix());
        this.validator = new PropertiesValidator(record.name, bean, bindable, live);
        this.compared = record.snapshot();
    }

    /** Remembers the values that Spring Boot is about to overwrite with imported properties. */
    void captureDefaults(Iterable<ConfigurationPropertySource> sources) {
        if (compared.definesAtOrUnder(prefix)) {
            discover(prefix, type, bean, List.of(), sources, compared::definesAtOrUnder);
        }
    }

    /** Remembers the values that Spring Boot has bound, before the bean's initializers run. */
    void captureBound() {
        record.values.captureAll(bean);
        slots.values().forEach(record.values::captureIfAbsent);
    }

    Collection<PropertySlot> slots() {
        return slots.values();
    }

    @Nullable
    PropertySlot slot(String name) {
        return slots.get(prefix.append(name));
    }

    /** Creates slots for the defined properties. Like Spring Boot, it descends into nested objects that exist. */
    private void discover(
            ConfigurationPropertyName parent,
            ResolvableType ownerType,
            Object owner,
            List<BeanProperty> parentPath,
            Iterable<ConfigurationPropertySource> sources,
            Predicate<ConfigurationPropertyName> defined) {
        for (BeanProperty property : BeanProperty.of(ownerType, ClassUtils.getUserClass(owner))) {
            if (!ConfigurationPropertyName.isValid(property.name())) {
                continue;
            }
            ConfigurationPropertyName name = parent.append(property.name());
            if (slots.containsKey(name) || !defined.test(name)) {
                continue;
            }
            List<BeanProperty> path = new ArrayList<>(parentPath);
            path.add(property);
            Object nested = nested(property, owner, name, sources);
            if (nested == null) {
                slots.put(name, new PropertySlot(name, owner, List.copyOf(path), compared));
            } else {
                discover(name, property.type(), nested, path, sources, defined);
            }
        }
    }

    /** Returns the nested JavaBean that is bound in place, or null if the property is bound as a whole. */
    private static @Nullable Object nested(
            BeanProperty property,
            Object owner,
            ConfigurationPropertyName name,
            Iterable<ConfigurationPropertySource> sources) {
        Class<?> type = property.type().toClass();
        if (BeanUtils.isSimpleProperty(type)
                || type.isArray()
                || Map.class.isAssignableFrom(type)
                || Collection.class.isAssignableFrom(type)
                || ReconciliationRound.isDefined(sources, name)) {
            return null;
        }
        Object value;
        try {
            value = property.get(owner);
        } catch (RuntimeException e) {
            return null; // The getter fails while the property is unset.
        }
        Bindable<Object> bindable = Bindable.of(property.type()).withSuppliedValue(() -> value);
        return value == null
                        || value.getClass().getName().startsWith("java.")
                        || BindConstructorProvider.DEFAULT.getBindConstructor(bindable, false) != null
                ? null
                : value;
    }

    /** Returns the changed properties that the bean as a whole depends on. */
    Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        return changes.affecting(prefix, record.bound);
    }

    @Override
    public void prepare(ReconciliationRound round) {
        boolean affected = !inputs(round.since(compared)).isEmpty()
                || slots.values().stream()
                        .anyMatch(slot -> slot.blocked != null
                                || slot.isReorderedIn(round.desired)
                                || !slot.inputs(round.since(slot.snapshot)).isEmpty());
        Map<PropertySlot, @Nullable Object> values = new LinkedHashMap<>();
        if (affected) {
            int rejections = round.rejections().size();
            discover(prefix, type, bean, List.of(), round.sources, round::isDefinedAtOrUnder);
            slots.values().forEach(record.values::captureIfAbsent);
            slots.values().forEach(slot -> evaluate(slot, round, values));
            rejectUnknownProperties(round);
            if (round.rejections().size() == rejections && !values.isEmpty()) {
                Rejection invalid = validator.checkCopy(values, this::inputs, round);
                if (invalid != null) {
                    round.reject(invalid);
                }
            }
            if (round.rejections().size() > rejections) {
                return;
            }
        }
        round.write(
                values.isEmpty() ? () -> write(values, round) : () -> record.values.write(() -> write(values, round)));
    }

    private void evaluate(PropertySlot slot, ReconciliationRound round, Map<PropertySlot, @Nullable Object> values) {
        Lookups lookups = new Lookups();
        BindHandler handler = annotation.ignoreInvalidFields() ? new IgnoreErrorsBindHandler() : BindHandler.DEFAULT;
        Rejection.Inputs inputs = changes -> changes.affecting(slot.name, lookups);
        try {
            Object value = round.reads.trace(lookups, () -> slot.desired(round, handler));
            if (inputs.apply(round.since(slot.snapshot)).isEmpty() && !slot.isReorderedIn(round.desired)) {
                return;
            }
            if (slot.property.setter() != null
                    || value instanceof Map<?, ?>
                    || value instanceof Collection<?>
                    || slot.has(value)) {
                values.put(slot, value);
            } else if (live) {
                round.reject(new Rejection(inputs, this::inputs, "property '" + slot.name + "' has no setter"));
            }
        } catch (RuntimeException e) {
            String reason = FailureMessages.withoutValue(e, "cannot be bound to '" + slot.name + "'");
            round.reject(new Rejection(inputs, this::inputs, reason).causedBy(e));
        } finally {
            slot.lookups.addAll(lookups);
            record.bound.addAll(lookups);
        }
    }

    private void rejectUnknownProperties(ReconciliationRound round) {
        if (annotation.ignoreUnknownFields()) {
            return;
        }
        for (ConfigurationPropertyName name : round.since(compared).under(prefix)) {
            if (round.desired.byProperty().containsKey(name)
                    && slots.values().stream().noneMatch(slot -> slot.lookups.containsCanonical(name))) {
                round.reject(new Rejection(
                        changes -> changes.under(name),
                        this::inputs,
                        "bean '" + record.name + "' has no property '" + name
                                + "' and does not ignore unknown fields"));
            }
        }
    }

    private void write(Map<PropertySlot, @Nullable Object> values, ReconciliationRound round) {
        PropertySnapshot previous = compared;
        compared = round.desired;
        List<PropertySlot> todo = new ArrayList<>();
        for (PropertySlot slot : slots.values()) {
            Object value = values.get(slot);
            boolean differs = live && values.containsKey(slot) && (!slot.has(value) || isModified(slot));
            slot.blocked = differs ? blocker(slot, value, round) : null;
            if (!differs) {
                slot.snapshot = round.desired;
            } else if (slot.blocked == null) {
                todo.add(slot);
            }
        }
        boolean changed = !todo.isEmpty();
        // Setters may check each other, as for a pool's core and maximum size, so a failed one is tried again later.
        Map<PropertySlot, RuntimeException> failures = new LinkedHashMap<>();
        for (int before = Integer.MAX_VALUE; !todo.isEmpty() && todo.size() < before; ) {
            before = todo.size();
            failures.clear();
            todo.removeIf(slot -> tryWrite(slot, values.get(slot), round, failures));
        }
        failures.forEach((slot, failure) -> {
            if (slot.blocked == null) {
                String reason = "the setter of '" + slot.name + "' threw "
                        + failure.getClass().getName();
                throw new WriteFailedException(new Rejection(slot::inputs, this::inputs, reason, failure), failure);
            } else if (!slot.inputs(round.since(previous)).isEmpty()) {
                LOG.warn(
                        "The setter of '{}' does not allow changes",
                        slot.name,
                        LogRedaction.of(round.context).apply(failure));
            }
        });
        Rejection invalid = changed ? validator.checkBean(this::inputs, round) : null;
        if (invalid != null) {
            throw new WriteFailedException(invalid, new IllegalArgumentException(invalid.reason()));
        }
    }

    private @Nullable String blocker(PropertySlot slot, @Nullable Object value, ReconciliationRound round) {
        for (SlotPolicy policy : policies) {
            String reason = policy.blocker(this, slot, round);
            if (reason != null) {
                return reason;
            }
        }
        if (isModified(slot)) {
            return "bean '" + record.name + "' modified '" + slot.name + "' after it was bound";
        }
        return PropertySlot.isKnown(value)
                ? null
                : "the default of '" + slot.name + "' cannot be restored, because it has no getter";
    }

    /** A connection pool normalizes its own settings, and does so again for new values. */
    private boolean isModified(PropertySlot slot) {
        return record.values.isModified(slot) && policies.stream().noneMatch(policy -> policy.confirms(this, slot));
    }

    private boolean tryWrite(
            PropertySlot slot,
            @Nullable Object value,
            ReconciliationRound round,
            Map<PropertySlot, RuntimeException> failures) {
        Object previous = PropertySlot.copy(slot.current());
        try {
            slot.write(value);
            slot.snapshot = round.desired;
            slot.blocked = null;
            return true;
        } catch (RuntimeException e) {
            failures.put(slot, e);
            slot.blocked = isSealed(slot, previous, e) ? "bean '" + record.name + "' does not allow changing it" : null;
            return false;
        }
    }

    /** A setter that also rejects the value that it already has is sealed; the new value itself may be valid. */
    private static boolean isSealed(PropertySlot slot, @Nullable Object previous, RuntimeException failure) {
        if (previous == null || !PropertySlot.isKnown(previous)) {
            return failure instanceof IllegalStateException || failure instanceof UnsupportedOperationException;
        }
        try {
            slot.write(previous);
            return false;
        } catch (RuntimeException e) {
            return true;
        }
    }

    @Override
    public void report(StatusReport report) {
        if (!live) {
            return;
        }
        Class<?> beanClass = ClassUtils.getUserClass(bean);
        Set<ConfigurationPropertyName> unmatched = new HashSet<>(inputs(report.since(compared)));
        report.restart(compared, unmatched, "bean '" + record.name + "' could not be updated");
        for (PropertySlot slot : slots.values()) {
            String reason = slot.blocked == null ? "bean '" + record.name + "' could not be updated" : slot.blocked;
            report.restart(slot.snapshot, slot.inputs(report.since(slot.snapshot)), reason);
            if (!slot.wasWritten() || policies.stream().anyMatch(policy -> policy.confirms(this, slot))) {
                continue;
            }
            PropertySnapshot created = record.snapshot();
            Set<ConfigurationPropertyName> changed = slot.isAsCreated() ? Set.of() : slot.inputs(report.since(created));
            if (CodeOrigin.isSpringBoot(beanClass)) {
                report.restart(created, changed, "Spring Boot reads " + prefix + ".* only during startup");
            } else if (CodeOrigin.isSpring(beanClass) || !policies.isEmpty()) {
                report.unconfirmed(
                        created, changed, "cannot determine whether bean '" + record.name + "' reads it again");
            } else {
                report.copies(record, CopyDetector.Origin.of(slot), slot::inputs, slot.isAsCreated());
            }
        }
    }
}
