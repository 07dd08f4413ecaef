package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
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
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The files of a directory or archive, by slash-separated path.
 *
 * @param folders the top-level directories, including empty ones
 * @param skipped the paths that are not keys
 * @param isLatchkeyExport whether {@code latchkey export} wrote the archive, in which case every file is a key
 */
record InputFiles(
        SortedMap<String, byte[]> files, Set<String> folders, List<String> skipped, boolean isLatchkeyExport) {
    /** The server's maximum value size. */
    static final int VALUE_BYTES_MAX = 1_000_000;

    private static final int FILES_MAX = 100_000;
    private static final long BYTES_MAX = 256_000_000;

    InputFiles {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        folders = Set.copyOf(folders);
        skipped = List.copyOf(skipped);
    }

    InputFiles(SortedMap<String, byte[]> files) {
        this(files, Set.of(), List.of(), false);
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
            found.add(String.valueOf(file.getFileName()), in.readNBytes(VALUE_BYTES_MAX + 1));
        } catch (IOException e) {
            throw new CliException("cannot read " + file + ": " + IoErrorMessages.describe(e));
        }
        return found.files(false);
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

        /** @param value at most one byte longer than the maximum value size */
        void add(String path, byte[] value) {
            if (!wanted.test(path)) {
                skip(path);
                return;
            }
            bytes += value.length;
            if (value.length > VALUE_BYTES_MAX) {
                throw rejection(path + " exceeds the value size limit of " + VALUE_BYTES_MAX + " bytes");
            } else if (files.size() >= FILES_MAX || bytes > BYTES_MAX) {
                throw rejection("it exceeds the limit of " + FILES_MAX + " files or " + BYTES_MAX + " bytes");
            } else if (files.put(path, value) != null) {
                throw rejection("it contains " + path + " twice");
            }
        }

        CliException rejection(String reason) {
            return new CliException(source + ": " + reason + "; nothing was changed");
        }

        InputFiles files(boolean isLatchkeyExport) {
            return new InputFiles(files, folders, skipped, isLatchkeyExport);
        }
    }

    /** Returns the files in a subdirectory, with its name stripped. */
    InputFiles under(String folder) {
        String prefix = folder.replaceAll("^/+|/+$", "") + "/";
        if (prefix.equals("/")) {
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
        return new InputFiles(found, Set.of(), skipped, isLatchkeyExport);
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
                return reader.found.files(false);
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
                found.add(path(file), in.readNBytes(InputFiles.VALUE_BYTES_MAX + 1));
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
            try (ZipFile zip = open(file, found)) {
                boolean isLatchkeyExport = KeyPathMapper.MARK.equals(zip.getComment());
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    String path =
                            isLatchkeyExport ? entry.getName() : entry.getName().replace('\\', '/');
                    if (isLatchkeyExport || isFile(path, found)) {
                        add(path, zip, entry, found);
                    }
                }
                return found.files(isLatchkeyExport);
            } catch (IOException e) {
                throw new CliException(
                        "cannot read " + file + " as a directory or zip archive: " + IoErrorMessages.describe(e));
            }
        }

        private static boolean isFile(String path, InputFiles.Collector found) {
            List<String> names = Arrays.asList(path.split("/"));
            if (path.startsWith("/") || path.matches("[A-Za-z]:.*") || names.contains("..") || names.contains("")) {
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
            try (InputStream in = zip.getInputStream(entry)) {
                byte[] value = in.readNBytes(InputFiles.VALUE_BYTES_MAX + 1);
                CRC32 checksum = new CRC32(); // ZipFile does not verify it.
                checksum.update(value);
                if (value.length <= InputFiles.VALUE_BYTES_MAX && checksum.getValue() != entry.getCrc()) {
                    throw found.rejection(path + " has a wrong checksum, so the archive is corrupt");
                }
                found.add(path, value);
            } catch (ZipException e) {
                throw found.rejection(
                        "cannot extract " + path + " (" + e.getMessage() + "); the archive may be password-protected");
            }
        }

        /** Java rejects names that are not UTF-8. */
        private static ZipFile open(Path file, InputFiles.Collector found) throws IOException {
            try {
                return new ZipFile(file.toFile(), StandardCharsets.UTF_8);
            } catch (ZipException e) {
                if (!String.valueOf(e.getMessage()).contains("bad entry name")) {
                    throw e;
                }
                Charset names = CodePageDetector.ofNames(file);
                if (names == null) {
                    throw found.rejection(
                            "the entry names are not UTF-8 and their encoding is ambiguous; extract the archive and pass the"
                                    + " directory");
                }
                return new ZipFile(file.toFile(), names);
            }
        }

        /** Detects the code page of the names in an archive written by Windows, which does not record it. */
        private static final class CodePageDetector {
            private static final String CHINA = "GBK";
            /** Covers everyday Chinese characters, but not the rare ones in GBK. */
            private static final String COMMON_CHINESE = "GB2312";
            /** The code pages of America and of western and central Europe. */
            private static final List<String> WEST = List.of("IBM437", "IBM850", "IBM852");

            private static final int ASCII_MAX = 127;

            private CodePageDetector() {}

            /** Returns null unless exactly one code page decodes the names plausibly. */
            static @Nullable Charset ofNames(Path archive) {
                String chinese = names(archive, CHINA);
                boolean isChinese = chinese != null && isDaily(chinese);
                String western = names(archive, WEST.get(0));
                // A letter that is the same in all of these code pages is correct.
                boolean isWestern = western != null
                        && WEST.stream().allMatch(page -> western.equals(names(archive, page)))
                        && western.chars().filter(c -> c > ASCII_MAX).allMatch(Character::isLetter);
                return isChinese == isWestern ? null : Charset.forName(isChinese ? CHINA : WEST.get(0));
            }

            private static boolean isDaily(String names) {
                if (!Charset.isSupported(COMMON_CHINESE)) {
                    return true;
                }
                CharsetEncoder encoder = Charset.forName(COMMON_CHINESE).newEncoder();
                int[] foreign = names.chars().filter(c -> c > ASCII_MAX).toArray();
                long daily = Arrays.stream(foreign)
                        .filter(c -> Character.isIdeographic(c) && encoder.canEncode((char) c))
                        .count();
                return 2 * daily > foreign.length;
            }

            /** Returns null if the names cannot be decoded with this code page. */
            private static @Nullable String names(Path archive, String page) {
                if (!Charset.isSupported(page)) {
                    return null;
                }
                try (ZipFile zip = new ZipFile(archive.toFile(), Charset.forName(page))) {
                    StringBuilder names = new StringBuilder();
                    zip.stream().map(ZipEntry::getName).forEach(names::append);
                    return names.toString();
                } catch (IOException e) {
                    return null;
                }
            }
        }
    }
}
