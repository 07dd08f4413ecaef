package io.latchkey.server.config.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.SyntaxFault;
import io.latchkey.server.config.format.YamlAmbiguityCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Splits a file into keys from which applications read the same properties.
 *
 * @param namespace the destination
 * @param existing the destination's keys, relative to the prefix that receives the file
 */
public record FileSplitter(String namespace, Collection<String> existing, ScalarMode scalars) {
    /** The maximum size of a file. */
    public static final int BYTES_MAX = 1_000_000;

    private static final int LINES_LISTED_MAX = 10;
    /** Invisible characters, and the full-width separators that an input method substitutes. */
    private static final Pattern MISTYPED = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}\\uFF1A\\uFF1D&&[^ ]]");
    /** Text that other formats strip from a value, but a properties file does not. */
    private static final Pattern LOOKS_LIKE_SYNTAX = Pattern.compile("^([\"']).*\\1$|\\h#\\h|^[\\h&&[^ \\t]]|\\h$");

    /** @throws ConversionException if the file is malformed or ambiguous */
    public SplitFile split(String fileName, FileFormat format, byte[] content) throws ConversionException {
        if (content.length > BYTES_MAX) {
            throw new ConversionException("the file exceeds the limit of " + BYTES_MAX + " bytes; use several files");
        }
        return ConversionException.withinBudget(() -> splitText(fileName, format, FileText.decode(content)));
    }

    private SplitFile splitText(String fileName, FileFormat format, String text) throws ConversionException {
        List<SyntaxFault> mistyped =
                format == FileFormat.YAML ? YamlAmbiguityCheck.mistypedSeparators(text) : List.of();
        if (!mistyped.isEmpty()) {
            throw new ConversionException(
                    mistyped.get(0).line(), mistyped.get(0).message());
        }
        List<Property> parsed = format.parse(text);
        if (parsed.isEmpty()) {
            throw new ConversionException("the file contains no properties");
        }
        List<Property> properties = distinct(format == FileFormat.YAML ? resolveScalars(parsed) : parsed);
        List<String> warnings = new ArrayList<>();
        String profile = PropertyNames.profileOf(fileName);
        if (profile != null && !namespace.endsWith("-" + profile)) {
            warnings.add("the file applies only to the profile '" + profile + "', but keys in '" + namespace
                    + "' apply to all profiles; to keep them separate, use the namespace '" + namespace + "-" + profile
                    + "'");
        }
        for (Property property : properties) {
            if (format == FileFormat.PROPERTIES
                    && LOOKS_LIKE_SYNTAX.matcher(property.value()).find()) {
                ExpansionBudget.chargeEntry(property.name(), "");
                warnings.add("line " + property.line() + ": the value of '" + property.name()
                        + "' includes quotes, a # comment or invisible spaces, as it does when Java reads the file");
            }
        }
        return new KeyLayout(namespace, existing, warnings).place(properties, Comments.read(format, text, parsed));
    }

    private List<Property> resolveScalars(List<Property> properties) throws ConversionException {
        List<Property> ambiguous =
                properties.stream().filter(FileSplitter::dependsOnReader).toList();
        if (scalars == ScalarMode.STRICT && !ambiguous.isEmpty()) {
            Property first = ambiguous.get(0);
            String others = ambiguous.stream()
                    .map(Property::line)
                    .distinct()
                    .skip(1)
                    .limit(LINES_LISTED_MAX)
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "));
            // The value is omitted, because it may be a secret.
            throw new ConversionException(
                    first.line(),
                    "the unquoted value of '" + first.name() + "' is ambiguous"
                            + (others.isEmpty() ? "" : " (other lines: " + others + ")")
                            + ": Spring Boot reads on as true, 010 as 8 and 1.10 as 1.1, but other clients read them as written;"
                            + " quote the value, or choose how to read unquoted values (CLI: --yaml-scalars spring or literal)");
        }
        return properties.stream()
                .map(each -> scalars == ScalarMode.LITERAL && dependsOnReader(each)
                        ? new Property(each.name(), each.literal(), each.literal(), each.line())
                        : each)
                .toList();
    }

    /** All readers agree on {@code null} and {@code True}. */
    private static boolean dependsOnReader(Property property) {
        return !property.value().isEmpty() && !property.value().equalsIgnoreCase(property.literal());
    }

    private static List<Property> distinct(List<Property> properties) throws ConversionException {
        Map<String, Property> byName = new LinkedHashMap<>();
        for (Property property : properties) {
            ExpansionBudget.chargeEntry(property.name(), "");
            validate(property);
            Property earlier = byName.putIfAbsent(property.name(), property);
            if (earlier != null && !earlier.value().equals(property.value())) {
                throw new ConversionException(
                        property.line(),
                        "'" + property.name() + "' has a different value on line " + earlier.line()
                                + "; remove one of them");
            }
        }
        return List.copyOf(byName.values());
    }

    private static void validate(Property property) throws ConversionException {
        Matcher mistyped = MISTYPED.matcher(property.name());
        if (mistyped.find()) {
            int character = mistyped.group().codePointAt(0);
            throw new ConversionException(
                    property.line(),
                    "a name must not contain U+%04X (%s); remove or replace it"
                            .formatted(character, Character.getName(character)));
        } else if (property.name().isBlank()) {
            throw new ConversionException(property.line(), "a property must have a name");
        } else if (!UTF_8.newEncoder().canEncode(property.value())) {
            throw new ConversionException(
                    property.line(),
                    "the value of '" + property.name()
                            + "' contains an unpaired surrogate; correct its Unicode escapes");
        }
    }
}
