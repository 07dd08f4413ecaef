package io.latchkey.server.backup;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.platform.RetryingFileOps;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Journal.JournalRecord;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes an imported tree so that a server starts with it as with its own data. Everything is written to a separate
 * directory and moved to its place at the end. So no server ever starts with half of the data. What root writes belongs
 * to the owner of the directory.
 */
public final class ImportTarget {
    /** If a data directory has a directory of this name, an import has begun there and not ended. */
    public static final String UNFINISHED = "importing";

    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";
    private static final String OURS = "latchkey\\..*|damaged-\\d+";

    /** The size of the only segment of the journal, which is nearly empty. */
    private static final int SEGMENT_BYTES = 1 << 16;

    private static final int RECORD_BYTES_MAX = 1 << 10;

    private final Path dataDir;
    private final Path logDir;

    /**
     * @param logDir where the journal is to be; may be the same
     * @throws IOException if there are data already; the message says so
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

    /** Whether these directories have data already. */
    public static boolean isUsed(Path dataDir, Path logDir) {
        return homes(dataDir, logDir).stream().anyMatch(Files::exists);
    }

    /**
     * Moves the existing data aside. A server that starts now begins as with an empty disk, without a vote.
     *
     * @param why a sentence for people
     * @return where the old data is now
     * @throws IOException also if a server uses the data
     */
    public static Path setAside(Path dataDir, Path logDir, String why) throws IOException {
        DirectoryOwner dataOwner = DirectoryOwner.of(dataDir);
        DirectoryOwner logOwner = DirectoryOwner.of(logDir);
        Path aside = DiskStorage.retire(config(dataDir, logDir), why);
        dataOwner.give(ours(dataDir));
        logOwner.give(ours(logDir));
        return aside;
    }

    /** What a server has in its directory: there may be a ZooKeeper's files beside it. */
    private static List<Path> ours(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> path.getFileName().toString().matches(OURS))
                    .toList();
        }
    }

    private static DiskConfig config(Path data, Path log) {
        return new DiskConfig(data, log, SEGMENT_BYTES, RECORD_BYTES_MAX, false, 0);
    }

    /**
     * @param epoch by which servers tell who has the newest history: the same on all
     * @param promised the first leader takes a greater epoch; may differ between servers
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
        dataOwner.give(List.of(data));
        logOwner.give(List.of(log));
        // in this order: a server refuses to start if it finds snapshots without a journal
        RetryingFileOps.move(data.resolve(SNAPSHOTS), dataDir.resolve(SNAPSHOTS));
        RetryingFileOps.move(log.resolve(JOURNAL), logDir.resolve(JOURNAL));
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
