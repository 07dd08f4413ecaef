package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.internal.binding.ScalarConverter;
import io.latchkey.client.internal.binding.ValueConversionException;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and converts the values of a view on behalf of the application, and records each read. Thread-safe. */
final class ValueReader {
    // Applications configure the view's logger by name.
    private static final Logger LOG = LoggerFactory.getLogger(DefaultConfigView.class);
    private static final int SHOWN_MAX = 80;

    private final ConfigView view;
    private final LocalKeyTable store;
    private final KeyReads reads;
    private final RejectedValues rejections;
    private final boolean lastGood;
    /** Keys with non-text values, each with the last value that was logged. */
    private final Map<String, Long> omittedKeys = new ConcurrentHashMap<>();

    /** @param lastGood see {@link ViewOptions#lastGood} */
    ValueReader(ConfigView view, LocalKeyTable store, DeliveryReport report, boolean lastGood) {
        this.view = view;
        this.store = store;
        this.reads = report.reads;
        this.rejections = report.rejections;
        this.lastGood = lastGood;
    }

    /** Records the keys of the initial load as unread. */
    void loaded() {
        store.entries.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().zxid))
                .forEach(entry -> reads.changed(entry.getKey(), entry.getValue()));
    }

    /** Records changed keys as unread. Must precede their dispatch to listeners. */
    void changed(List<ConfigChange> changes) {
        for (ConfigChange change : changes) {

            reads.changed(change.key(), store.entries.get(change.key()));
        }
    }

    /** Records a read by a live handle, without a conversion. */
    void recordRead(String key) {
        reads.add(key, store.entries.get(key), KeyReads.Kind.PLAIN);
    }

    Optional<String> get(String key) {
        StoredValue value = lookUpText(key, KeyReads.Kind.WITHOUT_FALLBACK);
        return value == null || (lastGood && value.text == null)
                ? Optional.empty()
                : value.requireText(view.prefix(), key);
    }

    Optional<ConfigEntry> entry(String key) {
        return Optional.ofNullable(lookUpText(key, KeyReads.Kind.PLAIN))
                .map(value -> value.entry(view.prefix() + "/" + key));
    }

    /** A binary value is not refused here, because the caller may read its bytes next. */
    private @Nullable StoredValue lookUpText(String key, KeyReads.Kind kind) {
        StoredValue value = lookUp(key, kind);
        if (value != null
                && (value.cachedConversion(String.class) != null || (value.text == null && value.fault == null))) {
            return value;
        }
        value = require(key, String.class, value != null);
        if (value != null) {
            convert(key, value, String.class);
        }
        return value;
    }

    /** Requires the type of further values, and then returns the current one, which may have just changed. */
    private @Nullable StoredValue require(String key, Type type, boolean exists) {
        store.checks.require(key, type, exists);
        return store.entries.get(key);
    }

    /** Converts a value, or reports it as refused and returns null. Only the first read of a key can fail. */
    private @Nullable Object convert(String key, StoredValue value, Type type) {
        Object converted = value.convertTo(type);
        if (converted == null) {
            rejections.reject(type, key, value, value.whyNot(type));
        }
        return converted;
    }

    Optional<byte[]> getBytes(String key) {
        return Optional.ofNullable(lookUp(key, KeyReads.Kind.PLAIN)).map(StoredValue::toBytes);
    }

    /** Returns the current value on behalf of the application. */
    private @Nullable StoredValue lookUp(String key, KeyReads.Kind kind) {
        StoredValue value = store.entries.get(key);
        if (value == null) {
            requireRelease();
        }
        reads.add(key, value, value == null && store.ready.isDone() ? KeyReads.Kind.WHILE_ABSENT : kind);
        return value;
    }

    /** A view that has refused its initial load would otherwise serve fallbacks for as long as the value is published. */
    void requireRelease() {
        if (!lastGood && !store.ready.isDone()) {
            store.requireUsable(view.prefix());
        }
    }

    /** Records that the application has a copy of all values. */
    void recordReadOfAll() {
        reads.readsAll();
        store.checks.requireAllAsText();
    }

    Map<String, String> snapshot() {
        requireRelease();
        recordReadOfAll();
        Map<String, StoredValue> all = store.readConsistently(stamp -> new TreeMap<>(store.entries));
        Map<String, String> values = new TreeMap<>();
        all.forEach((key, value) -> {
            if (value.text != null) {
                values.put(key, value.text);
            } else if (!Objects.equals(omittedKeys.put(key, value.zxid), value.zxid)) {
                LOG.warn("skipping a key: {}", value.notTextMessage(view.prefix() + "/" + key));
            }
        });
        omittedKeys.keySet().retainAll(all.keySet());
        return values;
    }

    /** @param type the type of the fallback */
    @SuppressWarnings("unchecked")
    <T extends @Nullable Object> T read(String key, Type type, T fallback) {
        StoredValue value = lookUp(key, KeyReads.Kind.PLAIN);
        Object known = value == null ? null : value.cachedConversion(type); // Fast path, without allocation.
        if (known != null) {
            return (T) known;
        }
        value = require(key, type, value != null);
        if (value == null) {
            return fallback;
        }
        Object converted = convert(key, value, type);
        if (converted != null) {
            return (T) converted;
        } else if (!lastGood) {
            throw conversionError(key, value, type);
        } else if (value.markReported()) {
            LOG.warn("key {} of {}: the value {}; using the fallback", key, view, value.whyNot(type));
        }
        return fallback;
    }

    /**
     * Reports that the first use of a document has failed.
     *
     * @throws ConfigFormatException unless the application has asked for its fallbacks
     */
    void refuse(Object consumer, String key, ValueConversionException reason) {
        rejections.reject(consumer, key, store.entries.get(key), reason.getMessage());
        if (!lastGood) {
            throw new ConfigFormatException("key " + view.prefix() + "/" + key + ": " + reason.getMessage());
        }
        LOG.warn("key {} of {}: {}; using the fallback", key, view, reason.getMessage());
    }

    private ConfigFormatException conversionError(String key, StoredValue value, Type type) {
        String name = view.prefix() + "/" + key;
        String text = value.entry(name).value();
        String shown = value.secret ? "the value" : "'" + shortened(text) + "'";
        return new ConfigFormatException(
                "key " + name + ": " + shown + " is not " + ScalarConverter.expectedFormat(type)
                        + value.factoryReason(type),
                value.factoryException(type));
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
    }
}
