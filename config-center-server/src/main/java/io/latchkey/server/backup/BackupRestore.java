package io.latchkey.server.backup;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.HistoryLimits;
import io.latchkey.server.config.ReleaseRule;
import io.latchkey.server.config.ReleaseStore;
import io.latchkey.server.config.RevisionRule;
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
 * Makes a server's data directory from a backup. This is done for each server of an ensemble, with the same file and
 * the same options, so that all servers get the same data.
 */
public final class BackupRestore {
    private static final long EPOCHS_AHEAD = RestoreMarker.EPOCHS_AHEAD;
    /** Clients read a zxid as a signed number, so an epoch has 31 bits; the new ensemble needs some more. */
    private static final long EPOCH_MAX = Integer.MAX_VALUE - EPOCHS_AHEAD;

    private final ProgressListener progress;
    private final LongSupplier wallClockMs;

    /** @param progress is told how far the restore is */
    public BackupRestore(ProgressListener progress) {
        this(progress, WallClock::nowMs);
    }

    BackupRestore(ProgressListener progress, LongSupplier wallClockMs) {
        this.progress = progress;
        this.wallClockMs = wallClockMs;
    }

    /**
     * Options of a restore.
     *
     * @param epoch the epoch to begin with; null for one far above the epoch of the backup
     * @param replace whether to move existing data aside; otherwise existing data is an error
     * @param withoutTokens whether to leave out all tokens, so that nobody can sign in with them
     */
    public record Options(@Nullable Long epoch, boolean replace, boolean withoutTokens) {}

    /**
     * What was restored.
     *
     * @param zxid of the backup
     * @param sessions number of client sessions in the backup; they have ended
     * @param aside where the data is now that was there before; null if there was none
     */
    public record Outcome(
            long zxid,
            long epoch,
            int znodes,
            int sessions,
            int tokens,
            @Nullable Path aside) {}

    /**
     * Reads the backup and writes the data directory.
     *
     * @param toLogs directory for the journal; may be the same as {@code to}
     * @throws IOException the message says what is wrong and what to do; nothing has changed unless it says so
     */
    public Outcome run(Path backup, Path to, Path toLogs, Options options) throws IOException {
        return run(new BackupSource.OfFile(backup), to, toLogs, options);
    }

    /** As {@link #run(Path, Path, Path, Options)}, from any source. */
    public Outcome run(BackupSource backup, Path to, Path toLogs, Options options) throws IOException {
        boolean used = ImportTarget.isUsed(to, toLogs);
        if (used && !options.replace()) {
            throw new IOException(
                    to
                            + " already contains data. Specify another directory, or use --replace to move the existing data aside");
        }
        progress.tell("reading " + backup);
        DataTree old = backup.read();
        long epoch = options.epoch() == null ? Zxid.epoch(old.zxid()) + EPOCHS_AHEAD : options.epoch();
        check(epoch, Zxid.epoch(old.zxid()), used ? knownEpoch(to, toLogs) : 0);
        List<String> without = options.withoutTokens()
                ? List.of(AccessStore.SESSIONS, AccessStore.TOKENS)
                : List.of(AccessStore.SESSIONS);
        DataTree tree = new RestoredTreeFactory(
                        List.of(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(ReleaseStore.KEPT)))
                .of(old, Zxid.of(epoch, 1), without);
        Path aside = used ? ImportTarget.setAside(to, toLogs, "a backup was restored: " + backup) : null;
        progress.tell("writing " + to);
        new ImportTarget(to, toLogs).write(tree, epoch, RestoreMarker.epoch(epoch, wallClockMs.getAsLong()));
        ZNode tokens = tree.node(AccessStore.TOKENS);
        return new Outcome(
                old.zxid(),
                epoch,
                tree.nodeCount(),
                old.sessions().size(),
                tokens == null ? 0 : tokens.childCount(),
                aside);
    }

    /** The epoch must be greater than all that clients have seen, so that no zxid or fencing token comes twice. */
    private static void check(long epoch, long ofBackup, long known) throws IOException {
        long seen = Math.max(ofBackup, known);
        if (epoch > seen && epoch <= EPOCH_MAX) {
            return;
        }
        long next = (seen / EPOCHS_AHEAD + 2) * EPOCHS_AHEAD; // rounded, so that all servers propose the same epoch
        throw new IOException(
                "epoch " + epoch + (epoch > seen ? " is too large: " : " is too small: ") + "clients have seen epoch "
                        + seen + ". Restore every server with --epoch " + Math.min(next, EPOCH_MAX));
    }

    /** The last epoch in the existing data. It may be above that of the backup, if this backup was restored before. */
    private static long knownEpoch(Path dataDir, Path logDir) throws IOException {
        OfflineServerData data = OfflineServerData.read(dataDir, logDir);
        if (data.user() != null) {
            throw new IOException(
                    dataDir + " is in use by process " + data.user() + "; stop all servers of the cluster first");
        }
        return Math.max(
                data.journal().epochs().acceptedEpoch(),
                Zxid.epoch(data.journal().last()));
    }
}
