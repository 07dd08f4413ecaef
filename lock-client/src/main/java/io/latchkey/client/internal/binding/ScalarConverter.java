package io.latchkey.client.internal.binding;

import io.latchkey.client.ByteSize;
import io.latchkey.protocol.DurationText;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts text to scalar values. Thread-safe. */
public final class ScalarConverter {
    private static final Pattern INTEGER = Pattern.compile("\\s*([+-]?\\d+)\\s*");
    private static final Pattern NUMBER = Pattern.compile("\\s*([+-]?(\\d++\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?)\\s*");
    private static final Pattern BOOLEAN = Pattern.compile("(?i)\\s*(true|false)\\s*");

    private static final Map<Class<?>, Function<String, @Nullable Object>> PARSERS = Map.of(
            String.class, text -> text,
            Integer.class, text -> Integer.valueOf(match(INTEGER, text)),
            Long.class, text -> Long.valueOf(match(INTEGER, text)),
            Double.class, ScalarConverter::parseDouble,
            Boolean.class, text -> Boolean.valueOf(match(BOOLEAN, text)),
            Duration.class, DurationText::parse,
            ByteSize.class, ByteSize::of,
            Path.class, text -> Path.of(text.strip()),
            URI.class, text -> URI.create(text.strip()));
    private static final Map<Class<?>, String> EXPECTED_FORMATS = Map.of(
            Integer.class, "a 32-bit integer",
            Long.class, "a 64-bit integer",
            Double.class, "a number",
            Boolean.class, "true or false",
            Duration.class, "a duration such as 250ms, 2s, 5m, 1h, 7d or PT1M30S",
            ByteSize.class, "a size such as 64KB, 10MB or 2GB");
    private static final Map<Class<?>, Class<?>> BOXES = Map.of(
            int.class, Integer.class, long.class, Long.class, double.class, Double.class, boolean.class, Boolean.class);

    private ScalarConverter() {}

    /** Returns the boxed type that {@link #parse} produces, such as Integer for {@code int}. */
    @SuppressWarnings("unchecked") // The type argument of int.class is Integer.
    public static <T> Class<T> boxed(Class<T> type) {
        return (Class<T>) BOXES.getOrDefault(type, type);
    }

    /** Returns whether the type is a supported scalar type. */
    public static boolean supports(Class<?> type) {
        return isBuiltIn(type) || factory(type) != null;
    }

    /** Returns whether the type is supported without a factory method. */
    public static boolean isBuiltIn(Class<?> type) {
        return PARSERS.containsKey(boxed(type)) || type.isEnum();
    }

    /**
     * Converts text.
     *
     * @param type a boxed type
     * @return null if the text is invalid for the type
     * @throws FactoryMethodException if the type's own method rejects the text
     * @throws IllegalArgumentException if the type is not supported
     */
    public static @Nullable Object parse(String text, Class<?> type) {
        Function<String, @Nullable Object> parser = PARSERS.get(type);
        try {
            if (parser != null) {
                return parser.apply(text);
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null;
        }
        if (type.isEnum()) {
            return parseEnum(text.strip(), type);
        }
        Method factory = factory(type);
        if (factory == null) {
            throw new IllegalArgumentException("cannot convert to " + type.getName());
        }
        try {
            return factory.invoke(null, text.strip());
        } catch (InvocationTargetException e) {
            throw new FactoryMethodException(factory, text.strip(), Objects.requireNonNullElse(e.getCause(), e));
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException("cannot convert to " + type.getName() + " because it is not public", e);
        }
    }

    /**
     * Converts to a type that {@link #supports} accepts, or to a {@link ListParser}. Returns null if the text is invalid.
     */
    public static @Nullable Object parse(String text, Type type) {
        return type instanceof ListParser list ? list.parse(text) : parse(text, boxed((Class<?>) type));
    }

    /** Describes the expected format, for messages. */
    public static String expectedFormat(Type type) {
        if (!(type instanceof Class<?> known)) {
            return type.toString();
        }
        Class<?> boxed = boxed(known);
        return boxed.isEnum()
                ? "one of " + Arrays.toString(boxed.getEnumConstants())
                : EXPECTED_FORMATS.getOrDefault(boxed, "a " + boxed.getSimpleName());
    }

    /** Returns a short type name for messages. */
    public static String nameOf(Type type) {
        return type instanceof Class<?> known ? known.getSimpleName() : type.toString();
    }

    /** Returns the class's static factory method for text, such as that of LocalDate. */
    private static @Nullable Method factory(Class<?> type) {
        return Stream.of("of", "valueOf", "parse")
                .flatMap(name -> Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name) && isFactory(method, type)))
                .findFirst()
                .orElse(null);
    }

    private static boolean isFactory(Method method, Class<?> type) {
        return Modifier.isStatic(method.getModifiers())
                && method.getReturnType() == type
                && method.getParameterCount() == 1
                && method.getParameterTypes()[0].isAssignableFrom(String.class)
                && method.getParameterTypes()[0] != Object.class;
    }

    /** Returns the first group. The JDK's parsers accept more than the clients in other languages do. */
    private static String match(Pattern form, String text) {
        Matcher matcher = form.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("must match " + form);
        }
        return matcher.group(1);
    }

    private static Object parseDouble(String text) {
        double number = Double.parseDouble(match(NUMBER, text));
        if (Double.isInfinite(number)) {
            throw new IllegalArgumentException("must be finite");
        }
        return number;
    }

    private static @Nullable Object parseEnum(String text, Class<?> type) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        return null;
    }
}
