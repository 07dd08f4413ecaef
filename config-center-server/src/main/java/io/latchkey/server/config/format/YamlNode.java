package io.latchkey.server.config.format;

import io.latchkey.server.config.format.PropertyParser.Shape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A YAML value, with its merge keys applied. An alias is the node to which it refers.
 *
 * @param value the null, Boolean, Number or String of a scalar
 * @param literal the text of a scalar
 * @param children the entries of a mapping, or the items of a sequence
 */
record YamlNode(Shape shape, @Nullable Object value, String literal, List<Child> children) {
    /**
     * @param key the text of its key; empty for a list item or a document
     * @param stringKey false for keys such as {@code 404}, {@code on} and {@code [a]}
     * @param line the 1-based line on which the key, item or document starts
     */
    record Child(String key, boolean stringKey, int line, YamlNode node) {}

    static YamlNode collection(Shape shape, List<Child> children) {
        return new YamlNode(shape, null, "", children);
    }

    /** Returns whether Spring Boot reads it as an empty string. */
    boolean isEmpty() {
        return shape != Shape.MAPPING && children.isEmpty() && (value == null || value.equals(""));
    }
}
