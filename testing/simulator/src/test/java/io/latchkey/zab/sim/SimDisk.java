package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.sim.Mutation.WriteKind;
import io.latchkey.zab.storage.JournalBytes;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The journal and snapshots of one server. A crash keeps an arbitrary part of the {@link SimDiskQueue}, including torn
 * records. Recovery follows the journal's rule and stops at the first torn record, which was never reported as durable.
 */
final class SimDisk {
    /** The unsynced writes that a crash kept and lost, each in order. */
    record Loss(List<WriteKind> kept, List<WriteKind> lost, JournalBytes.CrashResult left, boolean losesName) {
        Loss(List<WriteKind> kept, List<WriteKind> lost) {
            this(kept, lost, NOTHING_LEFT, false);
        }
    }

    private static final JournalBytes.CrashResult NOTHING_LEFT = new JournalBytes.CrashResult(0, false, false);

    /** A complete snapshot whose directory entry may still be lost. */
    private record Named(long zxid, DataTree snapshot) {}

    /** Receives the results of fsyncs. */
    interface Listener {
        void onDurable(long ticket);

        /** An unknown part of the written data is lost. Returns true to continue as if nothing had happened. */
        boolean onSyncFailed();
    }

    private static final int SNAPSHOTS_KEPT = 2;
    private static final long NOTHING = -1;

    private final SimClock clock;
    private final @Nullable SimSectors sectors; // null unless the disk is simulated at sector level
    private final SimDiskQueue queue;
    private Program program = Program.PRESENT; // the version that reads and writes it
    private final ArrayList<Proposal> log = new ArrayList<>();
    private final TreeMap<Long, DataTree> snapshots = new TreeMap<>();
    private final SimLostRecords losses;
    private long floor;
    private long acceptedEpoch;
    private long currentEpoch;
    private long label = DurableState.UNLABELLED;
    private long corruptRecord = NOTHING;
    private boolean newestSnapshotIsCorrupt;
    private @Nullable Named named;

    SimDisk(SimClock clock, SimRandom random, @Nullable SimSectors sectors) {
        this.clock = clock;
        this.sectors = sectors;
        queue = new SimDiskQueue(this, clock, random, sectors);
        losses = new SimLostRecords(this, sectors == null);
    }

    /** Returns the writes that are not durable yet. */
    SimDiskQueue queue() {
        return queue;
    }

    Program program() {
        return program;
    }

    void setProgram(Program next) {
        program = next;
    }

