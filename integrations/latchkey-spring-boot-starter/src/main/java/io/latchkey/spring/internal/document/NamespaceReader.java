package io.latchkey.spring.internal.document;

import io.latchkey.client.ConfigCipher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.NestedExceptionUtils;

/**
 * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key with a file extension,
 * such as {@code pool/sizes.yaml}, is parsed as a file whose properties are under {@code pool}. Stateless.
 */
public final class NamespaceReader {
    /** By name, except that {@code .properties} overrides YAML of the same base name, as in Spring Boot. */
    private static final Comparator<String> KEY_ORDER = Comparator.comparing(
            key -> key.endsWith(".properties") ? key.replaceFirst("\\.properties$", ".yml~") : key);

    /** Identifies the key in Spring Boot's binding errors. */
    private record KeyOrigin(String key) implements Origin {
        @Override
        public String toString() {
            return key;
        }
    }

    private final String location;
    private final DocumentReader files;

    /**
     * @param location the import, for example {@code latchkey:orders}
     * @param configNames the values of {@code spring.config.name}
     * @param cipher decrypts values in files
     */
    public NamespaceReader(String location, Set<String> configNames, ConfigCipher cipher) {
        this.location = location;
        this.files = new DocumentReader(location, configNames, cipher);
    }

    public boolean isFile(String key) {
        return files.isFile(key);
    }

    public static String propertyOf(String key) {
        return key.replace('/', '.');
    }

    /**
     * Parses one key. The empty key is the import itself, which has properties only if it is a file.
     *
     * @throws UnreadableKeysException if the value is malformed
     */
    public KeyContent read(String key, String text) {
        String name = files.nameOf(key);
        if (isFile(key)) {
            try {
                return new KeyContent(text, files.read(key, text));
            } catch (IOException | RuntimeException e) {
                throw new UnreadableKeysException(List.of(ParseErrors.describe(name, text, e)));
            }
        }
        if (DocumentReader.belongsInFile(ConfigurationPropertyName.adapt(propertyOf(key), '.'))) {
            throw new UnreadableKeysException(List.of(name + ": this property must be set in a file"));
        }
        return new KeyContent(text, List.of());
    }

    /** Returns the documents of the files in key order, then one for all other keys. Later documents take precedence. */
    public List<PropertyDocument> documents(Map<String, KeyContent> contents) {
        List<PropertyDocument> documents = new ArrayList<>();
        Map<String, Object> properties = new TreeMap<>();
        Map<String, String> keys = new HashMap<>();
        contents.keySet().stream().sorted(KEY_ORDER).forEach(key -> {
            KeyContent content = Objects.requireNonNull(contents.get(key));
            if (isFile(key)) {
                documents.addAll(content.documents());
            } else if (!key.isEmpty()) {
                Origin origin = new KeyOrigin(files.nameOf(key));
                properties.put(propertyOf(key), OriginTrackedValue.of(content.text(), origin));
                keys.put(propertyOf(key), key);
            }
        });
        documents.add(new PropertyDocument(
                location, null, Collections.unmodifiableMap(properties), ActivationCondition.ALWAYS, null, keys));
        return documents;
    }

    /** Describes a parse error with its line number, without quoting the file. */
    private static final class ParseErrors {
        private static final Pattern LINE = Pattern.compile("line (\\d+), column \\d+");
        private static final Pattern POSITION = Pattern.compile("position (\\d+)");
        /** As in {@code C:\\users}. */
        private static final Pattern BAD_ESCAPE =
                Pattern.compile("(?m)^(?!\\s*[#!])(?:[^\\\\\\n]|\\\\[^u\\n])*\\\\u(?![0-9a-fA-F]{4})");

        private ParseErrors() {}

        /** For example {@code latchkey:orders/a.yaml, line 3: found duplicate key x}. */
        static String describe(String key, String text, Throwable failure) {
            Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
            String message = String.valueOf(root.getMessage());
            Matcher escape = BAD_ESCAPE.matcher(text);
            if (key.endsWith(".properties") && escape.find()) {
                return key + ", line " + lineAt(text, escape.end())
                        + ": \\u must be followed by four hexadecimal digits; write a backslash as \\\\";
            }
            String line = last(LINE, message);
            String position = last(POSITION, root.toString());
            if (!line.isEmpty()) {
                return key + ", line " + line + ": " + problem(message);
            } else if (!position.isEmpty()) {
                int at = Math.min(Integer.parseInt(position), text.length());
                return key + ", line " + lineAt(text, at) + ": " + problem(message);
            }
            return key + ": " + FailureMessages.line(failure);
        }

        private static String last(Pattern number, String message) {
            String last = "";
            for (Matcher found = number.matcher(message); found.find(); ) {
                last = found.group(1);
            }
            return last;
        }

        private static long lineAt(String text, int position) {
            return 1
                    + text.substring(0, position).chars().filter(c -> c == '\n').count();
        }

        /** SnakeYAML reports the context and then the problem, each followed by indented lines from the file. */
        private static String problem(String message) {
            List<String> messageLines = message.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith(" ") && !line.startsWith("in "))
                    .toList();
            return messageLines.isEmpty() ? message.strip() : messageLines.getLast();
        }
    }
}
