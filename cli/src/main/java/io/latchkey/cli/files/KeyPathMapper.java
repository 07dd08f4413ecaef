package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Keys as files: {@code db/url} is the file {@code url} in the folder {@code db}. The value of a key that is a folder
 * too is the file {@code .value} in it.
 */
final class KeyPathMapper {
    private static final String OWN_VALUE = "/.value";

    /** What {@code latchkey sync} keeps among its files. */
    private static final String OF_SYNC = "\\.latchkey-sync\\.(json|lock|new|due)|.*\\.latchkey-new";

    /** What version control, systems and editors leave among the files of people. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("(?i)\\.git|\\.gitkeep|\\.gitignore|\\.gitattributes|\\.svn|\\.hg"
                    + "|\\.ds_store|__macosx|\\._.*|thumbs\\.db|desktop\\.ini|\\..*\\.sw[a-p]|.*~|~\\$.*|\\.\\..+"
                    + "|" + OF_SYNC);

    /** Of an archive, the first time that the format knows. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    /** The comment of an archive in which each file is a key, whatever it is called. */
    static final String MARK = "latchkey export";

    private KeyPathMapper() {}

    /** The path of a file within a folder, with slashes on each system. */
    static String path(Path folder, Path file) {
        return folder.relativize(file).toString().replace(folder.getFileSystem().getSeparator(), "/");
    }

    /** The path of each key. */
    static SortedMap<String, String> paths(Collection<String> keys) {
        Set<String> folders = new HashSet<>();
        for (String key : keys) {
            for (int slash = key.lastIndexOf('/'); slash > 0; slash = key.lastIndexOf('/', slash - 1)) {
                folders.add(key.substring(0, slash));
            }
        }
        SortedMap<String, String> paths = new TreeMap<>();
        for (String key : keys) {
            if (("/" + key).endsWith(OWN_VALUE)) {
                throw new CliException("cannot write key '" + key
                        + "' as a file: that name is reserved for the value of the parent key");
            }
            paths.put(key, folders.contains(key) ? within(key) : key);
        }
        return paths;
    }

    /** Where the value of a key lies that is this folder. */
    static String within(String folder) {
        return folder + OWN_VALUE;
    }

    /** The key whose value lies there. */
    static String key(String path) {
        return path.endsWith(OWN_VALUE) ? path.substring(0, path.length() - OWN_VALUE.length()) : path;
    }

    /** Whether {@code latchkey sync} can make a file of that key. */
    static boolean canBeKept(String key) {
        return !("/" + key).endsWith(OWN_VALUE)
                && Arrays.stream(key.split("/")).noneMatch(name -> name.matches("(?i)" + OF_SYNC));
    }

    /** Whether a file is no key because of a name in its path. */
    static boolean hasLeftOut(String path) {
        return Arrays.stream(path.split("/")).anyMatch(KeyPathMapper::isLeftOut);
    }

    /** Whether a file or folder of that name is no key. */
    static boolean isLeftOut(String name) {
        return LEFT_OUT.matcher(name).matches();
    }

    /**
     * Writes a zip archive; the same files give the same bytes.
     *
     * @param comment {@link #MARK}, or empty for files as others read them
     */
    static void writeArchive(Path archive, String comment, SortedMap<String, byte[]> files) throws IOException {
        Path fresh = archive.resolveSibling(archive.getFileName() + ".latchkey-new");
        try (OutputStream out = Files.newOutputStream(fresh);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setComment(comment);
            for (var file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(TIME);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
                zip.closeEntry();
            }
        }
        RetryingFileOps.move(fresh, archive);
    }
}
