package io.latchkey.server.backup;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DataFiles;
import io.latchkey.zab.storage.JournalReport;
import io.latchkey.zab.storage.RecordVisitor;
import io.latchkey.zab.storage.SnapshotReport;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of a stopped or running server as found on disk, loaded into memory.
 *
 * @param directory the directory as specified
 * @param lockHolder the process that is using the directory, or null
 */
public record OfflineServerData(
        Path directory,
        DataFiles files,
        JournalReport journal,
        List<SnapshotReport> snapshots,
        @Nullable String lockHolder) {
    /** The default of {@code data.dir}. */
    private static final String DEFAULT_NAME = "data";

    /**
     * @param logDir the journal directory, or null if it is in {@code directory}
     * @throws IOException if there is no data or an I/O error occurs
     */
    public static OfflineServerData read(Path directory, @Nullable Path logDir) throws IOException {
        return read(directory, logDir, (position, step) -> {});
    }

    /** Reads the data and passes every journal record to {@code visitor}. */
    public static OfflineServerData read(Path directory, @Nullable Path logDir, RecordVisitor visitor)
            throws IOException {
        DataFiles files = files(directory, logDir == null ? directory : logDir);
        return new OfflineServerData(
                directory, files, files.journal(visitor), files.snapshots(), files.owningProcess());
    }

    private static DataFiles files(Path directory, Path logDir) throws IOException {
        try {
            return DataFiles.of(directory, logDir);
        } catch (NoSuchFileException e) {
            Path within = directory.resolve(DEFAULT_NAME);
            throw Files.isDirectory(within.resolve("snapshots"))
                    ? new IOException(directory + " is not a data directory; use " + within, e)
                    : e;
        }
    }

    /** Returns the accepted proposal with the zxid, or null if it is not in the history. */
    @Nullable
    Proposal proposal(long zxid) {
        for (Proposal proposal : journal.log()) {
            if (proposal.zxid() == zxid) {
                return proposal;
            }
        }
        return null;
    }

    /** Like {@link DataFiles#problem()}, but also reports a missing journal directory. */
    public @Nullable String problem() throws IOException {
        String problem = files.problem();
        return problem == null ? journal.problem() : problem;
    }

    /** Loads a snapshot's tree. */
    DataTree tree(SnapshotReport snapshot) throws IOException {
        return files.read(snapshot, TreeFormat::read);
    }

    /**
     * Returns the tree that the server would start with.
     *
     * @param progress receives progress reports
     * @throws IOException with the reason and the fix
     */
    public DataTree latestTree(ProgressListener progress) throws IOException {
        return latestTree(progress, true);
    }

    /** @param complete false to accept a journal that has lost its end, which may still be the only copy */
    public DataTree latestTree(ProgressListener progress, boolean complete) throws IOException {
        if (lockHolder != null) {
            throw new IOException(
                    directory + " is in use by process " + lockHolder
                            + "; stop that server first. Other servers can keep running, but their later writes are not included");
        }
        String problem = complete ? problem() : files.problem(false);
        if (problem != null) {
            throw new IOException(problem + ". Use the data directory of another server");
        }
        DataTree tree = replay(progress);
        if (tree.zxid() == Zxid.NONE) {
            throw new IOException(directory + " contains no transactions; use the data directory of another server");
        }
        return tree;
    }

    /** Like {@link #latestTree}, for the process that holds the directory. Stops at any corruption in the journal. */
    public DataTree replay(ProgressListener progress) throws IOException {
        DataTree tree = newest(progress);
        try {
            for (Proposal proposal : journal.log()) {
                if (proposal.zxid() > tree.zxid()) {
                    tree = tree.apply(proposal.zxid(), TxnFormat.decode(proposal.txn()))
                            .tree();
                }
            }
        } catch (InconsistentStateException | FormatException e) {
            throw new IOException("the snapshot and the journal are inconsistent: " + e.getMessage()
                    + ". Run 'latchkey inspect verify' for details, and use the data directory of another server");
        }
        return tree;
    }

    private DataTree newest(ProgressListener progress) throws IOException {
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            SnapshotReport snapshot = snapshots.get(i);
            if (snapshot.problem() == null && snapshot.zxid() >= journal.floor()) {
                progress.report("reading " + snapshot.file());
                try {
                    return tree(snapshot);
                } catch (FormatException | EOFException e) {
                    throw new IOException(
                            "cannot read snapshot " + snapshot.file() + ": " + e.getMessage()
                                    + ". Use the data directory of another server",
                            e);
                }
            }
        }
        if (journal.floor() != Zxid.NONE) {
            throw new IOException(directory + " contains no valid snapshot; use the data directory of another server");
        }
        return DataTree.empty();
    }
}
