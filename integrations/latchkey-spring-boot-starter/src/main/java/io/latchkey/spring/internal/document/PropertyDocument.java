package io.latchkey.spring.internal.document;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one property source: a file, one {@code ---} section of a file, or all keys that are not files.
 *
 * @param name the name of the property source
 * @param key the file, or null for the keys that are not files
 * @param profile the profile in the file name, or null
 */
public record PropertyDocument(
        String name,
        @Nullable String key,
        Map<String, Object> properties,
        ActivationCondition activation,
        @Nullable String profile) {

    /** Returns the property names, which the caller must not modify. */
    public String[] names() {
        return properties instanceof PlainProperties plain
                ? plain.names
                : properties.keySet().toArray(String[]::new);
    }

    /** Returns the value of a property for each key that defines it, highest precedence first. */
    public Map<String, Object> valuesOf(String property) {
        if (properties instanceof PlainProperties plain) {
            Map<String, Object> byKey = plain.values.get(property);
            return byKey == null ? Map.of() : byKey;
        }
        Object value = properties.get(property);
        return key == null || value == null ? Map.of() : Map.of(key, value);
    }

    /** Returns the key whose value a property has. */
    public String keyOf(String property) {
        return key != null
                ? key
                : valuesOf(property).keySet().stream().findFirst().orElse(property);
    }

    /** Returns the properties that another version of this document defines differently. */
    @SuppressWarnings("ReferenceEquality") // Comparing the content of an unchanged file would take as long as below.
    public Set<String> differences(PropertyDocument other) {
        if (properties instanceof PlainProperties ours && other.properties instanceof PlainProperties theirs) {
            return ours.values.differences(theirs.values);
        }
        Set<String> names = new HashSet<>();
        if (properties != other.properties) {
            names.addAll(properties.keySet());
            names.addAll(other.properties.keySet());
            names.removeIf(name -> valuesOf(name).equals(other.valuesOf(name)));
        }
        return names;
    }
}
