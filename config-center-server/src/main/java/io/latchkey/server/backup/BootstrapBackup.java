package io.latchkey.server.backup;

import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.InitialBackup;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The backup that {@code bootstrap.backupFile} specifies.
 *
 * @param path a backup, or a directory whose newest backup is used
 */
public record BootstrapBackup(Path path, LongSupplier wallClockMs) implements InitialBackup {
    @Override
    public String version() throws IOException {
        try {
            Path file = file();
            return file + " (" + Files.size(file) + " bytes, modified " + Files.getLastModifiedTime(file) + ")";
        } catch (FileSystemException e) {
            throw unreadable(e);
        }
    }

    @Override
    public DataTree read() throws IOException {
        try {
            return Backup.read(file());
        } catch (FileSystemException e) {
            throw unreadable(e);
        }
    }

    private static IOException unreadable(FileSystemException e) {
        return new IOException("cannot read " + e.getFile() + ": " + IoErrorMessages.describe(e), e);
    }

    private Path file() throws IOException {
        if (!Files.isDirectory(path)) {
            return path;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.getFileName().toString().matches(Backup.TIMESTAMPED_NAMES))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new IOException(path + " contains no file named latchkey-<time>.backup"));
        }
    }

    @Override
    public long nextEpoch(DataTree backup) throws IOException {
        return RestoreEpoch.after(Zxid.epoch(backup.zxid()), wallClockMs.getAsLong());
    }

    @Override
    public DataTree restore(DataTree backup, long epoch) {
        return BackupRestore.initialTree(backup, epoch, false);
    }
}
