package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.ReadTracker;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/** One comparison of all targets with a desired snapshot. Confined to the refresher thread. */
public final class ReconciliationRound {
    public final ConfigurableApplicationContext context;
    public final ReadTracker reads;
    final ValidationMode validation;
    public final PropertySnapshot desired;
    public final List<ConfigurationPropertySource> sources = new ArrayList<>();

    private final Supplier<Binder> binder;
    private final IdentityHashMap<PropertySnapshot, PropertyChanges> changes = new IdentityHashMap<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private final List<Runnable> writes = new ArrayList<>();
    private final List<Runnable> lastWrites = new ArrayList<>();

    public ReconciliationRound(
            ConfigurableApplicationContext context,
            ReadTracker reads,
            ValidationMode validation,
            TrialBinders binders) {
        this.context = context;
        this.reads = reads;
        this.validation = validation;
        this.desired = reads.snapshot();
        this.binder = SingletonSupplier.of(binders::newBinder);
        binders.sources().forEach(sources::add);
    }

    /** Returns what differs between an earlier snapshot and the desired one. */
    public PropertyChanges since(PropertySnapshot earlier) {
        return changes.computeIfAbsent(earlier, from -> new PropertyChanges(from, desired, sources));
    }

    Binder binder() {
        return binder.get();
    }

    /** Returns whether any source defines the property or one of its descendants. */
    public boolean isDefinedAtOrUnder(ConfigurationPropertyName name) {
        return desired.definesAtOrUnder(name) || isDefined(sources, name) || hasDescendants(sources, name);
    }

    public static boolean isDefined(Iterable<ConfigurationPropertySource> sources, ConfigurationPropertyName name) {
        for (ConfigurationPropertySource source : sources) {
            if (source.getConfigurationProperty(name) != null) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasDescendants(List<ConfigurationPropertySource> sources, ConfigurationPropertyName name) {
        return sources.stream()
                .anyMatch(source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
    }

    /** Returns the names that resolving a property looks up: its own, and those in its placeholders. */
    public Lookups references(String property) {
        Lookups lookups = new Lookups();
        try {
            reads.inspect(lookups, () -> context.getEnvironment().getProperty(property));
        } catch (RuntimeException e) {
            lookups.add(property); // An unresolvable value still depends on what was looked up before the failure.
        }
        return lookups;
    }

    public void reject(Rejection rejection) {
        rejections.add(rejection);
    }

    /** Schedules a write, which runs in order after all targets have accepted the desired snapshot. */
    void write(Runnable write) {
        writes.add(write);
    }

    /** Schedules a write that runs after all others, so that it sees their results. */
    void writeLast(Runnable write) {
        lastWrites.add(write);
    }

    public List<Rejection> rejections() {
        return rejections;
    }

    public List<Runnable> writes() {
        return Stream.concat(writes.stream(), lastWrites.stream()).toList();
    }
}
