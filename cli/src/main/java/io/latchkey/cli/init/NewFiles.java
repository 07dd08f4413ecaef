package io.latchkey.cli.init;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.FilePermissions;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Files that are added to a directory together or not at all, and that replace nothing. */
final class NewFiles {
    private static final String OWNER_ONLY = "rwx------";

    private final Path directory;
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(String name, String content, String permissions) {}

    /** @param directory is created if it is missing, but its parent is not */
    NewFiles(Path directory) {
        this.directory = directory;
    }

    /** @param name a path relative to the directory */
    void add(String name, String content) {
        entries.add(new Entry(name, content, "rw-r--r--"));
    }

    void addSecret(String name, String content) {
        entries.add(new Entry(name, content, "rw-------"));
    }

    /** Writes everything under a temporary name first, so that even a crash leaves no incomplete host directory. */
    void write() throws IOException {
        boolean exists = Files.isDirectory(directory);
        Path parent = exists ? directory : directory.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(parent)) {
            throw new CliException(ExitCode.NOT_FOUND, "the directory " + parent + " does not exist; create it first");
        }
        List<Path> undo = new ArrayList<>();
        try {
            Path staged = Files.createTempDirectory(parent, ".latchkey-init", FilePermissions.of(parent, OWNER_ONLY));
            undo.add(staged);
            stage(staged);
            if (exists) {
                for (Path child : children(staged)) {
                    undo.add(Files.move(child, directory.resolve(child.getFileName())));
                }
                Files.delete(staged);
            } else {
                undo.add(Files.move(staged, directory));
            }
            DirectorySync.force(parent);
        } catch (IOException e) {
            for (Path path : undo) {
                delete(path);
            }
            if (e instanceof FileAlreadyExistsException taken) {
                throw new CliException(ExitCode.CONFLICT, taken.getFile() + " already exists, so nothing was written");
            }
            throw new IOException("cannot write to " + parent + ": " + IoErrorMessages.describe(e), e);
        }
    }

    private void stage(Path staged) throws IOException {
        for (Entry entry : entries) {
            Path file = staged.resolve(entry.name());
            Path parent = Files.createDirectories(file.resolveSibling(""), FilePermissions.of(file, OWNER_ONLY));
            Files.createFile(file, FilePermissions.of(file, entry.permissions()));
            Files.writeString(file, entry.content(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            DirectorySync.force(parent);
        }
    }

    static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    private static void delete(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
