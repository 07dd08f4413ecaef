package io.latchkey.server.backup;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.RetryingFileOps;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes an imported tree as a server's own data. Everything is written to a staging directory and then moved into
 * place, so a server never starts with partial data. Files written by root are transferred to the directory's owner.
 */
public final class ImportTarget {
    /** The staging directory. Its presence in a data directory indicates an unfinished import. */
    public static final String UNFINISHED = "importing";

    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";
    private static final String SERVER_FILES = "latchkey\\..*|damaged-\\d+";

    /** The size of the journal's only segment, which is nearly empty. */
    private static final int SEGMENT_BYTES = 1 << 16;

    private static final int RECORD_BYTES_MAX = 1 << 10;

    private final Path dataDir;
    private final Path logDir;

    /**
     * @param logDir the journal directory, which may equal the data directory
     * @throws IOException if data already exists
     */
    public ImportTarget(Path dataDir, Path logDir) throws IOException {
        this.dataDir = dataDir;
        this.logDir = logDir;
        for (Path used : homes(dataDir, logDir)) {
            if (Files.exists(used)) {
                throw new IOException(
                        used
                                + " already exists and will not be overwritten; specify another directory, or move the existing one");
            }
        }
    }

    private static List<Path> homes(Path dataDir, Path logDir) {
        return List.of(logDir.resolve(JOURNAL), dataDir.resolve(SNAPSHOTS));
    }

    /** Returns whether the directories already contain data. */
    public static boolean hasData(Path dataDir, Path logDir) {
        return homes(dataDir, logDir).stream().anyMatch(Files::exists);
    }

    /**
     * Quarantines the existing data. The server then starts as if its disk were empty, without a vote.
     *
     * @param reason a human-readable reason
     * @return the new location of the old data
     * @throws IOException if this fails or a server is using the data
     */
    public static Path quarantine(Path dataDir, Path logDir, String reason) throws IOException {
        DirectoryOwner dataOwner = DirectoryOwner.of(dataDir);
        DirectoryOwner logOwner = DirectoryOwner.of(logDir);
        Path quarantine = DiskStorage.retire(config(dataDir, logDir), reason);
        dataOwner.transferOwnership(serverFiles(dataDir));
        logOwner.transferOwnership(serverFiles(logDir));
        return quarantine;
    }

    /** Returns the server's own files in a directory, which may also contain ZooKeeper's. */
    private static List<Path> serverFiles(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> path.getFileName().toString().matches(SERVER_FILES))
                    .toList();
        }
    }

    private static DiskConfig config(Path data, Path log) {
        return new DiskConfig(data, log, SEGMENT_BYTES, RECORD_BYTES_MAX, false, 0);
    }

    /** Prevents a server from starting empty if this process is interrupted before {@link #write}. */
    public void begin() throws IOException {
        DirectoryOwner owner = DirectoryOwner.of(dataDir);
        Path data = dataDir.resolve(UNFINISHED);
        delete(data);
        DiskStorage.open(config(data, data)).close(); // Creates the directories with a server's permissions.
        owner.transferOwnership(List.of(data));
    }

    /** Reverts {@link #begin}. The data directory itself remains. */
    public void abandon() throws IOException {
        delete(dataDir.resolve(UNFINISHED));
    }

    /**
     * @param epoch the epoch used to compare histories, which must be the same on all servers
     * @param promised the epoch that the first leader must exceed, which may differ between servers
     */
    public void write(DataTree tree, long epoch, long promised) throws IOException {
        Path data = dataDir.resolve(UNFINISHED);
        Path log = logDir.resolve(UNFINISHED);
        DirectoryOwner dataOwner = DirectoryOwner.of(dataDir);
        DirectoryOwner logOwner = DirectoryOwner.of(logDir);
        delete(data);
        delete(log);
        try (Storage storage = DiskStorage.open(config(data, log))) {
            storage.recover();
            storage.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
            storage.journal().append(new JournalRecord.Epochs(promised, epoch, 0));
            storage.journal().append(new JournalRecord.Install(tree.zxid()));
            storage.journal().force();
        }
        dataOwner.transferOwnership(List.of(data));
        logOwner.transferOwnership(List.of(log));
        // The order matters: a server does not start if it finds snapshots without a journal.
        DirectorySync.moveDurably(data.resolve(SNAPSHOTS), dataDir.resolve(SNAPSHOTS));
        DirectorySync.moveDurably(log.resolve(JOURNAL), logDir.resolve(JOURNAL));
        delete(data);
        delete(log);
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                RetryingFileOps.delete(path);
            }
        }
    }
}
