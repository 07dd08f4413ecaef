package io.latchkey.cli.cluster;

import io.latchkey.server.backup.Backup;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a backup: a named file, or a directory in which each backup gets a generated name. The file is
 * renamed into place only after verification and is readable only by its owner.
 */
final class BackupTarget {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    /** The age after which an unfinished file cannot belong to a running download. */
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    /** The signature of every backup. */
    private static final String SIGNATURE = "LKSN";

    private static final String UNFINISHED = ".part";

    final Path file;
    /** Chosen before the backup starts, so that concurrent runs cannot delete each other's results. */
    private final List<Path> outdated;

    /**
     * @param keep the number of backups to retain in the directory, or null for all
     * @throws IOException if the file exists and is not a backup, or the directory does not exist
     */
    BackupTarget(Path named, @Nullable Integer keep, Instant now) throws IOException {
        boolean folder = Files.isDirectory(named);
        file = (folder ? named.resolve("latchkey-" + TIME.format(now) + ".backup") : named).toAbsolutePath();
        if (!Files.isDirectory(folder())) {
            throw new IOException("directory " + folder() + " does not exist; create it first");
        }
        if (Files.exists(file) && !isBackup(file)) {
            throw new IOException(file + " exists and is not a backup; choose another name or delete it");
        }
        if (Files.isReadable(folder())) {
            deleteAbandoned(folder ? Backup.TIMESTAMPED_NAMES : Pattern.quote(name()), now);
        }
        outdated = keep == null ? List.of() : allButNewest(keep - 1);
    }

    /** Deletes the files of killed runs, which would otherwise fill the volume. */
    private void deleteAbandoned(String names, Instant now) throws IOException {
        for (Path path : list(names + "(\\.\\d+)?" + Pattern.quote(UNFINISHED))) {
            if (path.toFile().lastModified() < now.minus(ABANDONED_AFTER).toEpochMilli()) {
                abandon(path);
            }
        }
    }

    /** Considers only files that this class named. The new file does not sort last if an earlier run had a wrong clock. */
    private List<Path> allButNewest(int count) throws IOException {
        List<Path> others = list(Backup.TIMESTAMPED_NAMES).stream()
                .filter(path -> !path.equals(file))
                .toList();
        return others.subList(0, Math.max(0, others.size() - count));
    }

    private List<Path> list(String names) throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.filter(path -> path.getFileName().toString().matches(names))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isBackup(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(SIGNATURE.length()), StandardCharsets.ISO_8859_1).equals(SIGNATURE);
        }
    }

    private Path folder() {
        Path folder = file.getParent();
        return folder == null ? file : folder;
    }

    private String name() {
        return String.valueOf(file.getFileName());
    }

    /** Creates an empty temporary file that no other run uses. */
    Path begin() throws IOException {
        try {
            return Files.createTempFile(folder(), name() + ".", UNFINISHED, FilePermissions.of(file, "rw-------"));
        } catch (FileSystemException e) { // The message is often just the file name.
            String reason = e instanceof NoSuchFileException
                    ? "the file system does not allow it"
                    : IoErrorMessages.describe(e);
            throw new IOException("cannot create a file in " + folder() + ": " + reason, e);
        }
    }

    /** Rejects an incomplete backup that would replace another. */
    void requireNewFile() throws IOException {
        if (Files.exists(file)) {
            throw new IOException("no backup was saved, because it would replace " + file
                    + ", which may be more complete; choose another name");
        }
    }

    /** Rejects a backup that would replace or delete one with later transactions. */
    void requireNoLaterBackup(long zxid) throws IOException {
        for (Path other : Stream.concat(Stream.of(file), outdated.stream()).toList()) {
            if (Backup.isLater(other, zxid)) {
                throw new IOException("no backup was saved, because it would replace " + other
                        + ", which has later transactions than this server; choose another name");
            }
        }
    }

    /** Fsyncs the verified backup, and renames it into place. */
    void finish(Path unfinished) throws IOException {
        try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        DirectorySync.moveDurably(unfinished, file);
    }

    static void abandon(Path unfinished) {
        try {
            RetryingFileOps.delete(unfinished);
        } catch (IOException e) {
            // A later backup deletes it.
        }
    }

    /** Deletes and returns the backups that exceed the number to retain. */
    List<Path> deleteOutdated() throws IOException {
        for (Path path : outdated) {
            RetryingFileOps.delete(path);
        }
        return outdated;
    }
}
