package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.OwnerOnlyFiles;
import io.latchkey.zab.platform.Platform;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes files into a directory, each atomically, so that a reader sees either the old or the new value. */
final class DirectoryWriter {
    private static final String NEW = ".latchkey-new";

    private final Path root;

    /** @param root the directory, which is created if it is missing */
    DirectoryWriter(Path root) throws IOException {
        Files.createDirectories(root);
        this.root = root.toRealPath();
    }

    /** @throws CliException if the path escapes the root */
    private Path file(String path) {
        Path file = root.resolve(path).normalize();
        if (!file.startsWith(root) || file.equals(root)) {
            throw outside(path);
        }
        return file;
    }

    private CliException outside(String path) {
        return new CliException("'" + path + "' would be written outside " + root);
    }

    /**
     * Removes the entries that cannot be distinct files here: names that are invalid on Windows and, on
     * case-insensitive file systems such as those of Windows and macOS, all but one of the names that differ only in
     * case.
     *
     * @param there the existing names, which take precedence
     * @return a message for the user, or an empty string if nothing was removed
     */
    String removeUnwritable(Map<String, ?> files, Collection<String> there) throws IOException {
        Map<String, String> byLetters = new HashMap<>();
        there.stream().filter(files::containsKey).forEach(path -> byLetters.put(foldCase(path), path));
        List<String> unwritable = new ArrayList<>();
        for (String path : List.copyOf(files.keySet())) {
            String other = byLetters.putIfAbsent(foldCase(path), path);
            boolean twin = other != null && !other.equals(path) && !isCaseSensitive();
            if (twin || !Arrays.stream(path.split("/")).allMatch(Platform.of(root)::isValidFileName)) {
                files.remove(path);
                unwritable.add(
                        "'" + path + "'" + (twin ? " (conflicts with '" + other + "' on this file system)" : ""));
            }
        }
        return unwritable.isEmpty()
                ? ""
                : "skipped keys that are not valid file names in " + root + ": " + String.join(", ", unwritable)
                        + "; rename these keys";
    }

    /** Returns a form that is equal for names that differ only in case. */
    static String foldCase(String path) {
        return path.toLowerCase(Locale.ROOT);
    }

    /** Returns whether the file system is case-sensitive. */
    boolean isCaseSensitive() throws IOException {
        Path probe = Files.createTempFile(root, ".latchkey-case", NEW);
        String name = probe.getFileName().toString().toUpperCase(Locale.ROOT);
        boolean counts = !Files.exists(probe.resolveSibling(name));
        RetryingFileOps.delete(probe);
        return counts;
    }

    boolean exists(String path) {
        return Files.exists(file(path), LinkOption.NOFOLLOW_LINKS);
    }

    boolean isFile(String path) {
        return Files.isRegularFile(file(path));
    }

    boolean hasContent(String path, byte[] value) throws IOException {
        Path file = file(path);
        return Files.isRegularFile(file)
                && Files.size(file) == value.length
                && Arrays.equals(Files.readAllBytes(file), value);
    }

    /** Returns the path to write to. An existing directory holds its key's value inside it. */
    String targetPath(String path) {
        return isFolder(path) ? KeyPathMapper.folderValuePath(path) : path;
    }

    boolean isFolder(String path) {
        return Files.isDirectory(file(path));
    }

    /** Returns whether a directory contains, at any depth, only the given files and directories. */
    boolean hasOnly(String path, Set<String> files, Set<String> folders) throws IOException {
        try (Stream<Path> all = Files.walk(file(path))) {
            return all.map(each -> KeyPathMapper.path(root, each))
                    .allMatch(each -> files.contains(each) || folders.contains(each));
        }
    }

    /** Returns a file's ancestor directories under the root, whether or not they exist. */
    private List<Path> ancestors(String path) {
        List<Path> above = new ArrayList<>();
        Path at = root;
        for (Path name : root.relativize(file(path))) {
            at = at.resolve(name);
            above.add(at);
        }
        return above.subList(0, above.size() - 1);
    }

    /** Returns the file that occupies an ancestor directory's path, or null. */
    @Nullable
    String blockingAncestor(String path) {
        return ancestors(path).stream()
                .filter(at -> Files.exists(at, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(at))
                .map(at -> KeyPathMapper.path(root, at))
                .findFirst()
                .orElse(null);
    }

    /** Returns the ancestor directories that must still be created. */
    List<String> missingAncestors(String path) {
        return ancestors(path).stream()
                .filter(at -> !Files.isDirectory(at))
                .map(at -> KeyPathMapper.path(root, at))
                .toList();
    }

    /**
     * Checks that files can be created and deleted at the path.
     *
     * @throws CliException if the path escapes the root
     */
    void requireAccess(String path) throws IOException {
        Path folder = root;
        for (Path at : ancestors(path)) {
            folder = Files.isDirectory(at) ? at : folder;
        }
        if (!folder.toRealPath().startsWith(root)) {
            throw outside(path);
        } else if (!Files.isWritable(folder)) {
            throw new AccessDeniedException(folder.toString());
        }
    }

    /**
     * Writes a file unless it already has this content.
     *
     * @return whether it was written
     */
    boolean write(String path, byte[] value) throws IOException {
        if (hasContent(path, value)) {
            return false;
        }
        write(path, FileContent.plain(value));
        return true;
    }

    void write(String path, FileContent content) throws IOException {
        Path file = createParents(path);
        Path fresh = file.resolveSibling("." + file.getFileName() + NEW);
        RetryingFileOps.delete(fresh);
        StagingDirectory.write(fresh, content, file);
        if (Files.isDirectory(file)) {
            RetryingFileOps.delete(fresh);
            throw new FileAlreadyExistsException(file.toString(), null, "it is a directory");
        }
        RetryingFileOps.move(fresh, file);
    }

    void restrictToOwner(String path) throws IOException {
        OwnerOnlyFiles.restrict(file(path));
    }

    /** Creates the file's parent directories and returns its path. */
    Path createParents(String path) throws IOException {
        for (Path folder : ancestors(path)) {
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(folder);
            } else if (!folder.toRealPath().startsWith(root)) {
                throw outside(path);
            }
        }
        return file(path);
    }

    void delete(String path) throws IOException {
        RetryingFileOps.delete(file(path));
    }

    /** Returns whether the directory is gone. */
    boolean deleteEmptyFolder(String path) throws IOException {
        Path folder = file(path);
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        try (var within = Files.newDirectoryStream(folder)) {
            if (within.iterator().hasNext()) {
                return false;
            }
        }
        RetryingFileOps.delete(folder);
        return true;
    }
}
