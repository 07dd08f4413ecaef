package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The files of a directory or archive, by slash-separated path.
 *
 * @param folders the top-level directories, including empty ones
 * @param skipped the paths that are not keys
 */
record InputFiles(SortedMap<String, byte[]> files, Set<String> folders, List<String> skipped, Origin origin) {
    enum Origin {
        FILE_SYSTEM,
        /** An archive that {@code latchkey export} wrote, in which every file is a key. */
        LATCHKEY_EXPORT,
        OTHER_ARCHIVE
    }

    /** The server's maximum value size. */
    static final int VALUE_BYTES_MAX = 1_000_000;

    private static final int FILES_MAX = 100_000;
    /** The values are held several times: as read, as the server has them, and in the requests. */
    private static final long BYTES_MAX =
            Math.min(256_000_000, Runtime.getRuntime().maxMemory() / 8);

    InputFiles {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        folders = Set.copyOf(folders);
        skipped = List.copyOf(skipped);
    }

    InputFiles(SortedMap<String, byte[]> files) {
        this(files, Set.of(), List.of(), Origin.FILE_SYSTEM);
    }

    boolean isLatchkeyExport() {
        return origin == Origin.LATCHKEY_EXPORT;
    }

    /**
     * Returns the directory that contains all files of an archive, or null. Zipping a directory adds one, and nothing
     * distinguishes it from a directory that is part of the keys.
     */
    @Nullable
    String enclosingFolder() {
        boolean isEnclosed = origin == Origin.OTHER_ARCHIVE
                && folders.size() == 1
                && Stream.concat(files.keySet().stream(), skipped.stream())
                        .allMatch(path -> path.contains("/") || KeyPathMapper.isIgnored(path));
        return isEnclosed ? folders.iterator().next() : null;
    }

    static InputFiles read(Path source) {
        return read(source, path -> true);
    }

    /** Skips the files that are not wanted, so that the limits do not apply to them. */
    static InputFiles read(Path source, Predicate<String> wanted) {
        Collector found = new Collector(source, wanted);
        return Files.isDirectory(source) ? FolderReader.read(source, found) : ArchiveReader.read(source, found);
    }

    /** Returns whether the source is a plain file rather than a directory or archive. */
    static boolean isOneFile(Path source) {
        return Files.isRegularFile(source) && !source.toString().endsWith(".zip") && !ArchiveReader.isArchive(source);
    }

    /** Reads a single file, keyed by its name. */
    static InputFiles readOne(Path file) {
        Collector found = new Collector(file, path -> true);
        try (InputStream in = Files.newInputStream(file)) {
            found.add(String.valueOf(file.getFileName()), in);
        } catch (IOException e) {
            throw new CliException("cannot read " + file + ": " + IoErrorMessages.describe(e));
        }
        return found.files(Origin.FILE_SYSTEM);
    }

    /** Collects files, up to reasonable limits. */
    static final class Collector {
        private final Path source;
        private final Predicate<String> wanted;
        private final SortedMap<String, byte[]> files = new TreeMap<>();
        private final Set<String> folders = new TreeSet<>();
        private final List<String> skipped = new ArrayList<>();
        private long bytes;

        Collector(Path source, Predicate<String> wanted) {
            this.source = source;
            this.wanted = wanted;
        }

        /** Records the directory of a path. */
        void folder(String path) {
            int slash = path.indexOf('/');
            folders.add(slash < 0 ? path : path.substring(0, slash));
        }

        void skip(String path) {
            skipped.add(path);
        }

        /** Reads a wanted file, but no more of it than the limits allow. */
        void add(String path, InputStream in) throws IOException {
            if (!wanted.test(path)) {
                skip(path);
                return;
            }
            byte[] value = in.readNBytes(VALUE_BYTES_MAX + 1);
            bytes += value.length;
            if (value.length > VALUE_BYTES_MAX) {
                throw rejection(path + " exceeds the value size limit of " + VALUE_BYTES_MAX + " bytes");
            } else if (files.size() >= FILES_MAX || bytes > BYTES_MAX) {
                throw rejection("its content exceeds the limit of " + FILES_MAX + " files or " + BYTES_MAX
                        + " bytes, and must be divided into several parts");
            } else if (files.put(path, value) != null) {
                throw rejection("it contains " + path + " twice");
            }
        }

        CliException rejection(String reason) {
            return new CliException(source + ": " + reason + "; nothing was changed");
        }

        InputFiles files(Origin origin) {
            return new InputFiles(files, folders, skipped, origin);
        }
    }

