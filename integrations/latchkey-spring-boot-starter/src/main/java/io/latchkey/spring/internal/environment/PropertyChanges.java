package io.latchkey.spring.internal.environment;

import io.latchkey.spring.internal.environment.PropertySnapshot.Definition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The properties whose effective, unresolved value differs between two snapshots. A property that the command line or
 * another source overrides in both snapshots has not changed. A reader that resolves a placeholder also looks up the
 * referenced property, so comparing unresolved values is sufficient.
 */
public final class PropertyChanges {
    public final PropertySnapshot from;
    public final PropertySnapshot to;

    private final Set<ConfigurationPropertyName> properties = new HashSet<>();
    private final Map<String, ConfigurationPropertyName> spellings = new HashMap<>();

    /** @param sources all sources of the environment, highest precedence first */
    public PropertyChanges(PropertySnapshot from, PropertySnapshot to, List<ConfigurationPropertySource> sources) {
        this.from = from;
        this.to = to;
        if (from.equals(to)) {
            return;
        }
        for (ConfigurationPropertyName property : from.byProperty().differences(to.byProperty())) {
            List<Definition> before = from.byProperty().getOrDefault(property, List.of());
            List<Definition> after = to.byProperty().getOrDefault(property, List.of());
            if (differ(before, after, sources, source -> relaxedValue(source, property))) {
                properties.add(property);
            }
        }
        for (String spelling : from.bySpelling().differences(to.bySpelling())) {
            List<Definition> before = listOf(from.bySpelling().get(spelling));
            List<Definition> after = listOf(to.bySpelling().get(spelling));
            if (differ(before, after, sources, source -> exactValue(source, spelling))) {
                spellings.put(spelling, ConfigurationPropertyName.adapt(spelling, '.'));
            }
        }
    }

    private PropertyChanges(PropertyChanges other) {
        this.from = other.from;
        this.to = other.to;
        properties.addAll(other.properties);
        spellings.putAll(other.spellings);
    }

    /** Returns a copy in which an imported property also counts as changed if its placeholders refer to a changed one. */
    public PropertyChanges withReferrers(Function<String, Lookups> references) {
        PropertyChanges extended = new PropertyChanges(this);
        for (Definition each : isEmpty() ? List.<Definition>of() : to.referrers()) {
            if (!affecting(references.apply(each.spelling())).isEmpty()) {
                extended.properties.add(each.property());
                extended.spellings.put(each.spelling(), each.property());
            }
        }
        return extended;
    }

    public static <K> Set<K> union(Map<K, ?> first, Map<K, ?> second) {
        Set<K> keys = new HashSet<>(first.keySet());
        keys.addAll(second.keySet());
        return keys;
    }

    private static List<Definition> listOf(@Nullable Definition definition) {
        return definition == null ? List.of() : List.of(definition);
    }

    private static boolean differ(
            List<Definition> before,
            List<Definition> after,
            List<ConfigurationPropertySource> sources,
            Function<ConfigurationPropertySource, @Nullable Object> lookup) {
        return !Objects.equals(effective(before, sources, lookup), effective(after, sources, lookup));
    }

    /** Returns a value that is equal for two lists of definitions only if readers cannot distinguish them. */
    private static @Nullable Object effective(
            List<Definition> ours,
            List<ConfigurationPropertySource> sources,
            Function<ConfigurationPropertySource, @Nullable Object> lookup) {
        Definition first = ours.isEmpty() ? null : ours.get(0);
        for (ConfigurationPropertySource source : sources) {
            NamespaceSource imported = NamespaceSource.behind(source);
            if (imported == null) {
                Object other = lookup.apply(source);
                if (other != null) {
                    return other.toString();
                }
            } else if (first != null && first.key().namespace().equals(imported.namespace)) {
                break;
            }
        }
        if (first == null) {
            return null;
        }
        if (ours.size() == 1 && PropertyNames.listOf(first.property()).equals(first.property())) {
            return first.value();
        }
        // A list is taken from one source as a whole, so for an element it also matters where it is defined.
        Map<String, String> values = new TreeMap<>();
        ours.forEach(each -> values.put(each.spelling(), each.value()));
        return List.of(values, first.inShadowedList());
    }

    private static @Nullable Object relaxedValue(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return property == null ? null : property.getValue();
    }

    private static @Nullable Object exactValue(ConfigurationPropertySource source, String spelling) {
        Object exact = source.getUnderlyingSource() instanceof PropertySource<?> underlying
                ? underlying.getProperty(spelling)
                : null;
        ConfigurationPropertyName canonical = ConfigurationPropertyName.ofIfValid(spelling);
        return exact != null || canonical == null ? exact : relaxedValue(source, canonical);
    }

    public boolean isEmpty() {
        return properties.isEmpty() && spellings.isEmpty();
    }

    /** Returns the changed properties that were looked up. */
    public Set<ConfigurationPropertyName> affecting(Lookups lookups) {
        Set<ConfigurationPropertyName> found = new HashSet<>();
        properties.stream().filter(lookups::containsCanonical).forEach(found::add);
        spellings.forEach((spelling, property) -> {
            if (lookups.containsLiteral(spelling)) {
                found.add(property);
            }
        });
        return found;
    }

    /** Returns the changed properties at or under a name. A new spelling is a change, because map keys keep it. */
    public Set<ConfigurationPropertyName> under(ConfigurationPropertyName root) {
        Set<ConfigurationPropertyName> found = new HashSet<>();
        properties.stream()
                .filter(each -> PropertyNames.isAtOrUnder(root, each))
                .forEach(found::add);
        spellings.values().stream()
                .filter(each -> PropertyNames.isAtOrUnder(root, each))
                .forEach(found::add);
        return found;
    }

    /** Returns the changed inputs of something that binds {@code root} and resolved these placeholders. */
    public Set<ConfigurationPropertyName> affecting(ConfigurationPropertyName root, Lookups lookups) {
        Set<ConfigurationPropertyName> found = under(root);
        found.addAll(affecting(lookups));
        return found;
    }

    /** Returns the names, as written, whose value has changed. */
    public Set<String> names() {
        Set<String> names = new HashSet<>();
        spellings.forEach((spelling, property) -> {
            if (properties.contains(property) || !ConfigurationPropertyName.isValid(spelling)) {
                names.add(spelling);
            }
        });
        return names;
    }

    /** Returns the keys that define one of these properties differently in the two snapshots. */
    public Set<ImportedKey> keysChanging(Set<ConfigurationPropertyName> changed) {
        Set<ImportedKey> keys = new HashSet<>();
        for (ImportedKey key : from.byKey().differences(to.byKey())) {
            Map<String, Definition> before = from.byKey().getOrDefault(key, Map.of());
            Map<String, Definition> after = to.byKey().getOrDefault(key, Map.of());
            for (String spelling : union(before, after)) {
                Definition was = before.get(spelling);
                Definition now = after.get(spelling);
                Definition either = was == null ? now : was;
                if (either != null
                        && changed.contains(either.property())
                        && (was == null || now == null || !was.value().equals(now.value()))) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }
}
