package io.latchkey.server.backup;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a server's data directory from a backup. Run it for every server in the cluster with the same file and
 * options, so that all get the same data.
 */
public final class BackupRestore {
    private static final long EPOCHS_AHEAD = RestoreMarker.EPOCHS_AHEAD;
    /** Clients read a zxid as a signed number, so an epoch has 31 bits. The restored cluster needs some headroom. */
    static final long EPOCH_MAX = Integer.MAX_VALUE - EPOCHS_AHEAD;

    private final ProgressListener progress;
    private final LongSupplier wallClockMs;

    /** @param progress receives progress reports */
    public BackupRestore(ProgressListener progress) {
        this(progress, WallClock::nowMs);
    }

    /** @param wallClockMs the clock that the first epoch depends on; see {@link RestoreMarker#epoch} */
    public BackupRestore(ProgressListener progress, LongSupplier wallClockMs) {
        this.progress = progress;
        this.wallClockMs = wallClockMs;
    }

    /**
     * Restore options.
     *
     * @param epoch the initial epoch, or null for one far above the backup's
     * @param replace whether to quarantine existing data instead of failing
     * @param withoutTokens whether to omit all tokens, so that they can no longer authenticate
     */
    public record Options(@Nullable Long epoch, boolean replace, boolean withoutTokens) {}

    /**
     * The result of a restore.
     *
     * @param zxid the backup's zxid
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
        long epoch = options.epoch() == null ? Zxid.epoch(old.zxid()) + EPOCHS_AHEAD : options.epoch();
        checkEpoch(epoch, Zxid.epoch(old.zxid()), used ? knownEpoch(to, toLogs) : 0);
        DataTree tree = initialTree(old, epoch, options.withoutTokens());
        Path quarantineDir = used ? ImportTarget.quarantine(to, toLogs, "a backup was restored: " + backup) : null;
        progress.report("writing " + to);
        new ImportTarget(to, toLogs).write(tree, epoch, RestoreMarker.epoch(epoch, wallClockMs.getAsLong()));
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

    /** Requires an epoch above any that clients have seen, so that no zxid or fencing token is reused. */
    private static void checkEpoch(long epoch, long ofBackup, long known) throws IOException {
        long seen = Math.max(ofBackup, known);
        if (epoch > seen && epoch <= EPOCH_MAX) {
            return;
        }
        long next = (seen / EPOCHS_AHEAD + 2) * EPOCHS_AHEAD; // Round up, so that all servers suggest the same epoch.
        throw new IOException(
                "epoch " + epoch + (epoch > seen ? " is too large: " : " is too small: ") + "clients have seen epoch "
                        + seen + ". Restore every server with --epoch " + Math.min(next, EPOCH_MAX));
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
