package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigDocument;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.Registration;
import io.latchkey.client.internal.binding.DocumentParser;
import io.latchkey.client.internal.binding.PropertyTree;
import io.latchkey.client.internal.binding.RecordBinder;
import io.latchkey.client.internal.binding.ValueConversionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A key whose value is a document, reparsed when it changes. Thread-safe. */
final class LiveDocument implements ConfigDocument, ReleaseChecks.Binding {
    private final DefaultConfigView view;
    private final LocalKeyTable store;
    private final String key;
    private final DocumentParser form;
    private final ConfigCipher cipher;
    private final Map<EntryKey, DocumentEntry<?>> parts = new ConcurrentHashMap<>();

    /** Guarded by the lock of the checks. */
    private PropertyTree tree = new PropertyTree("");

    private record EntryKey(
            String path, Class<?> type, @Nullable Object fallback) {}

    /** @throws IllegalArgumentException if the key has no supported file extension */
    LiveDocument(DefaultConfigView view, LocalKeyTable store, String key, ConfigCipher cipher) {
        this.cipher = cipher;
        this.view = view;
        this.store = store;
        this.key = key;
        this.form = DocumentParser.of(key);
        try {
            tree = read(view.currentValue(key));
        } catch (ValueConversionException e) {
            view.reader.refuse(form, key, e);
        }
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public boolean dependsOn(String changed) {
        return key.equals(changed);
    }

    @Override
    public Runnable prepare(List<LocalKeyTable.Update> changes) throws ValueConversionException {
        PropertyTree next = read(changes.getFirst().value());
        List<Runnable> updates = new ArrayList<>();
        for (DocumentEntry<?> part : parts.values()) {
            updates.add(part.prepare(next));
        }
        return () -> {
            tree = next;
            updates.forEach(Runnable::run);
        };
    }

    private PropertyTree read(@Nullable StoredValue stored) throws ValueConversionException {
        if (stored == null) {
            return new PropertyTree("");
        }
        String text = stored.text;
        if (text == null) {
            throw new ValueConversionException("", stored.fault == null ? "is not valid UTF-8" : stored.fault);
        }
        PropertyTree parsed = parse(text, stored.secret);
        parsed.decrypt(cipher);
        if (stored.secret) {
            parsed.forEachText((name, leaf) -> leaf.markSecret());
        }
        return parsed;
    }

    /** @param secret whether the text contains a secret, since error messages quote parts of it */
    private PropertyTree parse(String text, boolean secret) throws ValueConversionException {
        try {
            return form.read(text);
        } catch (ValueConversionException e) {
            throw secret ? new ValueConversionException("", "cannot be parsed after substituting encrypted values") : e;
        }
    }

    @Override
    @SuppressWarnings("unchecked") // It has the type that it was created for.
    public <T extends @Nullable Object> ConfigValue<T> at(String path, Class<T> type, T fallback) {
        EntryKey place = new EntryKey(path, type, fallback);
        DocumentEntry<?> known = parts.get(place);
        return (ConfigValue<T>)
                (known != null
                        ? known
                        : store.checks.extend(
                                () -> parts.computeIfAbsent(place, _ -> new DocumentEntry<>(path, type, fallback))));
    }

    /** The live value at one path in the document. */
    private final class DocumentEntry<T extends @Nullable Object> implements ConfigValue<T> {
        private final String path;
        private final Class<T> type;
        private final T fallback;
        private volatile T value;

        DocumentEntry(String path, Class<T> type, T fallback) {
            this.path = path;
            this.type = type;
            this.fallback = fallback;
            this.value = fallback;
            try {
                prepare(tree).run();
            } catch (ValueConversionException e) {
                view.reader.refuse(List.of(path, type), key, e);
            }
        }

        @Override
        public String key() {
            return key;
        }

        @Override
        public T get() {
            view.reader.requireRelease();
            store.awaitChange();
            return value;
        }

        @SuppressWarnings("unchecked") // int.class yields an Integer.
        Runnable prepare(PropertyTree document) throws ValueConversionException {
            PropertyTree found = document;
            for (String level : PropertyTree.levels(path)) {
                found = found == null ? null : found.find(level);
            }
            T bound = found == null ? fallback : (T) RecordBinder.bind(type, found, path);
            return () -> value = bound;
        }

        @Override
        public Registration onChange(BiConsumer<T, T> listener) {
            return view.onChange(new ValueListener<>(view.report.rejections, this, key::equals, listener));
        }
    }
}
