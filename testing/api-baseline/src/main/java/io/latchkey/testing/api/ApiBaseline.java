package io.latchkey.testing.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects the accidental removal of a public element. Each kind of element has a baseline file with one line for each
 * element.
 */
public final class ApiBaseline {
    /** In a baseline line, separates an element from something that its users must supply. */
    public static final String NEEDS = " needs ";

    private ApiBaseline() {}

    /**
     * Compares the current elements with the baseline.
     *
     * @param kind the name of the baseline file
     * @param now one line per current element
     * @throws AssertionError if a released element was removed or has a new requirement
     */
    public static void check(String kind, Collection<String> now) {
        write(kind, now);
        now.stream().filter(line -> line.contains(NEEDS)).map(ApiBaseline::user).forEach(user -> {
            if (!now.contains(user)) {
                throw new IllegalArgumentException("something needs more, but has no line of its own: " + user);
            }
        });
        SortedSet<String> released = read(kind);
        SortedSet<String> gone = new TreeSet<>(released);
        gone.removeIf(line -> line.contains(NEEDS) || now.contains(line));
        SortedSet<String> needed = new TreeSet<>(now);
        needed.removeIf(line -> !line.contains(NEEDS) || released.contains(line) || !released.contains(user(line)));
        if (!gone.isEmpty() || !needed.isEmpty()) {
            throw new AssertionError(report("Released API was removed:", gone)
                    + report("Released API has new requirements:", needed)
                    + "If this is intended, replace the baseline with target/released/" + kind
                    + ".txt, and add any upgrade step to the changelog.");
        }
    }

    private static String user(String line) {
        return line.substring(0, line.indexOf(NEEDS));
    }

    private static String report(String what, Collection<String> lines) {
        return lines.isEmpty()
                ? ""
                : Stream.concat(Stream.of(what), lines.stream()).collect(Collectors.joining("\n  ", "\n", "\n"));
    }

    private static void write(String kind, Collection<String> now) {
        try {
            Path folder = Files.createDirectories(Path.of("target", "released"));
            Files.write(folder.resolve(kind + ".txt"), new TreeSet<>(now));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SortedSet<String> read(String kind) {
        String file = "/released/" + kind + ".txt";
        try (InputStream in = ApiBaseline.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("there is no " + file);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
