package io.latchkey.zab.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/** Makes directory entries durable, which an fsync of a file does not. */
public final class DirectorySync {
    private DirectorySync() {}

    /** Fsyncs the directory's entries, where the platform supports it. */
    public static void force(Path directory) throws IOException {
        if (!Platform.of(directory).supportsDirectorySync()) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Renames durably, replacing any existing {@code to}. */
    public static void moveDurably(Path from, Path to) throws IOException {
        RetryingFileOps.move(from, to);
        force(parent(to));
        if (!parent(to).equals(parent(from))) {
            force(parent(from));
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent(), "a file has a parent directory");
    }
}
