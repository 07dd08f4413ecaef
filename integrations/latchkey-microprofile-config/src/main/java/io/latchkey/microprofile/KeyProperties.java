package io.latchkey.microprofile;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key that ends in {@code
 * .properties} is a file whose properties are nested under the key's directory. Not thread-safe.
 */
final class KeyProperties {

    static final String FILE = ".properties";
    /** As in {@code C:\\users}. */
    private static final Pattern BAD_ESCAPE =
            Pattern.compile("(?m)^(?!\\s*[#!])(?:[^\\\\\\n]|\\\\[^u\\n])*\\\\u(?![0-9a-fA-F]{4})");

    private final ConfigCipher cipher;
    private final Map<String, File> files = new HashMap<>();

    /** The files that are currently malformed, with the reason. */
    private final Map<String, String> faulty = new HashMap<>();

    /** The properties affected by each key's last change. */
    private Map<String, Set<String>> changed = Map.of();

    private Map<String, Set<String>> defined = Map.of();
    private boolean begun;

    /**
     * A parsed file.
     *
     * @param content its last valid content
     * @param changed the properties affected by its last change, or all if that is unknown
     */
    private record File(String text, Properties content, Set<String> changed) {}

    /** @param cipher decrypts values in files, or null to refuse them */
    KeyProperties(@Nullable ConfigCipher cipher) {
        this.cipher = Objects.requireNonNullElse(cipher, ConfigCipher.NO_KEY);
    }

    /** Converts all keys. The result is unusable if a file is {@link #faulty}. */
    Map<String, String> read(Map<String, String> values) {
        Map<String, String> properties = new HashMap<>();
        Map<String, String> plain = new HashMap<>();
        Map<String, Set<String>> byKey = new HashMap<>();
        Map<String, Set<String>> names = new HashMap<>();
        new TreeMap<>(values).forEach((key, text) -> {
            if (key.endsWith(FILE)) {
                String folder = key.substring(0, key.lastIndexOf('/') + 1).replace('/', '.');
                File file = file(key, text);
                file.content()
                        .stringPropertyNames()
                        .forEach(name ->
                                properties.put(folder + name, file.content().getProperty(name)));
                names.put(
                        key,
                        file.content().stringPropertyNames().stream()
                                .map(folder::concat)
                                .collect(Collectors.toSet()));
                byKey.put(key, file.changed().stream().map(folder::concat).collect(Collectors.toSet()));
            } else {
                String name = key.replace('/', '.');
                plain.put(name, text);
                names.put(key, Set.of(name));
                byKey.put(key, Set.of(name));
            }
        });
        changed = byKey;
        defined = names;
        begun = true;
        files.keySet().retainAll(values.keySet());
        faulty.keySet().retainAll(values.keySet());
        properties.putAll(plain); // A dedicated key takes precedence over the same property in a file.
        return Map.copyOf(properties);
    }

    /** Returns the files that are currently malformed, with the reason. */
    Map<String, String> faulty() {
        return Map.copyOf(faulty);
    }

    /**
     * Returns the properties affected by each key's last change. Other properties of a file may be overridden on
     * purpose. After a start the last change is unknown, so all are returned.
     */
    Map<String, Set<String>> changed() {
        return changed;
    }

    private File file(String key, String text) {
        File known = files.get(key);
        if (known != null && known.text().equals(text)) {
            return known;
        }
        Properties before = known == null ? new Properties() : known.content();
        File file;
        try {
            Properties now = parse(text);
            file = new File(text, now, begun ? difference(before, now) : now.stringPropertyNames());
            faulty.remove(key);
        } catch (IOException | IllegalArgumentException e) {
            faulty.put(key, "cannot be parsed" + place(text) + ": " + e.getMessage());
            file = new File(text, before, Set.of());
        }
        files.put(key, file);
        return file;
    }

    private Properties parse(String text) throws IOException {
        Properties content = new Properties();
        content.load(new StringReader(text));
        content.replaceAll((name, value) -> decrypted(name, value, cipher));
        return content;
    }

    /** Sets the text that a file's last change replaced. Takes effect with the next {@link #read}. */
    void compare(String key, String previous) throws IOException {
        Properties before = parse(previous);
        files.computeIfPresent(
                key, (same, file) -> new File(file.text(), file.content(), difference(before, file.content())));
    }

    /** Returns the properties that each key defines. */
    Map<String, Set<String>> defined() {
        return defined;
    }

    private static Set<String> difference(Properties before, Properties now) {
        Set<String> names = new HashSet<>(now.stringPropertyNames());
        names.addAll(before.stringPropertyNames());
        names.removeIf(name -> Objects.equals(before.getProperty(name), now.getProperty(name)));
        return names;
    }

    private static Object decrypted(Object name, Object value, ConfigCipher cipher) {
        if (!value.toString().startsWith(AesCipher.PREFIX)) {
            return value;
        }
        try {
            return cipher.decrypt(value.toString().substring(AesCipher.PREFIX.length()));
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
