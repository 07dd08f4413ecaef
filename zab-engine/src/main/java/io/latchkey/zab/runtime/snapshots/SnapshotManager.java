package io.latchkey.zab.runtime.snapshots;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.log.JournalBatch;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when to write a snapshot, and what to delete once it is durable. Confined to the engine's turn. */
public final class SnapshotManager {
    private static final Logger log = LoggerFactory.getLogger(SnapshotManager.class);

    /** The journal space used by an install record. */
    private static final long INSTALL_BYTES = 64;

    private final Zab zab;
    private final LogWriter logWriter;
    private final SnapshotWriter writer;
    private final SnapshotStore store;
    private final SnapshotPolicy policy;
    private final int kept;
    private final AtomicBoolean requested = new AtomicBoolean();
    private long lastZxid;
    private @Nullable String lastError;
    private long unpurgedSnapshotZxid; // A durable snapshot whose covered data has not been purged yet.

    public SnapshotManager(
            EngineConfig config, Zab zab, LogWriter logWriter, SnapshotWriter writer, SnapshotStore store) {
        this.zab = zab;
        this.logWriter = logWriter;
        this.writer = writer;
        this.store = store;
        policy = new SnapshotPolicy(config);
        kept = config.snapshotsKept();
        lastZxid = zab.history().committed(); // Until something new is committed.
        unpurgedSnapshotZxid = lastZxid; // The journal may extend further back than the history needs.
    }

    /** Returns the zxid of the newest durable snapshot, or {@link Zxid#NONE}. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns a human-readable reason why the last snapshot failed, or null if it succeeded. */
    public @Nullable String lastError() {
        return lastError;
    }

    public void onCommitted(int txnBytes) {
        policy.onCommitted(txnBytes);
        if (policy.isUrgent()) {
            writer.unthrottle();
        }
    }

    /** Makes a snapshot due at the next tick, unless the last one is current. Thread-safe. */
    public void request() {
        requested.set(true);
    }

    public void onTick() {
        if (requested.getAndSet(false)) {
            policy.requested = zab.history().committed() > lastZxid;
        }
        policy.onTick();
    }

    /**
     * Takes a snapshot if one is due, and purges what the last one covers. A snapshot is written only after the journal
     * is durable up to its zxid. Otherwise a crash could leave a history that starts at the snapshot, with no copy of
     * earlier proposals that peers may need.
     */
    public void maintain(DataTree tree) {
        if (tree.zxid() > lastZxid && policy.startIfDue()) {
            logWriter.afterDurable(journal -> writer.write(tree));
        }
        if (unpurgedSnapshotZxid != Zxid.NONE && zab.phase() == Phase.BROADCAST) {
            purge(unpurgedSnapshotZxid);
            unpurgedSnapshotZxid = Zxid.NONE;
        }
    }

    /**
     * Purges old data, but only while this server is serving. Until there is a quorum, peers may need its proposals to
     * repair their journals ({@code ProposalFetchHandler}), and a snapshot is of no use for that.
     */
    private void purge(long snapshotZxid) {
        zab.onSnapshotTaken(snapshotZxid);
        long floor = zab.history().floor();
        logWriter.afterDurable(journal -> {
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
            lastError = "snapshots are failing, and the journal grows until one succeeds: " + failure;
            policy.onFailed();
            return;
        }
        lastError = null;
        policy.onTaken();
        lastZxid = Math.max(lastZxid, outcome.zxid());
        unpurgedSnapshotZxid = outcome.zxid();
    }

    /** Returns the zxid covered by a snapshot, and by a second one in case the first is corrupt. */
    private static long covered(List<Long> snapshots) {
        return snapshots.get(Math.max(0, snapshots.size() - 2));
    }

    private static String text(TurnInput.SnapshotOutcome outcome) {
        return Zxid.toString(outcome.zxid());
    }

    /**
     * Publishes the file before journaling the install, because a journal that starts after a missing snapshot is
     * unrecoverable.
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

    /** Counts transactions and bytes to determine when a snapshot is due. Confined to the engine's turn. */
    private static final class SnapshotPolicy {
        /** The ticks to wait before retrying a failed snapshot. */
        private static final int RETRY_TICKS = 500;

        private final int txnsMax;
        private final long bytesMax;
        private final long oldBytesMax;
        private long txns;
        private long bytes;
        private boolean running;
        private boolean requested;
        private int pauseTicks;

        /**
         * Staggers the initial count per server so that they do not all snapshot at the same time. A quorum of
         * undisturbed disks keeps commits fast.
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

        /** Returns true if a snapshot is due, and marks it as started. */
        boolean startIfDue() {
            boolean full = txns >= txnsMax || bytes >= bytesMax;
            if (running || pauseTicks > 0 || !(full || requested)) {
                return false;
            }
            running = true;
            requested = false;
            if (full) { // A requested snapshot must not undo the staggering.
                txns = 0;
                bytes = 0;
            }
            return true;
        }

        /**
         * Returns whether so much has been written since the current snapshot started that it should finish soon.
         * Replaced data stays in memory until then.
         */
        boolean isUrgent() {
            return running && bytes > oldBytesMax;
        }

        void onTaken() {
            running = false;
        }

        /** Reverts the start of the failed snapshot and schedules a delayed retry. */
        void onFailed() {
            running = false;
            txns = txnsMax;
            pauseTicks = RETRY_TICKS;
        }
    }
}
