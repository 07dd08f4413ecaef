package io.latchkey.microprofile;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.io.StringReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key that ends in {@code
 * .properties} is a file whose properties are nested under the key's directory. Immutable.
 */
final class KeyProperties {

    static final String FILE = ".properties";
    /** As in {@code C:\\users}. */
    private static final Pattern BAD_ESCAPE =
            Pattern.compile("(?m)^(?!\\s*[#!])(?:[^\\\\\\n]|\\\\[^u\\n])*\\\\u(?![0-9a-fA-F]{4})");

    /** A dedicated key takes precedence over the same property in a file, and otherwise the later key does. */
    private static final Comparator<String> PRECEDENCE =
            Comparator.comparing((String key) -> key.endsWith(FILE)).thenComparing(Comparator.reverseOrder());

    static final KeyProperties EMPTY = new KeyProperties(SharedMap.empty(), SharedMap.empty(), SharedMap.empty());

    private final SharedMap<String, Key> keys;

    /** The values of each property by key, highest precedence first. */
    private final SharedMap<String, SortedMap<String, String>> definitions;

    private final SharedMap<String, String> properties;

    /**
     * A parsed key.
     *
     * @param changed the properties affected by its last change, or all if that is unknown. Other properties of a file
     *     may be overridden on purpose.
     */
    record Key(String text, Map<String, String> properties, Set<String> changed) {
        static final Key ABSENT = new Key("", Map.of(), Set.of());

        /** Returns this key as the successor of another version. */
        Key after(Key before) {
            Set<String> names = new HashSet<>(properties.keySet());
            names.addAll(before.properties.keySet());
            names.removeIf(name -> Objects.equals(before.properties.get(name), properties.get(name)));
            return new Key(text, properties, names);
        }
    }

    private KeyProperties(
            SharedMap<String, Key> keys,
            SharedMap<String, SortedMap<String, String>> definitions,
            SharedMap<String, String> properties) {
        this.keys = keys;
        this.definitions = definitions;
        this.properties = properties;
    }

    Map<String, String> properties() {
        return properties;
    }

    /** Returns the text of a key, or null if it does not exist. */
    @Nullable
    String text(String name) {
        return keys.containsKey(name) ? key(name).text() : null;
    }

    Key key(String name) {
        return keys.getOrDefault(name, Key.ABSENT);
    }

    /** Returns the properties after these changes, in which null deletes a key. */
    KeyProperties with(Map<String, @Nullable Key> changes) {
        Map<String, @Nullable SortedMap<String, String>> edited = new HashMap<>();
        Map<String, @Nullable String> values = new HashMap<>();
        changes.forEach((key, content) -> {
            Key change = Objects.requireNonNullElse(content, Key.ABSENT).after(key(key));
            for (String name : change.changed()) {
                SortedMap<String, String> before = edited.getOrDefault(name, definitions.get(name));
                SortedMap<String, String> byKey = before == null ? new TreeMap<>(PRECEDENCE) : new TreeMap<>(before);
                byKey.compute(key, (_, _) -> change.properties().get(name));
                edited.put(name, byKey.isEmpty() ? null : byKey);
                values.put(name, byKey.isEmpty() ? null : byKey.get(byKey.firstKey()));
            }
        });
        return new KeyProperties(keys.with(changes), definitions.with(edited), properties.with(values));
    }

    /**
     * @param cipher decrypts values in files, or null to refuse them
     * @throws IllegalArgumentException if the key is a malformed file
     */
    static Key parse(String key, String text, @Nullable ConfigCipher cipher) {
        Map<String, String> properties = new HashMap<>();
        if (!key.endsWith(FILE)) {
            properties.put(key.replace('/', '.'), text);
            return new Key(text, properties, properties.keySet());
        }
        try {
            Properties content = new Properties();
            content.load(new StringReader(text));
            ConfigCipher keys = Objects.requireNonNullElse(cipher, ConfigCipher.NO_KEY);
            String folder = key.substring(0, key.lastIndexOf('/') + 1).replace('/', '.');
            content.forEach((name, value) -> properties.put(folder + name, decrypted(name, value.toString(), keys)));
            return new Key(text, properties, properties.keySet());
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot be parsed" + place(text) + ": " + e.getMessage(), e);
        }
    }

    private static String decrypted(Object name, String value, ConfigCipher cipher) {
        if (!value.startsWith(AesCipher.PREFIX)) {
            return value;
        }
        try {
            return cipher.decrypt(value.substring(AesCipher.PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " cannot be decrypted: " + e.getMessage(), e);
        }
    }

    /** Locates the line with a bad escape, the only possible error in such a file. */
    private static String place(String text) {
        Matcher bad = BAD_ESCAPE.matcher(text);
        return bad.find() ? ", line " + text.substring(0, bad.end()).lines().count() : "";
    }
}
