package io.latchkey.spring.internal.environment;

import io.latchkey.spring.internal.document.ActivationCondition;
import io.latchkey.spring.internal.document.PropertyDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The properties that the imported namespaces define at one moment, with placeholders unresolved. Immutable, and
 * compared by identity.
 */
public final class PropertySnapshot {
    /**
     * One property as one key defines it.
     *
     * @param source the name of the property source
     * @param spelling the property name as written
     * @param inShadowedList whether this is a list element and a source of higher precedence defines that list
     */
    public record Definition(
            ImportedKey key,
            String source,
            ConfigurationPropertyName property,
            String spelling,
            String value,
            boolean inShadowedList) {}

    /** For each property, all its spellings in the source of highest precedence that defines it. */
    private final Map<ConfigurationPropertyName, List<Definition>> byProperty = new HashMap<>();

    private final Map<String, Definition> bySpelling = new HashMap<>();
    private final Map<ImportedKey, Map<String, Definition>> byKey = new HashMap<>();

    /** Every defined property and all its ancestors. */
    private final Set<ConfigurationPropertyName> paths = new HashSet<>();

    /** Captures the sources as the calling thread sees them, so a staged change is included. */
    public PropertySnapshot(ConfigurableEnvironment environment, Collection<ImportedNamespace> namespaces) {
        Set<NamespaceSource> sources = new LinkedHashSet<>(NamespaceSource.in(environment));
        namespaces.forEach(namespace -> sources.addAll(namespace.sources()));
        Set<ConfigurationPropertyName> higher = new HashSet<>();
        for (NamespaceSource source : sources) {
            PropertyDocument document = source.document();
            if (document != null) {
                add(source, document, higher);
            }
        }
    }

    private PropertySnapshot() {}

    /** Returns a part for {@link PropertyChanges}. It has only {@link #byProperty} and {@link #bySpelling}. */
    public PropertySnapshot select(Predicate<Definition> wanted) {
        PropertySnapshot part = new PropertySnapshot();
        bySpelling.forEach((spelling, definition) -> {
            if (wanted.test(definition)) {
                part.bySpelling.put(spelling, definition);
                part.byProperty.computeIfAbsent(definition.property(), byProperty::get);
            }
        });
        return part;
    }

    private void add(NamespaceSource source, PropertyDocument document, Set<ConfigurationPropertyName> higher) {
        List<ConfigurationPropertyName> defined = new ArrayList<>();
        document.properties().forEach((spelling, value) -> {
            if (spelling.startsWith(ActivationCondition.PREFIX)) {
                return;
            }
            ConfigurationPropertyName property = ConfigurationPropertyName.adapt(spelling, '.');
            ConfigurationPropertyName list = listOf(property);
            Definition definition = new Definition(
                    new ImportedKey(source.namespace, document.keyOf(spelling)),
                    source.getName(),
                    property,
                    spelling,
                    NamespaceSource.plain(value),
                    higher.contains(list) && !list.equals(property));
            defined.add(list);
            bySpelling.putIfAbsent(spelling, definition);
            byKey.computeIfAbsent(definition.key(), key -> new HashMap<>()).putIfAbsent(spelling, definition);
            List<Definition> top = byProperty.computeIfAbsent(property, name -> new ArrayList<>(1));
            if (top.isEmpty() || top.get(0).source().equals(definition.source())) {
                top.add(definition);
            }
            ConfigurationPropertyName path = property;
            while (paths.add(path) && !path.isEmpty()) {
                path = path.getParent();
            }
        });
        higher.addAll(defined);
    }

    /** Returns the outermost list that contains the property, or the property itself if it is not in a list. */
    public static ConfigurationPropertyName listOf(ConfigurationPropertyName property) {
        for (int i = 0; i < property.getNumberOfElements(); i++) {
            if (property.isNumericIndex(i)) {
                return property.chop(i);
            }
        }
        return property;
    }

    public Map<ConfigurationPropertyName, List<Definition>> byProperty() {
        return byProperty;
    }

    public Map<String, Definition> bySpelling() {
        return bySpelling;
    }

    /** For each key, its active definitions by spelling, including those that other keys override. */
    public Map<ImportedKey, Map<String, Definition>> byKey() {
        return byKey;
    }

    /** Returns whether the property or one of its descendants is defined. */
    public boolean definesAtOrUnder(ConfigurationPropertyName property) {
        return paths.contains(property);
    }
}