    /**
     * Returns the files in a subdirectory, with its name stripped.
     *
     * @param folder the value of {@code --prefix}, in which {@code .} is the top level
     */
    InputFiles under(String folder) {
        String enclosing = enclosingFolder();
        if (folder.isEmpty() && enclosing != null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "all files of the archive are in the directory '" + enclosing + "'; add --prefix "
                            + KeyName.shellQuote(enclosing)
                            + " to import its content, or --prefix . if its name is part of the keys. Nothing was changed");
        }
        String prefix = folder.replaceAll("^/+|/+$", "") + "/";
        if (prefix.equals("/") || prefix.equals("./")) {
            return this;
        }
        SortedMap<String, byte[]> found = new TreeMap<>();
        files.forEach((path, value) -> {
            if (path.startsWith(prefix)) {
                found.put(path.substring(prefix.length()), value);
            }
        });
        if (found.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "nothing found under '" + folder + "'; the source contains "
                            + String.join(", ", files.keySet().stream().limit(5).toList()));
        }
        return new InputFiles(found, Set.of(), skipped, origin);
    }

    /** Returns the values by key. */
    SortedMap<String, byte[]> values(String namespace) {
        SortedMap<String, byte[]> values = new TreeMap<>();
        files.forEach((path, value) -> {
            String key = KeyPathMapper.key(path);
            String problem = new ConfigKey(namespace, key).validationError();
            if (problem != null) {
                throw new CliException("'" + path + "' is not a valid key: " + problem + "; nothing was changed");
            } else if (values.put(key, value) != null) {
                throw new CliException("two files map to the key '" + key + "'; nothing was changed");
            }
        });
        return values;
    }

    /** Reads a directory. Links are followed and must resolve within the directory. */
    private static final class FolderReader extends SimpleFileVisitor<Path> {
        private static final int DEPTH_MAX = 100;

        private final Path root;
        private final Path realRoot;
        private final InputFiles.Collector found;

        private FolderReader(Path root, InputFiles.Collector found) throws IOException {
            this.root = root;
            this.realRoot = root.toRealPath();
            this.found = found;
        }

        static InputFiles read(Path folder, InputFiles.Collector found) {
            try {
                FolderReader reader = new FolderReader(folder, found);
                Files.walkFileTree(folder, EnumSet.of(FileVisitOption.FOLLOW_LINKS), DEPTH_MAX, reader);
                return reader.found.files(Origin.FILE_SYSTEM);
            } catch (IOException e) {
                throw new CliException("cannot read " + folder + ": " + IoErrorMessages.describe(e));
            }
        }

        private String path(Path file) {
            return KeyPathMapper.path(root, file);
        }

        private boolean isSkipped(Path file) throws IOException {
            if (file.equals(root)) {
                return false;
            } else if (KeyPathMapper.isIgnored(String.valueOf(file.getFileName()))) {
                found.skip(path(file));
                return true;
            } else if (Files.isSymbolicLink(file) && !Files.exists(file)) {
                throw found.rejection(path(file) + " is a broken symbolic link to " + Files.readSymbolicLink(file));
            } else if (!file.toRealPath().startsWith(realRoot)) {
                throw found.rejection(path(file) + " is a symbolic link that points outside the directory");
            }
            return false;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            if (isSkipped(folder)) {
                return FileVisitResult.SKIP_SUBTREE;
            } else if (!folder.equals(root)) {
                found.folder(path(folder));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (isSkipped(file)) {
                return FileVisitResult.CONTINUE;
            } else if (!attributes.isRegularFile()) {
                throw found.rejection(path(file) + " is not a regular file, or is nested more than " + DEPTH_MAX
                        + " directories deep");
            }
            try (InputStream in = Files.newInputStream(file)) {
                found.add(path(file), in);
            }
            return FileVisitResult.CONTINUE;
        }
    }

    /**
     * Reads an untrusted zip archive into memory. Each file is unpacked only up to the maximum value size, and no path
     * can escape the archive.
     */
    private static final class ArchiveReader {
        private static final byte[] SIGNATURE = {'P', 'K'};

        private ArchiveReader() {}

        /** Recognizes an archive by its first bytes. */
        static boolean isArchive(Path file) {
            try (InputStream in = Files.newInputStream(file)) {
                return Arrays.equals(in.readNBytes(SIGNATURE.length), SIGNATURE);
            } catch (IOException e) {
                return false; // Reading the file reports the error.
            }
        }

        static InputFiles read(Path file, InputFiles.Collector found) {
            try (ZipFile zip = new ZipFile(file.toFile())) {
                boolean isLatchkeyExport = KeyPathMapper.MARK.equals(zip.getComment());
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    String path = isLatchkeyExport ? entry.getName() : portablePath(entry.getName());
                    if (isLatchkeyExport ? !entry.isDirectory() : isFile(path, found)) {
                        add(path, zip, entry, found);
                    }
                }
                return found.files(isLatchkeyExport ? Origin.LATCHKEY_EXPORT : Origin.OTHER_ARCHIVE);
            } catch (IOException e) {
                String reason = IoErrorMessages.describe(e);
                throw new CliException("cannot read " + file + " as a directory or zip archive: "
                        + (reason.contains("bad entry name")
                                ? "its file names are not UTF-8; extract the archive and pass the directory"
                                : reason));
            }
        }

        /** PowerShell writes backslashes, tar starts with {@code ./}, and macOS separates letters from their accents. */
        private static String portablePath(String name) {
            return Normalizer.normalize(name.replace('\\', '/').replaceFirst("^\\./", ""), Normalizer.Form.NFC);
        }

        private static boolean isFile(String path, InputFiles.Collector found) {
            List<String> names = Arrays.asList(path.split("/"));
            if (path.isEmpty()) {
                return false;
            } else if (path.startsWith("/")
                    || path.matches("[A-Za-z]:.*")
                    || names.contains("..")
                    || names.contains("")) {
                throw found.rejection("the entry '" + path + "' points outside the archive");
            } else if (names.stream().anyMatch(KeyPathMapper::isIgnored)) {
                found.skip(path);
                return false;
            } else if (path.contains("/")) {
                found.folder(path);
            }
            return !path.endsWith("/");
        }

        private static void add(String path, ZipFile zip, ZipEntry entry, InputFiles.Collector found)
                throws IOException {
            CRC32 checksum = new CRC32(); // ZipFile does not verify it.
            try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), checksum)) {
                found.add(path, in);
                if (found.files.containsKey(path) && checksum.getValue() != entry.getCrc()) {
                    throw found.rejection(path + " has a wrong checksum, so the archive is corrupt");
                }
            } catch (ZipException e) {
                throw found.rejection(
                        "cannot extract " + path + " (" + e.getMessage() + "); the archive may be password-protected");
            }
        }
    }
}
