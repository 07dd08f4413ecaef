package io.latchkey.spring.internal.environment;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.core.convert.support.ConfigurableConversionService;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.format.support.FormattingConversionService;

/**
 * Records the types that are passed to {@link Environment#getProperty(String, Class)}. A property source sees only the
 * name and a conversion service only the type, so each conversion is paired with its thread's last lookup. Thread-safe.
 */
public final class TypedReads {
    private static final int READS_MAX = 10_000;

    /** A read that succeeded. */
    public record Read(String name, Class<?> type) {
        /** Returns whether the current value, if any, converts. Spring converts an empty number to null. */
        public boolean converts(Environment environment) {
            try {
                return environment.getProperty(name, type) != null || !environment.containsProperty(name);
            } catch (ConversionException | IllegalArgumentException e) {
                return false;
            }
        }
    }

    // These hold only JDK classes, so that a container's thread does not retain the application's class loader.
    @SuppressWarnings("ThreadLocalUsage") // Each application has its own lookups.
    private final ThreadLocal<@Nullable String> lastLookup = new ThreadLocal<>();

    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable List<Object>> lastFailure = new ThreadLocal<>();

    private final Set<Read> reads = ConcurrentHashMap.newKeySet();

    /** The properties for which the application tries another type if one fails. */
    private final Set<String> probed = ConcurrentHashMap.newKeySet();

    private final Consumer<Runnable> muted;
    private final Runnable onProbed;

    /**
     * @param muted runs a task whose lookups are not recorded
     * @param onProbed called when a read no longer counts
     */
    TypedReads(Consumer<Runnable> muted, Runnable onProbed) {
        this.muted = muted;
        this.onProbed = onProbed;
    }

    /** Starts observing an environment. */
    public void install(ConfigurableEnvironment environment) {
        environment.setConversionService(new Observer(environment));
    }

    /** Returns the reads that a new instance would fail on if their values did not convert. */
    public List<Read> all() {
        return reads.stream().filter(read -> !probed.contains(read.name())).toList();
    }

    /** @param name null for a lookup by the starter */
    void onLookup(@Nullable String name) {
        lastLookup.set(name);
    }

    /** Delegates to the original service. It extends the same class, to which applications may cast it. */
    private final class Observer extends FormattingConversionService {
        private final Environment environment;

        private final ConfigurableConversionService original;

        Observer(ConfigurableEnvironment environment) {
            this.environment = environment;

            this.original = environment.getConversionService();
        }

        @Override
        public <T> @Nullable T convert(@Nullable Object source, Class<T> type) {
            String name = lastLookup.get();
            lastLookup.set(null);
            if (name == null || source == null) {
                return original.convert(source, type);
            }
            List<Object> attempt = List.of(name, source.toString());
            boolean retry = attempt.equals(lastFailure.get());
            lastFailure.set(attempt);
            T converted = original.convert(source, type);
            lastFailure.set(null);
            if (retry && probed.size() < READS_MAX && probed.add(name)) {
                onProbed.run();
            } else if (converted != null && type != String.class && type != Object.class) {
                add(new Read(name, type), source);
            }
            return converted;
        }

        @Override
        public @Nullable Object convert(@Nullable Object source, @Nullable TypeDescriptor from, TypeDescriptor to) {
            return original.convert(source, from, to);
        }

        /** The last lookup may have been for a placeholder that is only a part of the value. */
        private void add(Read read, Object source) {
            if (reads.size() < READS_MAX && !reads.contains(read)) {
                muted.accept(() -> {
                    if (read.converts(environment)
                            && source.equals(environment.getProperty(read.name(), Object.class))) {
                        reads.add(read);
                    }
                });
            }
        }

        @Override
        public boolean canConvert(@Nullable TypeDescriptor from, TypeDescriptor to) {
            return original.canConvert(from, to);
        }

        @Override
        public void addConverter(GenericConverter converter) {
            original.addConverter(converter);
        }

        @Override
        public void removeConvertible(Class<?> from, Class<?> to) {
            original.removeConvertible(from, to);
        }
    }
}
