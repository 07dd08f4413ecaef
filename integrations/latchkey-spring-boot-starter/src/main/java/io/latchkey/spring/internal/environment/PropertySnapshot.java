package io.latchkey.spring.internal.environment;

import io.latchkey.client.internal.config.SharedMap;
import io.latchkey.spring.internal.document.ActivationCondition;
import io.latchkey.spring.internal.document.PropertyDocument;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The properties that the imported namespaces define at one moment, with placeholders unresolved. Immutable, and
 * compared by identity.
 *
 * <p>Precedence is decided separately for each <em>whole</em>, which is a list or a property outside lists. A snapshot
 * is therefore derived from its predecessor by indexing only the wholes that have changed.
 */
public final class PropertySnapshot {
    public static final PropertySnapshot EMPTY = new PropertySnapshot(
            Map.of(),
            SharedMap.empty(),
            SharedMap.empty(),
            SharedMap.empty(),
            SharedMap.empty(),
            SharedMap.empty(),
            SharedMap.empty());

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
            boolean inShadowedList) {

        /** Only the source with the keys that are not files has the name of the import. */
        public boolean isInFile() {
            return !source.equals(key.namespace().resource().toString());
        }

        public boolean hasPlaceholder() {
            return value.contains("${");
        }

        public boolean isAmong(Lookups lookups) {
            return lookups.containsCanonical(property) || lookups.containsLiteral(spelling);
        }

        /** @param first the source of highest precedence that defines a part of the same whole */
        private Definition rankedAfter(String first) {
            boolean shadowed =
                    !source.equals(first) && !PropertyNames.listOf(property).equals(property);
            return shadowed == inShadowedList ? this : new Definition(key, source, property, spelling, value, shadowed);
        }
    }

    /** The properties that one namespace has in one source. */
    private record Layer(String source, Namespace namespace) {}

    /** Highest precedence first. */
    private final Map<Layer, PropertyDocument> documents;

    private final SharedMap<ConfigurationPropertyName, List<Definition>> byWhole;
    private final SharedMap<ConfigurationPropertyName, List<Definition>> byProperty;
    private final SharedMap<String, Definition> bySpelling;
    private final SharedMap<String, Definition> referrers;
    private final SharedMap<ImportedKey, Map<String, Definition>> byKey;

    /** The number of definitions at or under each name. */
    private final SharedMap<ConfigurationPropertyName, Integer> counts;

    private PropertySnapshot(
            Map<Layer, PropertyDocument> documents,
            SharedMap<ConfigurationPropertyName, List<Definition>> byWhole,
            SharedMap<ConfigurationPropertyName, List<Definition>> byProperty,
            SharedMap<String, Definition> bySpelling,
            SharedMap<String, Definition> referrers,
            SharedMap<ImportedKey, Map<String, Definition>> byKey,
            SharedMap<ConfigurationPropertyName, Integer> counts) {
        this.documents = documents;
        this.byWhole = byWhole;
        this.byProperty = byProperty;
        this.bySpelling = bySpelling;
        this.referrers = referrers;
        this.byKey = byKey;
        this.counts = counts;
    }

    /**
     * Captures the sources as the calling thread sees them, so a staged change is included.
     *
     * @param sources highest precedence first
     */
    PropertySnapshot next(Collection<NamespaceSource> sources) {
        Map<Layer, PropertyDocument> now = new LinkedHashMap<>();
        sources.forEach(
                source -> now.compute(new Layer(source.getName(), source.namespace), (_, _) -> source.document()));
        if (!inOrder(documents, now).equals(inOrder(now, documents))) {
            return EMPTY.next(sources);
        }
        Map<ConfigurationPropertyName, List<Definition>> wholes = new HashMap<>();
        Set<List<String>> replaced = new HashSet<>();
        Set<Layer> layers = new HashSet<>(documents.keySet());
        layers.addAll(now.keySet());
        for (Layer layer : layers) {
            for (String spelling : differences(documents.get(layer), now.get(layer))) {
                replaced.add(List.of(layer.source(), spelling));
                define(layer, now.get(layer), spelling, wholes);
            }
        }
        Map<String, Integer> ranks = new HashMap<>();
        now.keySet().forEach(layer -> ranks.put(layer.source(), ranks.size()));
        wholes.forEach((whole, definitions) -> {
            definitionsOf(whole).stream()
                    .filter(each -> !replaced.contains(List.of(each.source(), each.spelling())))
                    .forEach(definitions::add);
            definitions.sort(Comparator.comparing((Definition each) -> ranks.getOrDefault(each.source(), 0))
                    .thenComparing(Definition::spelling));
            definitions.replaceAll(
                    each -> each.rankedAfter(definitions.getFirst().source()));
        });
        return with(now, wholes);
    }

    private static List<Layer> inOrder(Map<Layer, ?> layers, Map<Layer, ?> alsoIn) {
        return layers.keySet().stream().filter(alsoIn::containsKey).toList();
    }

    private static Collection<String> differences(@Nullable PropertyDocument before, @Nullable PropertyDocument now) {
        if (before == null) {
            return now == null ? List.of() : List.of(now.names());
        }
        return now == null ? List.of(before.names()) : now.differences(before);
    }

    private static void define(
            Layer layer,
            @Nullable PropertyDocument document,
            String spelling,
            Map<ConfigurationPropertyName, List<Definition>> wholes) {
        ConfigurationPropertyName property = ConfigurationPropertyName.adapt(spelling, '.');
        List<Definition> whole = wholes.computeIfAbsent(PropertyNames.listOf(property), _ -> new ArrayList<>(1));
        if (document != null && !spelling.startsWith(ActivationCondition.PREFIX)) {
            document.valuesOf(spelling)
                    .forEach((key, value) -> whole.add(new Definition(
                            new ImportedKey(layer.namespace(), key),
                            layer.source(),
                            property,
                            spelling,
                            NamespaceSource.plain(value),
                            false)));
        }
    }

    /** Returns a snapshot in which these wholes have other definitions, highest precedence first. */
    private PropertySnapshot with(
            Map<Layer, PropertyDocument> now, Map<ConfigurationPropertyName, List<Definition>> wholes) {
        Map<ConfigurationPropertyName, @Nullable List<Definition>> properties = new HashMap<>();
        Map<String, @Nullable Definition> spellings = new HashMap<>();
        Map<ImportedKey, Map<String, Definition>> keys = new HashMap<>();
        Map<ConfigurationPropertyName, Integer> numbers = new HashMap<>();
        wholes.forEach((whole, definitions) -> {
            for (Definition old : definitionsOf(whole)) {
                properties.put(old.property(), null);
                spellings.put(old.spelling(), null);
                keys.computeIfAbsent(old.key(), this::copyOf).remove(old.spelling());
                count(old.property(), -1, numbers);
            }
            for (Definition each : definitions) {
                List<Definition> top = properties.computeIfAbsent(each.property(), _ -> new ArrayList<>(1));
                if (spellings.putIfAbsent(each.spelling(), each) == null
                        && (top.isEmpty() || top.getFirst().source().equals(each.source()))) {
                    top.add(each);
                }
                keys.computeIfAbsent(each.key(), this::copyOf).putIfAbsent(each.spelling(), each);
                count(each.property(), 1, numbers);
            }
        });
        return new PropertySnapshot(
                now,
                byWhole.with(only(wholes, each -> !each.isEmpty())),
                byProperty.with(properties),
                bySpelling.with(spellings),
                referrers.with(only(spellings, Definition::hasPlaceholder)),
                byKey.with(only(keys, each -> !each.isEmpty())),
                counts.with(only(numbers, each -> each > 0)));
    }

    private Map<String, Definition> copyOf(ImportedKey key) {
        return new HashMap<>(byKey.getOrDefault(key, Map.of()));
    }

    private void count(ConfigurationPropertyName name, int change, Map<ConfigurationPropertyName, Integer> numbers) {
        numbers.compute(name, (_, number) -> (number == null ? counts.getOrDefault(name, 0) : number) + change);
        if (!name.isEmpty()) {
            count(name.getParent(), change, numbers);
        }
    }

    /** Turns the other changes into removals. */
    private static <K, V> Map<K, @Nullable V> only(Map<K, ? extends @Nullable V> changes, Predicate<V> wanted) {
        Map<K, @Nullable V> kept = new HashMap<>();
        changes.forEach((key, value) -> kept.put(key, value != null && wanted.test(value) ? value : null));
        return kept;
    }

    /** Returns a part for {@link PropertyChanges}, with the properties of these definitions. */
    public PropertySnapshot select(Collection<Definition> wanted) {
        Set<ConfigurationPropertyName> properties = new HashSet<>();
        wanted.forEach(each -> properties.add(each.property()));
        Map<ConfigurationPropertyName, List<Definition>> wholes = new HashMap<>();
        for (ConfigurationPropertyName property : properties) {
            wholes.computeIfAbsent(
                    PropertyNames.listOf(property),
                    whole -> definitionsOf(whole).stream()
                            .filter(each -> properties.contains(each.property()))
                            .toList());
        }
        return EMPTY.with(Map.of(), wholes);
    }

    /** Returns all definitions of a whole, highest precedence first. */
    public List<Definition> definitionsOf(ConfigurationPropertyName whole) {
        return byWhole.getOrDefault(whole, List.of());
    }

    /** Returns the definitions of a property and its descendants. Only a name with children requires a search. */
    public List<Definition> definitionsAtOrUnder(ConfigurationPropertyName root) {
        List<Definition> own = definitionsOf(root);
        return own.size() == counts.getOrDefault(root, 0)
                ? own
                : byWhole.values().stream()
                        .flatMap(List::stream)
                        .filter(each -> PropertyNames.isAtOrUnder(root, each.property()))
                        .toList();
    }

    /** Returns the definitions of the properties that were looked up. */
    public List<Definition> definitionsAmong(Lookups lookups) {
        return lookups.names().stream()
                .map(PropertyNames::listOf)
                .distinct()
                .flatMap(whole -> definitionsOf(whole).stream())
                .filter(each -> each.isAmong(lookups))
                .toList();
    }

    /** Returns the wholes that the other snapshot defines differently. */
    public Set<ConfigurationPropertyName> changedWholes(PropertySnapshot other) {
        return byWhole.differences(other.byWhole);
    }

    /** Returns whether a file lists the properties under a name differently, which a bound map shows in its order. */
    @SuppressWarnings("ReferenceEquality") // A file that has not changed is the same object.
    public boolean isReorderedSince(PropertySnapshot earlier, ConfigurationPropertyName root) {
        return documents.entrySet().stream().anyMatch(each -> {
            PropertyDocument now = each.getValue();
            PropertyDocument before = earlier.documents.getOrDefault(each.getKey(), now);
            return now != before && now.key() != null && !namesUnder(root, now).equals(namesUnder(root, before));
        });
    }

    private static List<ConfigurationPropertyName> namesUnder(ConfigurationPropertyName root, PropertyDocument file) {
        return Arrays.stream(file.names())
                .map(name -> ConfigurationPropertyName.adapt(name, '.'))
                .filter(root::isAncestorOf)
                .toList();
    }

    /** For each property, all its spellings in the source of highest precedence that defines it. */
    public SharedMap<ConfigurationPropertyName, List<Definition>> byProperty() {
        return byProperty;
    }

    /** For each spelling, the definition of highest precedence. */
    public SharedMap<String, Definition> bySpelling() {
        return bySpelling;
    }

    /** Returns the definitions in {@link #bySpelling} that have placeholders. */
    public Collection<Definition> referrers() {
        return referrers.values();
    }

    /** For each key, its active definitions by spelling, including those that other keys override. */
    public SharedMap<ImportedKey, Map<String, Definition>> byKey() {
        return byKey;
    }

    /** Returns whether the property or one of its descendants is defined. */
    public boolean definesAtOrUnder(ConfigurationPropertyName property) {
        return counts.containsKey(property);
    }
}
