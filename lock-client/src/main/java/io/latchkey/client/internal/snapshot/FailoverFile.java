package io.latchkey.client.internal.snapshot;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Values that count whatever the servers say: a file of properties in UTF-8, with names like {@code orders/pool.max}.
 */
public final class FailoverFile {
    private FailoverFile() {}

    /**
     * The values for one view, by the names of the keys there. None if there is no file.
     *
     * @throws IllegalArgumentException if the file can't be read: who has written it wants it to count
     */
    public static Map<String, String> read(Path file, String prefix) {
        Properties all = new Properties();
        try (Reader text = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            all.load(text);
        } catch (NoSuchFileException e) {
            return Map.of(); // as it is on most days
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