    /** Opens the disk at server start, and returns its condition. If it is intact, a new run starts. */
    SimSectors.Found open() {
        discardCorruptSnapshotIfCovered();
        if (sectors == null) {
            return isCorrupt() ? SimSectors.Found.DAMAGED : SimSectors.Found.SOUND;
        }
        return hasNoSnapshot() ? SimSectors.Found.DAMAGED : sectors.open(recover(), snapshotZxid(), program);
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    /** Returns the latest configuration on the disk. */
    QuorumConfig config(QuorumConfig initial) {
        for (int i = log.size() - 1; i >= 0; i--) {
            QuorumConfig config = log.get(i).config();
            if (config != null) {
                return config;
            }
        }
        QuorumConfig snapshotConfig = QuorumNode.of(recoverTree());
        return snapshotConfig == null ? initial : snapshotConfig;
    }

    /** Replaces the disk with an empty one. */
    void replace() {
        log.clear();
        losses.clear();
        snapshots.clear();
        floor = Zxid.NONE;
        acceptedEpoch = 0;
        currentEpoch = 0;
        label = DurableState.UNLABELLED;
        corruptRecord = NOTHING;
        newestSnapshotIsCorrupt = false;
        if (sectors != null) {
            sectors.replace();
        }
    }

    /**
     * Corrupts the newest snapshot or a durable record other than the last, for which corruption could not be
     * distinguished from a torn write.
     *
     * @return false if there is nothing to corrupt
     */
    boolean corrupt(SimRandom random) {
        if (random.oneIn(3) && !snapshots.isEmpty()) {
            newestSnapshotIsCorrupt = true;
            return true;
        }
        if (log.size() < 2 || corruptRecord != NOTHING) {
            return false;
        }
        long zxid = log.get(random.below(log.size() - 1)).zxid();
        if (sectors != null) {
            return sectors.corrupt(zxid);
        }
        corruptRecord = zxid;
        return true;
    }

    /** Returns whether the disk is corrupt, or will be once the journal purges what a corrupt snapshot covers. */
    boolean hasLatentCorruption() {
        return newestSnapshotIsCorrupt || isCorrupt() || !losses.isEmpty();
    }

    /** Returns whether recovery would miss durable data for which there is no other copy on the disk. */
    boolean isCorrupt() {
        boolean journal = sectors == null ? corruptRecord > floor && indexOf(corruptRecord) >= 0 : sectors.isCorrupt();
        return hasNoSnapshot() || journal;
    }

    private boolean hasNoSnapshot() {
        return newestSnapshotIsCorrupt && olderSnapshot() < floor;
    }

    /** Falls back to the previous snapshot, if that is sufficient. */
    private void discardCorruptSnapshotIfCovered() {
        if (newestSnapshotIsCorrupt && !isCorrupt()) {
            snapshots.pollLastEntry();
            newestSnapshotIsCorrupt = false;
        }
    }

    private long olderSnapshot() {
        Long older = snapshots.isEmpty() ? null : snapshots.lowerKey(snapshots.lastKey());
        return older == null ? Zxid.NONE : older;
    }

    /** A planted bug: treats corruption as the journal's torn tail. */
    void truncateAtCorruption() {
        if (corruptRecord > floor) {
            truncate(corruptRecord - 1);
        }
        corruptRecord = NOTHING;
        newestSnapshotIsCorrupt = false;
    }

    long label() {
        return label;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    /** Returns whether exactly this proposal would survive a crash now. */
    boolean holds(long zxid) {
        return zxid <= snapshotZxid() || losses.survives(zxid);
    }

    long snapshotZxid() {
        return snapshots.isEmpty() ? Zxid.NONE : snapshots.lastKey();
    }

    /** The last durable zxid. */
    long last() {
        return Math.max(snapshotZxid(), logEnd());
    }

    long logEnd() {
        return log.isEmpty() ? floor : log.getLast().zxid();
    }

    /** The durable proposals above the floor. */
    List<Proposal> log() {
        return log;
    }

    Map<Long, DataTree> snapshots() {
        return snapshots;
    }

    SimLostRecords losses() {
        return losses;
    }

    boolean logHas(long zxid) {
        return indexOf(zxid) >= 0;
    }

    private int indexOf(long zxid) {
        int low = 0;
        int high = log.size() - 1;
        while (low <= high) {
            int mid = (low + high) >>> 1;
            int order = Long.compare(log.get(mid).zxid(), zxid);
            if (order == 0) {
                return mid;
            }
            if (order < 0) {
                low = mid + 1;
            } else {
                high = mid - 1;
            }
        }
        return -1;
    }

    /**
     * Simulates a power loss.
     *
     * @param ignoresChecksums a planted bug that treats a torn record as intact
     */
    Loss crash(boolean ignoresChecksums) {
        queue.stop();
        if (sectors != null) {
            return crash(sectors);
        }
        List<WriteKind> kept = queue.persistSome();
        List<WriteKind> lost = queue.kinds();
        SimRecord torn = queue.first();
        if (ignoresChecksums && torn != null) {
            torn.persistTorn(this);
        }
        queue.clear(); // later records may be on disk, but after a torn or missing one
        return new Loss(kept, lost);
    }

    private Loss crash(SimSectors bySector) {
        JournalBytes.CrashResult left = bySector.crash();
        List<WriteKind> kept = queue.persist(left.survivors());
        List<WriteKind> lost = queue.kinds();
        if (queue.first() instanceof SimRecord.Install install && bySector.keepsName()) {
            keepSnapshot(install.zxid(), install.snapshot()); // renamed before the record was written
        }
        boolean losesName = named != null && !bySector.keepsName();
        if (named != null && !losesName) {
            keepSnapshot(named.zxid, named.snapshot);
        }
        named = null;
        queue.clear();
        return new Loss(kept, lost, left, losesName);
    }

    /** Skips a snapshot that the history does not pass through, because recovery ignores it. */
    private void keepSnapshot(long zxid, DataTree snapshot) {
        if (zxid > logEnd() || zxid == floor || indexOf(zxid) >= 0) {
            putSnapshot(zxid, snapshot);
        }
    }

    void append(Proposal p) {
        log.add(p);
    }

    void truncate(long keepTo) {
        while (!log.isEmpty() && log.getLast().zxid() > keepTo) {
            log.removeLast();
        }
    }

    void install(long zxid, DataTree tree) {
        putSnapshot(zxid, tree);
        snapshots.headMap(zxid).clear();
        log.clear();
        floor = zxid;
    }

    /** Renames a complete snapshot into place, which is durable once the directory is fsynced. */
    void nameSnapshot(long zxid, DataTree tree, Runnable onDurable) {
        if (sectors == null) {
            putSnapshot(zxid, tree);
            onDurable.run();
            return;
        }
        Named one = new Named(zxid, tree);
        named = one;
        clock.after(sectors.nameMs(), () -> {
            if (named == one) {
                named = null;
                putSnapshot(zxid, tree);
                onDurable.run();
            }
        });
    }

    void putSnapshot(long zxid, DataTree tree) {
        newestSnapshotIsCorrupt = false;
        snapshots.put(zxid, tree);
        if (sectors != null) {
            sectors.putSnapshot(zxid, tree, program.writes());
        }
        while (snapshots.size() > SNAPSHOTS_KEPT) {
            snapshots.pollFirstEntry();
        }
    }

    void storeEpochs(long accepted, long current, long newLabel) {
        label = newLabel;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    /** Purges proposals up to the new floor, as far as both a snapshot and its fallback cover them. */
    void purge(long newFloor) {
        long purgeUpTo = snapshots.isEmpty() ? Zxid.NONE : Math.min(newFloor, snapshots.firstKey());
        int drop = 0;
        while (drop < log.size() && log.get(drop).zxid() <= purgeUpTo) {
            drop++;
        }
        if (drop > 0) {
            floor = log.get(drop - 1).zxid();
            log.subList(0, drop).clear();
        }
        if (sectors != null) {
            sectors.purge(Math.min(purgeUpTo, floor));
        }
    }

    DurableState recover() {
        corruptRecord = NOTHING; // truncated or purged
        if (logEnd() < snapshotZxid()) { // the log's end was lost, and the snapshot covers it
            log.clear();
            floor = snapshotZxid();
        }
        return new DurableState(acceptedEpoch, currentEpoch, label, snapshotZxid(), null, floor, List.copyOf(log));
    }

    DataTree recoverTree() {
        return snapshots.isEmpty() ? DataTree.empty() : snapshots.lastEntry().getValue();
    }
}
