package io.latchkey.client.internal.snapshot;

import io.latchkey.protocol.StrictText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Overrides that take precedence over published values: a UTF-8 properties file with names such as {@code
 * orders/pool.max}.
 */
public final class FailoverFile {
    private FailoverFile() {}

    /**
     * Returns the overrides for one view by relative key, or none if the file does not exist.
     *
     * @throws IllegalArgumentException if the file is unreadable, since overrides must not be silently ignored
     */
    public static Map<String, String> read(Path file, String prefix) {
        Properties all = new Properties();
        try {
            String text = StrictText.unicode(Files.readAllBytes(file));
            if (text == null) {
                throw new CharacterCodingException();
            }
            all.load(new StringReader(text));
        } catch (NoSuchFileException e) {
            return Map.of(); // The normal case.
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the failover file " + file + " must be a properties file in UTF-8", e);
        }
        Map<String, String> values = new TreeMap<>();
        for (String name : all.stringPropertyNames()) {
            if (name.startsWith(prefix + "/")) {
                values.put(name.substring(prefix.length() + 1), all.getProperty(name));
            }
        }
        return values;
    }
}
