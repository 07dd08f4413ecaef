package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.environment.BeanReader;
import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** What one bean read while it was created. Written by the creating thread and read by the refresher. */
public final class BeanRecord implements BeanReader {
    private static final int SNAPSHOTS_MAX = 8;

    /** When a bean is created again, and so reads the current values. */
    public enum Lifetime {
        SINGLETON,
        /** Spring Cloud's refresh scope: the refresher re-creates the instance. */
        REFRESH,
        /** No instance outlives a request. */
        REQUEST,
        /** Prototype, session and custom scopes: instances may live on after a change. */
        OTHER
    }

    /**
     * A string with placeholders that Spring resolved for this bean, typically from an annotation.
     *
     * @param injected whether it was resolved during field and setter injection
     */
    public record Expression(String text, String result, Lookups lookups, boolean injected) {}

    public final String name;
    public final Lifetime lifetime;

    /** Lookups by the bean's own code: its constructor, factory method and initializers. */
    public final Lookups direct = new Lookups();

    /** Lookups during injection that are not placeholders, for example from SpEL. */
    public final Lookups injected = new Lookups();

    /** Lookups by {@code @ConfigurationProperties} binding. */
    final Lookups bound = new Lookups();

    /** Lookups for {@code @Value} fields that the refresher updates. */
    final Lookups refreshable = new Lookups();

    public final List<Expression> expressions = new CopyOnWriteArrayList<>();

    /** The bean without proxies. Only singletons are retained. */
    volatile @Nullable Object instance;

    volatile @Nullable Class<?> type;
    volatile @Nullable ConfigurationPropertyName prefix;

    /** The properties of a JavaBean that the refresher updates in place, as a live view. */
    volatile Collection<PropertySlot> slots = List.of();
    /** The values that Spring or the refresher last bound. */
    final BoundValues values = new BoundValues();

    /** Whether it was first requested after startup, and not for the creation of another bean. */
    volatile boolean lookedUpLater;

    volatile boolean initialized;
    volatile boolean injecting;
    volatile boolean binding;

    private final ConfigurableListableBeanFactory beans;
    private final List<PropertySnapshot> snapshots = new ArrayList<>(1);
    private volatile @Nullable Expression resolving;

    BeanRecord(String name, Lifetime lifetime, ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.name = name;
        this.lifetime = lifetime;
    }

    /** Records that an instance is being created from a snapshot. */
    synchronized void createdFrom(PropertySnapshot snapshot) {
        if (lifetime != Lifetime.OTHER) {
            snapshots.clear();
        } else if (snapshots.size() == SNAPSHOTS_MAX && !snapshots.contains(snapshot)) {
            snapshots.remove(1);
        }
        if (!snapshots.contains(snapshot)) {
            snapshots.add(snapshot);
        }
    }

    /** Returns the snapshots from which the existing instances were created, oldest first. */
    public synchronized List<PropertySnapshot> snapshots() {
        return List.copyOf(snapshots);
    }

    public synchronized PropertySnapshot snapshot() {
        return snapshots.getLast();
    }

    @Override
    public boolean isInCreation() {
        return beans.isCurrentlyInCreation(name);
    }

    @Override
    public void onLookup(String property) {
        Expression open = resolving;
        (open != null ? open.lookups() : binding ? bound : injecting ? injected : direct).add(property);
    }

    /** Scoped beans are created repeatedly and concurrently, so their lookups are not broken down by expression. */
    void beginExpression(String text) {
        abandonExpression();
        if (lifetime == Lifetime.SINGLETON && (text.contains("${") || text.contains("#{"))) {
            resolving = new Expression(text, "", new Lookups(), injecting);
        }
    }

    void endExpression(String result) {
        Expression open = resolving;
        resolving = null;
        if (open != null) {
            expressions.add(new Expression(open.text(), result, open.lookups(), open.injected()));
        }
    }

    /** Keeps the lookups of an expression whose resolution failed or returned null. */
    void abandonExpression() {
        Expression open = resolving;
        resolving = null;
        if (open != null) {
            (open.injected() ? injected : direct).addAll(open.lookups());
        }
    }

    /** Returns whether a string contains a SpEL expression that may refer to this bean. */
    boolean isNamedIn(String text) {
        String visibleName = displayName();
        return text.contains("#{")
                && text.contains(visibleName)
                && Pattern.compile("(?<![\\w.$-])" + Pattern.quote(visibleName) + "(?![\\w-])")
                        .matcher(text.replaceAll("\\$\\{[^}]*}", ""))
                        .find();
    }

    /** Returns the name by which the application refers to the bean. */
    String displayName() {
        return ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    }

    /** Returns every changed property that creating the bean again would read. */
    Set<ConfigurationPropertyName> inputs(PropertyChanges changes) {
        ConfigurationPropertyName root = prefix;
        Set<ConfigurationPropertyName> found = root == null ? changes.affecting(bound) : changes.affecting(root, bound);
        found.addAll(changes.affecting(direct));
        found.addAll(changes.affecting(injected));
        found.addAll(changes.affecting(refreshable));
        expressions.forEach(expression -> found.addAll(changes.affecting(expression.lookups())));
        return found;
    }

    /** Returns the changed properties that reach this bean without a restart. */
    Set<ConfigurationPropertyName> refreshableInputs(PropertyChanges changes) {
        if (lifetime != Lifetime.SINGLETON) {
            return inputs(changes);
        }
        Set<ConfigurationPropertyName> found = changes.affecting(refreshable);
        ConfigurationPropertyName root = prefix;
        if (instance instanceof LiveRecord<?> && root != null) {
            found.addAll(changes.affecting(root, bound));
        }
        slots.forEach(slot -> found.addAll(slot.inputs(changes)));
        return found;
    }
}
