package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses a YAML, properties or JSON value into properties, as Spring Boot does. Time and memory are bounded. */
public final class PropertyParser {
    /** The property name of a YAML or JSON document that is not a mapping. */
    static final String ROOT = "document";

    private static final String CIPHER = "{cipher}";

    private PropertyParser() {}

    /** The top level of a document. */
    public enum Shape {
        MAPPING,
        SEQUENCE,
        /** In a properties file: a single entry whose name is followed by neither {@code =} nor {@code :}. */
        SCALAR
    }

    /** @param properties in file order, including those that a later one with the same name overrides */
    public record Document(Shape shape, List<Property> properties) {
        public Document {
            properties = List.copyOf(properties);
        }

        /** Returns the last value of each name. */
        public Map<String, String> values() {
            Map<String, String> values = new LinkedHashMap<>();
            properties.forEach(property -> values.put(property.name(), property.value()));
            return values;
        }
    }

    public static boolean supports(ValueFormat format) {
        return format == ValueFormat.YAML || format == ValueFormat.PROPERTIES || format == ValueFormat.JSON;
    }

    /**
     * Returns the documents of a value, without empty YAML documents.
     *
     * @throws MalformedValueException if the value is not well-formed UTF-8 text, or expands beyond the limits
     */
    public static List<Document> parse(ValueFormat format, byte[] value) throws MalformedValueException {
        try {
            return ExpansionBudget.document(() -> flatten(format, value));
        } catch (ExpansionBudget.ExceededException e) {
            if (!e.isPermanent()) {
                throw e; // Another server, or this one later, can parse the value.
            }
            throw new MalformedValueException(1, String.valueOf(e.getMessage()));
        }
    }

    private static List<Document> flatten(ValueFormat format, byte[] value) throws MalformedValueException {
        // YAML is checked while it is parsed.
        SyntaxFault fault =
                SyntaxValidator.faultWithinBudget(format == ValueFormat.YAML ? ValueFormat.TEXT : format, value);
        if (fault != null) {
            throw new MalformedValueException(fault);
        }
        ExpansionBudget.charge(value.length);
        String text = Objects.requireNonNull(SyntaxValidator.text(value));
        return switch (format) {
            case YAML -> YamlFlattener.parse(text);
            case JSON -> List.of(JsonFlattener.parse(text));
            case PROPERTIES -> PropertiesScanner.parse(text);
            default -> throw new IllegalArgumentException(format + " has no properties");
        };
    }

    /** Returns whether the value is encrypted as a whole, so that only its readers can parse it. */
    static boolean isEncrypted(byte @Nullable [] value) {
        return value != null
                && new String(value, 0, Math.min(value.length, CIPHER.length()), StandardCharsets.UTF_8).equals(CIPHER);
    }

    static String childName(String path, String name) {
        return path.isBlank() ? name : name.startsWith("[") ? path + name : path + "." + name;
    }
}
