package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.FilePermissions;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Directory operations that java.nio lacks: private permissions and durable entries. */
final class Directories {
    private Directories() {}

    /**
     * Durably creates the directory and any missing parents, accessible only to the owner. An existing directory keeps
     * the permissions that the operator gave it.
     *
     * @throws IOException with the directory, the cause and the remedy
     */
    static void create(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        try {
            createMissing(absolute);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(e.getFile() + " is a file, not a directory; configure another data directory", e);
        } catch (IOException e) {
            throw new IOException(
                    "cannot create the data directory " + absolute + " (" + reason(e)
                            + "); create it for this user or configure another directory",
                    e);
        }
        if (!Files.isWritable(absolute) || !Files.isReadable(absolute) || !Files.isExecutable(absolute)) {
            throw new IOException("the data directory " + absolute + " is not readable and writable for this user;"
                    + " change its owner or configure another directory");
        }
    }

    private static void createMissing(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.getParent();
        if (parent != null) {
            createMissing(parent);
        }
        try {
            Files.createDirectory(directory, FilePermissions.of(directory, "rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
            // Another server created it concurrently, but its entry may not be durable yet.
        }
        if (parent != null) {
            DirectorySync.force(parent);
        }
    }

    /** Returns the direct children, sorted by name. */
    static List<Path> list(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(entries::add);
        }
        entries.sort(null);
        return entries;
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        // Java's message is only the directory name if the file system does not support directories there, as in /proc.
        return e instanceof NoSuchFileException ? "the file system does not allow it" : String.valueOf(e.getMessage());
    }
}
