package io.latchkey.server.config.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.ValueFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The format of a file that can be split into keys. */
public enum FileFormat {
    PROPERTIES,
    YAML,
    JSON,
    ENV;

    /** Lists the formats in messages. */
    public static final String NAMES = "properties, yaml, json or env";

    /** Returns the name used in options and requests, which is also the file extension. */
    public String externalName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns null if the name is unknown. */
    public static @Nullable FileFormat fromName(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "properties" -> PROPERTIES;
            case "yaml", "yml" -> YAML;
            case "json" -> JSON;
            case "env" -> ENV;
            default -> null;
        };
    }

    /** Returns the format that a name such as {@code app.yml} or {@code .env.local} implies, or null. */
    public static @Nullable FileFormat ofFile(String name) {
        int dot = name.lastIndexOf('.');
        FileFormat format = dot < 0 ? null : fromName(name.substring(dot + 1));
        return format == null && name.startsWith(".env.") ? ENV : format;
    }

    /** Returns the properties in file order, including duplicates. All of them must apply unconditionally. */
    List<Property> parse(String text) throws ConversionException {
        List<Property> properties = switch (this) {
            case PROPERTIES -> onlyDocument(ValueFormat.PROPERTIES, text);
            case YAML -> onlyDocument(ValueFormat.YAML, text);
            case JSON -> onlyDocument(ValueFormat.JSON, text);
            case ENV -> EnvFile.parse(text);
        };
        for (Property property : properties) {
            if (PropertyNames.isActivation(property.name())) {
                throw new ConversionException(
                        property.line(),
                        "'" + property.name()
                                + "' makes the document conditional; move each profile to its own namespace, or keep the file as one key");
            }
        }
        return properties;
    }

    private static List<Property> onlyDocument(ValueFormat format, String text) throws ConversionException {
        List<Property> found = List.of();
        try {
            for (PropertyParser.Document document : PropertyParser.parse(format, text.getBytes(UTF_8))) {
                if (document.properties().isEmpty()) {
                    continue;
                }
                int line = document.properties().get(0).line();
                if (document.shape() != PropertyParser.Shape.MAPPING) {
                    throw new ConversionException(
                            line, "the document must map names to values, but is a list or a single value");
                } else if (!found.isEmpty()) {
                    throw new ConversionException(
                            line,
                            "a second document starts here; move each profile to its own namespace, or keep the file as one key");
                }
                found = document.properties();
            }
        } catch (MalformedValueException e) {
            throw new ConversionException(
                    e.fault().location() + ": " + e.fault().message() + FileText.spaceHint(text));
        }
        return found;
    }

    /** @param comments one line of text by property name; JSON omits them */
    String write(Map<String, String> properties, Map<String, String> comments) throws ConversionException {
        return switch (this) {
            case PROPERTIES -> PropertiesWriter.write(properties, comments);
            case YAML -> YamlWriter.write(properties, comments);
            case JSON -> JsonWriter.write(properties);
            case ENV -> EnvFile.write(properties, comments);
        };
    }
}
