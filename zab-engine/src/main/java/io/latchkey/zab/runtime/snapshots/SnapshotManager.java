package io.latchkey.zab.runtime.snapshots;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.log.JournalBatch;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.storage.Journal.JournalRecord;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a snapshot is written, and what may be deleted once it is durable. Engine's turn. */
public final class SnapshotManager {
    private static final Logger log = LoggerFactory.getLogger(SnapshotManager.class);

    /** What the journal takes of it. */
    private static final long INSTALL_BYTES = 64;

    private final Zab zab;
    private final LogWriter logWriter;
    private final SnapshotWriter writer;
    private final SnapshotStore store;
    private final SnapshotPolicy policy;
    private final int kept;
    private long lastZxid;
    private @Nullable String trouble;
    private long covering; // a durable one, as long as what it covers is still there

    public SnapshotManager(
            EngineConfig config, Zab zab, LogWriter logWriter, SnapshotWriter writer, SnapshotStore store) {
        this.zab = zab;
        this.logWriter = logWriter;
        this.writer = writer;
        this.store = store;
        policy = new SnapshotPolicy(config);
        kept = config.snapshotsKept();
        lastZxid = zab.history().committed(); // as long as nothing new is
        covering = lastZxid; // the journal may reach back further than the history needs to
    }

    /** The newest durable one, {@link Zxid#NONE} if there is none. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Why the last one failed, for people; null if it didn't. */
    public @Nullable String trouble() {
        return trouble;
    }

    public void onCommitted(int txnBytes) {
        policy.onCommitted(txnBytes);
        if (policy.isUrgent()) {
            writer.hurry();
        }
    }

    public void onTick() {
        policy.onTick();
    }

    /**
     * Takes a snapshot if one is due, and deletes what the last one covers. A snapshot is written only after the
     * journal up to its zxid is durable. Otherwise a crash could leave a history that begins with the snapshot, and no
     * copy of the proposals before it, which others may need.
     */
    public void keepUp(DataTree tree) {
        if (tree.zxid() > lastZxid && policy.begin()) {
            logWriter.afterwards(journal -> writer.write(tree));
        }
        if (covering != Zxid.NONE && zab.phase() == Phase.BROADCAST) {
            purge(covering);
            covering = Zxid.NONE;
        }
    }

    /**
     * Only while this server serves. Before there is a quorum, other servers may need its proposals to repair their
     * journals ({@code ProposalFetchHandler}), and a snapshot doesn't help them.
     */
    private void purge(long snapshotZxid) {
        zab.onSnapshotTaken(snapshotZxid);
        long floor = zab.history().floor();
        logWriter.afterwards(journal -> {
            store.purge(kept);
            journal.purge(covered(store.list()), floor);
        });
    }

    public void onEnded(TurnInput.SnapshotOutcome outcome) {
        Throwable failure = outcome.failure();
        if (failure != null) {
            log.error(
                    "writing the snapshot at {} failed and will be retried; the journal is retained until then",
                    text(outcome),
                    failure);
            trouble = "snapshots are failing, and the journal grows until one succeeds: " + failure;
            policy.onFailed();
            return;
        }
        trouble = null;
        policy.onTaken();
        lastZxid = Math.max(lastZxid, outcome.zxid());
        covering = outcome.zxid();
    }

    /** By a snapshot, and by another one should it turn out to be damaged. */
    private static long covered(List<Long> snapshots) {
        return snapshots.get(Math.max(0, snapshots.size() - 2));
    }

    private static String text(TurnInput.SnapshotOutcome outcome) {
        return Zxid.toString(outcome.zxid());
    }

    /**
     * Puts the file in its place first: a journal that starts after a snapshot that is not there can't be recovered.
     */
    public void install(JournalBatch journal, long ticket, long zxid, SnapshotStore.Draft draft) {
        lastZxid = zxid;
        journal.add(
                ticket,
                target -> {
                    target.force();
                    draft.publish();
                    target.append(new JournalRecord.Install(zxid));
                },
                INSTALL_BYTES);
    }

    /** Counts transactions and bytes, and says when a snapshot is due. Engine's turn. */
    private static final class SnapshotPolicy {
        /** After a snapshot that failed, so many ticks pass before the next try. */
        private static final int RETRY_TICKS = 500;

        private final int txnsMax;
        private final long bytesMax;
        private final long oldBytesMax;
        private long txns;
        private long bytes;
        private boolean running;
        private int pauseTicks;

        /**
         * Each server starts to count at another number, so that they don't all write at the same time. A quorum of
         * undisturbed disks is enough for everybody.
         */
        SnapshotPolicy(EngineConfig config) {
            txnsMax = config.snapshotTxns();
            bytesMax = config.snapshotBytes();
            oldBytesMax = config.zab().diffBytesMax();
            List<Integer> ids = config.zab().quorum().ids();
            int index = Math.max(0, ids.indexOf(config.zab().self()));
            txns = (long) txnsMax * index / ids.size();
            bytes = bytesMax / ids.size() * index;
        }

        void onCommitted(int txnBytes) {
            txns++;
            bytes += txnBytes;
        }

        void onTick() {
            pauseTicks = Math.max(0, pauseTicks - 1);
        }

        /** True if one is due; then it counts as begun. */
        boolean begin() {
            if (running || pauseTicks > 0 || (txns < txnsMax && bytes < bytesMax)) {
                return false;
            }
            running = true;
            txns = 0;
            bytes = 0;
            return true;
        }

        /**
         * Whether the one that is written should end soon: so much has been written since it began. What that has
         * replaced stays in memory until then.
         */
        boolean isUrgent() {
            return running && bytes > oldBytesMax;
        }

        void onTaken() {
            running = false;
        }

        /** As if the last one had never begun, but not at once again. */
        void onFailed() {
            running = false;
            txns = txnsMax;
            pauseTicks = RETRY_TICKS;
        }
    }
}
