package io.latchkey.microprofile;

import jakarta.annotation.Priority;
import java.io.Serial;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Finds the types that properties are read as. A source sees only the name and a converter only the type, so each
 * conversion is paired with its thread's last lookup. The converters behave like the built-in ones, and those of the
 * application take precedence. Public only for the service loader.
 */
public final class TypedReads {
    private static final int ABOVE_BUILT_IN = 2;

    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            Integer.class, Integer::valueOf,
            Long.class, Long::valueOf,
            Double.class, Double::valueOf,
            Duration.class, Duration::parse);

    /** Holds only JDK classes, so that a container's thread does not retain the application's class loader. */
    private static final ThreadLocal<Map.@Nullable Entry<String, Set<Class<?>>>> LAST_LOOKUP = new ThreadLocal<>();

    private TypedReads() {}

    /** @param types receives the type if this thread converts the value next */
    static void onLookup(String value, Set<Class<?>> types) {
        LAST_LOOKUP.set(Map.entry(value, types));
    }

    /** Returns whether a read as one of the observed types succeeds. */
    static boolean converts(Class<?> type, String text) {
        try {
            parse(type, text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static <T> @Nullable T parse(Class<T> type, String text) {
        try {
            return text.isBlank()
                    ? null
                    : type.cast(Objects.requireNonNull(PARSERS.get(type)).apply(text.strip()));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static <T> @Nullable T observe(Class<T> type, String text) {
        Map.Entry<String, Set<Class<?>>> lookup = LAST_LOOKUP.get();
        LAST_LOOKUP.set(null);
        T converted = parse(type, text);
        if (lookup != null && lookup.getKey().equals(text)) {
            lookup.getValue().add(type);
        }
        return converted;
    }

    /** Converts to {@link Integer}. */
    @Priority(ABOVE_BUILT_IN)
    public static final class ToInteger implements Converter<Integer> {
        @Serial
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Integer convert(String text) {
            return observe(Integer.class, text);
        }
    }

    /** Converts to {@link Long}. */
    @Priority(ABOVE_BUILT_IN)
    public static final class ToLong implements Converter<Long> {
        @Serial
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Long convert(String text) {
            return observe(Long.class, text);
        }
    }

    /** Converts to {@link Double}. */
    @Priority(ABOVE_BUILT_IN)
    public static final class ToDouble implements Converter<Double> {
        @Serial
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Double convert(String text) {
            return observe(Double.class, text);
        }
    }

    /** Converts to {@link Duration}. */
    @Priority(ABOVE_BUILT_IN)
    public static final class ToDuration implements Converter<Duration> {
        @Serial
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Duration convert(String text) {
            return observe(Duration.class, text);
        }
    }
}
