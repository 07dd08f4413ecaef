package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Maps keys to files: {@code db/url} is the file {@code url} in the directory {@code db}. The value of a key that is
 * also a folder is the file {@code .value} inside it.
 */
final class KeyPathMapper {
    private static final String OWN_VALUE = "/.value";

    /** Identifies the internal files of {@code latchkey sync}. */
    private static final String SYNC_INTERNAL = "\\.latchkey-sync\\.(json|lock|new|due)|.*\\.latchkey-new";

    private static final Pattern RESERVED = Pattern.compile("(?i)" + SYNC_INTERNAL);

    /** Matches the files that version control, operating systems and editors leave behind. */
    private static final Pattern IGNORED =
            Pattern.compile("(?i)\\.git|\\.gitkeep|\\.gitignore|\\.gitattributes|\\.svn|\\.hg"
                    + "|\\.ds_store|__macosx|\\._.*|thumbs\\.db|desktop\\.ini|\\..*\\.sw[a-p]|.*~|~\\$.*|\\.\\..+"
                    + "|" + SYNC_INTERNAL);

    /** The timestamp of archive entries, which is the earliest that the format supports. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    /** The comment that marks an archive in which every file is a key, regardless of its name. */
    static final String MARK = "latchkey export";

    private KeyPathMapper() {}

    /** Returns a file's path within a directory, with forward slashes on every system. */
    static String path(Path folder, Path file) {
        return folder.relativize(file).toString().replace(folder.getFileSystem().getSeparator(), "/");
    }

    /** Returns the path of each key. */
    static SortedMap<String, String> paths(Collection<String> keys) {
        Set<String> folders = new HashSet<>();
        keys.forEach(key -> folders.addAll(folders(key)));
        SortedMap<String, String> paths = new TreeMap<>();
        for (String key : keys) {
            if (("/" + key).endsWith(OWN_VALUE)) {
                throw new CliException("cannot write key '" + key
                        + "' as a file: that name is reserved for the value of the parent key");
            }
            paths.put(key, folders.contains(key) ? folderValuePath(key) : key);
        }
        return paths;
    }

    /** Returns the folders that contain a key, at any depth. */
    static List<String> folders(String key) {
        List<String> folders = new ArrayList<>();
        for (int slash = key.lastIndexOf('/'); slash > 0; slash = key.lastIndexOf('/', slash - 1)) {
            folders.add(key.substring(0, slash));
        }
        return folders;
    }

    /** Returns the path of the value of a key that is also this folder. */
    static String folderValuePath(String folder) {
        return folder + OWN_VALUE;
    }

    /** Returns the key stored at the path. */
    static String key(String path) {
        return path.endsWith(OWN_VALUE) ? path.substring(0, path.length() - OWN_VALUE.length()) : path;
    }

    /** Returns whether {@code latchkey sync} can store the key as a file. */
    static boolean isSyncable(String key) {
        return !("/" + key).endsWith(OWN_VALUE) && Arrays.stream(key.split("/")).noneMatch(RESERVED.asMatchPredicate());
    }

    /** Returns whether any name in the path excludes the file from being a key. */
    static boolean hasIgnoredName(String path) {
        return Arrays.stream(path.split("/")).anyMatch(KeyPathMapper::isIgnored);
    }

    /** Returns whether a file or directory with this name is not a key. */
    static boolean isIgnored(String name) {
        return IGNORED.matcher(name).matches();
    }

    /**
     * Writes a reproducible zip archive.
     *
     * @param comment {@link #MARK}, or empty for other tools' formats
     */
    static void writeArchive(Path archive, String comment, SortedMap<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setComment(comment);
            for (var file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(TIME);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
                zip.closeEntry();
            }
        }
        Path fresh = archive.resolveSibling(archive.getFileName() + ".latchkey-new");
        RetryingFileOps.delete(fresh);
        StagingDirectory.write(fresh, FileContent.plain(bytes.toByteArray()), archive);
        RetryingFileOps.move(fresh, archive);
    }
}
