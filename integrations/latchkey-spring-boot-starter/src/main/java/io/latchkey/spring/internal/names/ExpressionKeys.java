package io.latchkey.spring.internal.names;

import java.lang.reflect.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** Converts the values of {@code @Locked} expressions to text. */
public final class ExpressionKeys {
    private static final ConversionService CONVERSIONS = DefaultConversionService.getSharedInstance();
    private static final int NESTING_MAX = 8;

    private ExpressionKeys() {}

    /** Returns the text of a value for which {@link #unstableType} found nothing. */
    public static String of(Object value) {
        return canonical(value, 0, true);
    }

    /**
     * Returns the value's usual text, with sets and maps sorted and dates in UTC.
     *
     * @param converted false inside a value that prints its contents with {@code toString}
     */
    private static String canonical(@Nullable Object value, int depth, boolean converted) {
        if (value == null || !varies(value, depth)) {
            return converted ? text(value) : String.valueOf(value);
        }
        return switch (value) {
            case Date date -> utc(date);
            case Calendar calendar -> calendar.toInstant().toString();
            case Map<?, ?> map ->
                sorted(map.keySet(), depth)
                        .map(key -> canonical(key, depth + 1, false) + "=" + canonical(map.get(key), depth + 1, false))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Set<?> set -> joined(sorted(set, depth), depth, converted);
            case Collection<?> elements -> joined(elements.stream(), depth, converted);
            default ->
                value.getClass().isArray()
                        ? joined(contents(value).stream(), depth, converted)
                        : withCanonicalParts(value, depth);
        };
    }

    private static String joined(Stream<?> elements, int depth, boolean converted) {
        List<String> texts = elements.map(element -> canonical(element, depth + 1, converted))
                .toList();
        return converted ? String.join(",", texts) : texts.toString();
    }

    private static String withCanonicalParts(Object value, int depth) {
        Map<String, String> replacements = new TreeMap<>(Comparator.reverseOrder()); // Longer matches come first.
        printedParts(value)
                .forEach((label, part) -> replacements.put(label + part, label + canonical(part, depth + 1, false)));
        // One pass, because the text of one part can occur within another.
        return Pattern.compile(
                        replacements.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")))
                .matcher(value.toString())
                .replaceAll(match -> Matcher.quoteReplacement(replacements.getOrDefault(match.group(), match.group())));
    }

    /** Returns whether equal values can have different texts. */
    private static boolean varies(@Nullable Object value, int depth) {
        if (value == null || depth > NESTING_MAX) {
            return false;
        }
        return value instanceof Date
                || value instanceof Calendar
                || value instanceof Set<?>
                || value instanceof Map<?, ?>
                || contents(value).stream().anyMatch(part -> varies(part, depth + 1));
    }

    @SuppressWarnings("JavaUtilDate") // java.sql.Date does not support toInstant()
    private static String utc(Date date) {
        return Instant.ofEpochMilli(date.getTime()).toString();
    }

    /** Uses the natural order where there is one, which keeps the name of a {@code TreeSet} or {@code EnumSet}. */
    private static Stream<?> sorted(Set<?> set, int depth) {
        List<Object> elements = new ArrayList<>(set);
        elements.sort(Comparator.comparing(element -> canonical(element, depth + 1, false)));
        boolean comparable = elements.stream().allMatch(Comparable.class::isInstance)
                && elements.stream()
                                .map(element -> element instanceof Enum<?> constant
                                        ? constant.getDeclaringClass()
                                        : element.getClass())
                                .distinct()
                                .count()
                        == 1;
        return comparable ? elements.stream().sorted() : elements.stream();
    }

    /** Prefers Spring's conversion, which SpEL applies, and falls back to {@code toString} where it has none. */
    private static String text(@Nullable Object value) {
        if (value == null || !CONVERSIONS.canConvert(value.getClass(), String.class)) {
            return String.valueOf(value);
        }
        try {
            return String.valueOf(CONVERSIONS.convert(value, String.class));
        } catch (ConversionException e) {
            if (!(value instanceof Collection<?>) && !value.getClass().isArray()) {
                return value.toString();
            }
            return contents(value).stream().map(ExpressionKeys::text).collect(Collectors.joining(","));
        }
    }

    /** Returns a type within the value whose text is an identity hash code, and so differs for equal keys. */
    public static Optional<Class<?>> unstableType(Object value) {
        return unstableType(value, 0, true);
    }

    /** @param expandsArrays false inside a value whose {@code toString} would print an array's identity */
    private static Optional<Class<?>> unstableType(Object value, int depth, boolean expandsArrays) {
        Class<?> type = value.getClass();
        boolean expanded = expandsArrays && (type.isArray() || value instanceof Collection<?>);
        if (!expanded && (type.isArray() || hasIdentityText(type))) {
            return Optional.of(type);
        }
        return depth == NESTING_MAX
                ? Optional.empty()
                : contents(value).stream()
                        .filter(Objects::nonNull)
                        .flatMap(element -> unstableType(element, depth + 1, expanded).stream())
                        .findFirst();
    }

    private static boolean hasIdentityText(Class<?> type) {
        var toString = ReflectionUtils.findMethod(type, "toString");
        return toString == null || toString.getDeclaringClass() == Object.class;
    }

    /** Returns the values that the text of this one includes. */
    private static List<?> contents(Object value) {
        if (value.getClass().isArray()) {
            return Arrays.asList(ObjectUtils.toObjectArray(value));
        }
        return switch (value) {
            case Collection<?> elements -> new ArrayList<>(elements);
            case Map<?, ?> map -> List.of(new ArrayList<>(map.keySet()), new ArrayList<>(map.values()));
            case CharSequence _, Number _ -> List.of();
            default -> new ArrayList<>(printedParts(value).values());
        };
    }

    /**
     * Returns the parts that {@code toString} prints, by the text that precedes them. Records, Kotlin data classes and
     * Lombok print {@code name=value}. Other fields are not touched, because they may be lazily loaded.
     */
    private static Map<String, Object> printedParts(Object value) {
        Map<String, Object> printed = new TreeMap<>();
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(content -> printed.put("Optional[", content));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            printed.put("", entry.getKey());
            printed.put("=", entry.getValue());
        }
        String text = value.toString();
        for (Field field : KeyFields.of(value.getClass())) {
            String label = field.getName() + "=";
            Object content = text.contains(label) ? ReflectionUtils.getField(field, value) : null;
            if (content != null && text.contains(label + content)) {
                printed.put(label, content);
            }
        }
        return printed;
    }
}
