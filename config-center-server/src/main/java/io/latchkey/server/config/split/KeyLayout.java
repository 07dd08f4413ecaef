package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.ValueFormat;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Assigns the properties of one file to keys. A key has its property's name unless applications would misread it. */
final class KeyLayout {
    private static final Pattern FILE_STEM = Pattern.compile("\\w[\\w.-]{0,100}(?<!\\.)");
    private static final Pattern ONE_TERMINATED_LINE = Pattern.compile("[^\\r\\n]*+[\\r\\n]++");

    private final String namespace;
    /** The destination's keys by property name. Of several keys for one property, the last takes precedence. */
    private final Map<String, String> existing = new TreeMap<>();

    private final List<String> warnings;

    /** @param warnings receives the warnings */
    KeyLayout(String namespace, Collection<String> keys, List<String> warnings) {
        this.namespace = namespace;
        this.warnings = warnings;
        keys.stream()
                .filter(key -> !PropertyNames.isFile(key))
                .sorted()
                .forEach(key -> existing.put(PropertyNames.ofKey(key), key));
    }

    SplitFile place(List<Property> properties, Map<String, String> comments) throws ConversionException {
        Set<String> unsplittable = properties.stream()
                .map(Property::name)
                .filter(name -> name.contains("/") || new ConfigKey(namespace, keyOf(name)).validationError() != null)
                .map(PropertyNames::unit)
                .collect(Collectors.toSet());
        // The order of rules such as access[/public/**] and access[**] matters, and only a document keeps it.
        Set<String> orderedMaps = unsplittable.stream()
                .filter(unit -> unit.contains("["))
                .map(KeyLayout::mapOf)
                .collect(Collectors.toSet());
        Set<String> existingUnits =
                existing.keySet().stream().map(PropertyNames::unit).collect(Collectors.toSet());
        Map<String, String> values = new TreeMap<>();
        Map<String, String> descriptions = new TreeMap<>();
        Map<String, Map<String, String>> files = new TreeMap<>();
        for (Property property : properties) {
            String name = property.name();
            String unit = PropertyNames.unit(name);
            if (unsplittable.contains(unit) || (orderedMaps.contains(mapOf(unit)) && !existingUnits.contains(unit))) {
                addToFile(property, files);
                continue;
            }
            String key = keyOf(name);
            warnOfDifferences(property, key);
            values.put(key, property.value());
            String comment = comments.get(name);
            if (comment != null) {
                descriptions.put(key, comment);
            }
        }
        rejectLeftoverItems(properties, values.keySet());
        files.forEach((key, content) -> values.put(key, PropertiesWriter.write(content, comments)));
        return new SplitFile(values, descriptions, properties.size(), List.copyOf(warnings));
    }

    /** Returns the name up to and including its first bracket, or nothing. */
    private static String mapOf(String name) {
        return name.substring(0, name.indexOf('[') + 1);
    }

    /** A key such as {@code level.org.yaml} would be a document. {@code level.org/yaml} is the same property. */
    private String keyOf(String name) {
        ValueFormat implied = ValueFormat.ofKey(name);
        int dot = name.lastIndexOf('.');
        return existing.getOrDefault(
                name,
                implied == ValueFormat.ANY || implied == ValueFormat.TEXT
                        ? name
                        : name.substring(0, dot) + "/" + name.substring(dot + 1));
    }

    /** The file is named after the property, so that the splits of different files do not overwrite each other. */
    private void addToFile(Property property, Map<String, Map<String, String>> files) {
        String unit = PropertyNames.unit(property.name());
        Matcher stem = FILE_STEM.matcher(unit);
        // After a hyphen, the rest of a file's name can be read as a profile.
        String key = (stem.lookingAt() ? stem.group().replace('-', '_') : "other") + ".properties";
        if (!files.containsKey(key)) {
            warn(
                    property,
                    "'" + unit + "' is stored in the document '" + key
                            + "', because a key cannot represent a name with a slash or a forbidden character;"
                            + " Spring Boot reads it as before, but other clients must read that document");
        }
        files.computeIfAbsent(key, first -> new LinkedHashMap<>()).put(property.name(), property.value());
    }

    private void warnOfDifferences(Property property, String key) {
        if (!key.equals(property.name()) && !existing.containsKey(property.name())) {
            warn(
                    property,
                    "'" + property.name() + "' becomes the key '" + key
                            + "', because its name ends in a file extension; Spring Boot and bound records read it as before");
        }
        if (ONE_TERMINATED_LINE.matcher(property.value()).matches()) {
            warn(
                    property,
                    "the value of '" + property.name()
                            + "' is one line with a final line break, which Spring Boot strips from a key");
        }
    }

    /** An import deletes no keys, so a shorter list would keep the remaining items of the longer one. */
    private void rejectLeftoverItems(List<Property> properties, Set<String> keys) throws ConversionException {
        Map<String, List<String>> leftovers = existing.values().stream()
                .filter(key -> !keys.contains(key))
                .collect(Collectors.groupingBy(key -> PropertyNames.unit(PropertyNames.ofKey(key))));
        for (Property property : properties) {
            String list = PropertyNames.unit(property.name());
            List<String> items = leftovers.get(list);
            if (items != null) {
                throw new ConversionException(
                        property.line(),
                        "the list '" + list
                                + "' would be mixed with existing keys that the file lacks; delete them first: "
                                + String.join(", ", items));
            }
        }
    }

    private void warn(Property property, String message) {
        ExpansionBudget.chargeEntry(message, "");
        warnings.add("line " + property.line() + ": " + message);
    }
}
