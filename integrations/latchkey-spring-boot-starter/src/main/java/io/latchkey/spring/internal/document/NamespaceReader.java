package io.latchkey.spring.internal.document;

import io.latchkey.client.ConfigCipher;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;

/**
 * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key with a file extension,
 * such as {@code pool/sizes.yaml}, is parsed as a file whose properties are under {@code pool}. Stateless.
 */
public final class NamespaceReader {
    private final DocumentReader files;

    /**
     * @param location the import, for example {@code latchkey:orders}
     * @param configNames the values of {@code spring.config.name}
     * @param cipher decrypts values in files
     */
    public NamespaceReader(String location, Set<String> configNames, ConfigCipher cipher) {

        this.files = new DocumentReader(location, configNames, cipher);
    }

    public boolean isFile(String key) {
        return files.isFile(key);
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
        if (DocumentReader.belongsInFile(ConfigurationPropertyName.adapt(PlainProperties.propertyOf(key), '.'))) {
            throw new UnreadableKeysException(List.of(name + ": this property must be set in a file"));
        }
        return new KeyContent(text, List.of());
    }

    /** Returns the content of the namespace without any keys. */
    public NamespaceContent empty() {
        return new NamespaceContent(files);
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
