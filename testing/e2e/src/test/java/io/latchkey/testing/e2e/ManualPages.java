package io.latchkey.testing.e2e;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the README and manual pages, and the shell commands in them. */
final class ManualPages {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```");

    private ManualPages() {}

    /** Returns the pages that contain commands. */
    static List<Path> all() throws IOException {
        try (Stream<Path> files =
                Stream.concat(Files.list(Repository.ROOT), Files.walk(Repository.ROOT.resolve("docs")))) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .distinct()
                    .filter(file -> blocks(file).findAny().isPresent())
                    .sorted()
                    .toList();
        }
    }

    /** Returns the shell blocks of a page in order. */
    static Stream<String> blocks(Path page) {
        try {
            return BLOCK.matcher(Files.readString(page)).results().map(block -> block.group(1));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
