package io.latchkey.server.backup;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a server's data directory from a backup. Run it for every server in the cluster with the same file and
 * options, so that all get the same data.
 */
public final class BackupRestore {
    private final ProgressListener progress;
    private final LongSupplier wallClockMs;

    /** @param progress receives progress reports */
    public BackupRestore(ProgressListener progress) {
        this(progress, WallClock::nowMs);
    }

    /** @param wallClockMs the clock that the first epoch depends on; see {@link RestoreEpoch} */
    public BackupRestore(ProgressListener progress, LongSupplier wallClockMs) {
        this.progress = progress;
        this.wallClockMs = wallClockMs;
    }

    /**
     * Restore options.
     *
     * @param epoch the lowest initial epoch, or null to derive it only from the clock
     * @param replace whether to quarantine existing data instead of failing
     * @param withoutTokens whether to omit all tokens, so that they can no longer authenticate
     */
    public record Options(@Nullable Long epoch, boolean replace, boolean withoutTokens) {}

    /**
     * The result of a restore.
     *
     * @param zxid the backup's zxid
     * @param epoch the epoch that the first leader will exceed, which may differ between servers
     * @param sessions the number of client sessions in the backup, all of which have ended
     * @param quarantineDir the location of the previous data, or null if there was none
     */
    public record RestoreResult(
            long zxid,
            long epoch,
            int znodes,
            int sessions,
            int tokens,
            @Nullable Path quarantineDir) {}

    /**
     * Reads the backup and writes the data directory.
     *
     * @param toLogs the journal directory, which may equal {@code to}
     * @throws IOException with the reason and the fix; nothing has changed unless the message says so
     */
    public RestoreResult run(Path backup, Path to, Path toLogs, Options options) throws IOException {
        return run(new BackupSource.OfFile(backup), to, toLogs, options);
    }

    /** As {@link #run(Path, Path, Path, Options)}, from any source. */
    public RestoreResult run(BackupSource backup, Path to, Path toLogs, Options options) throws IOException {
        boolean used = ImportTarget.hasData(to, toLogs);
        if (used && !options.replace()) {
            throw new IOException(
                    to
                            + " already contains data. Specify another directory, or use --replace to move the existing data aside");
        }
        progress.report("reading " + backup);
        DataTree old = backup.read();
        long known = Math.max(Zxid.epoch(old.zxid()), used ? knownEpoch(to, toLogs) : 0);
        long epoch =
                RestoreEpoch.atLeast(Objects.requireNonNullElse(options.epoch(), 0L), known, wallClockMs.getAsLong());
        // The servers are restored at different times, so their common tree cannot depend on the clock.
        long treeEpoch = Zxid.epoch(old.zxid()) + 1;
        DataTree tree = initialTree(old, treeEpoch, options.withoutTokens());
        Path quarantineDir = used ? ImportTarget.quarantine(to, toLogs, "a backup was restored: " + backup) : null;
        progress.report("writing " + to);
        new ImportTarget(to, toLogs).write(tree, treeEpoch, epoch);
        ZNode tokens = tree.node(AccessStore.TOKENS);
        return new RestoreResult(
                old.zxid(),
                epoch,
                tree.nodeCount(),
                old.sessions().size(),
                tokens == null ? 0 : tokens.childCount(),
                quarantineDir);
    }

    static DataTree initialTree(DataTree backup, long epoch, boolean withoutTokens) {
        List<String> without =
                withoutTokens ? List.of(AccessStore.SESSIONS, AccessStore.TOKENS) : List.of(AccessStore.SESSIONS);
        return new RestoredTreeFactory(List.of(
                        new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(ReleaseStore.DEFAULT_RETAINED)))
                .of(backup, Zxid.of(epoch, 1), without);
    }

    /** Returns the last epoch in the existing data, which may exceed the backup's if it was restored before. */
    private static long knownEpoch(Path dataDir, Path logDir) throws IOException {
        OfflineServerData data = OfflineServerData.read(dataDir, logDir);
        if (data.lockHolder() != null) {
            throw new IOException(
                    dataDir + " is in use by process " + data.lockHolder() + "; stop all servers of the cluster first");
        }
        return Math.max(
                data.journal().epochs().acceptedEpoch(),
                Zxid.epoch(data.journal().last()));
    }
}
