package io.latchkey.spring.internal.document;

import io.latchkey.client.internal.config.SharedMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;

/** The keys of a namespace at one moment, with the documents that they form. Immutable. */
public final class NamespaceContent {
    /** By name, except that {@code .properties} overrides YAML of the same base name, as in Spring Boot. */
    private static final Comparator<String> KEY_ORDER = Comparator.comparing(
            key -> key.endsWith(".properties") ? key.substring(0, key.lastIndexOf('.')) + ".yml~" : key);

    /** Identifies the key in Spring Boot's binding errors. */
    private record KeyOrigin(String key) implements Origin {
        @Override
        public String toString() {
            return key;
        }
    }

    private final DocumentReader reader;
    private final SharedMap<String, KeyContent> keys;
    private final SortedMap<String, KeyContent> files;
    private final PlainProperties plain;

    NamespaceContent(DocumentReader reader) {
        this(reader, SharedMap.empty(), new TreeMap<>(KEY_ORDER), PlainProperties.EMPTY);
    }

    private NamespaceContent(
            DocumentReader reader,
            SharedMap<String, KeyContent> keys,
            SortedMap<String, KeyContent> files,
            PlainProperties plain) {
        this.reader = reader;
        this.keys = keys;
        this.files = files;
        this.plain = plain;
    }

    public @Nullable KeyContent get(String key) {
        return keys.get(key);
    }

    /** Returns the content after these changes, in which null deletes a key. */
    public NamespaceContent with(Map<String, ? extends @Nullable KeyContent> changes) {
        SortedMap<String, KeyContent> nextFiles = new TreeMap<>(files);
        Map<String, @Nullable Object> values = new HashMap<>();
        changes.forEach((key, content) -> {
            if (reader.isFile(key)) {
                nextFiles.compute(key, (_, _) -> content);
            } else if (!key.isEmpty()) {
                Origin origin = new KeyOrigin(reader.nameOf(key));
                values.put(key, content == null ? null : OriginTrackedValue.of(content.text(), origin));
            }
        });
        return new NamespaceContent(reader, keys.with(changes), nextFiles, plain.with(values));
    }

    /** Returns the documents of the files in key order, then one for all other keys. Later documents take precedence. */
    public List<PropertyDocument> documents() {
        List<PropertyDocument> documents = new ArrayList<>();
        files.values().forEach(file -> documents.addAll(file.documents()));
        documents.add(new PropertyDocument(reader.location(), null, plain, ActivationCondition.ALWAYS, null));
        return documents;
    }
}
