package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The on-disk journal and snapshots. Not thread-safe, except for the snapshots. */
public final class DiskStorage implements Storage {
    private static final Logger LOG = LoggerFactory.getLogger(DiskStorage.class);
    static final String SNAPSHOTS = "snapshots";
    static final String JOURNAL = "journal";

    /** The remedy appended to messages about corruption that the server cannot repair. */
    private static final String REMEDY =
            "Nothing was changed. If the other servers of the cluster are running, move this server's data"
                    + " directory aside and start it empty; it then copies all data from the leader. Otherwise restore the"
                    + " directory from a backup";

    private final DiskConfig config;
    private final List<DataDir> held;
    private final DataQuarantine quarantine;
    private SnapshotDir snapshots;
    private SegmentFiles segments;
    private DiskIdentity identity;
    private @Nullable ChronicleJournal journal;
    private @Nullable JournalRepair repair;

    private DiskStorage(DiskConfig config, List<DataDir> held) throws IOException {
        this.config = config;
        this.held = held;
        this.quarantine = new DataQuarantine(config.dataDir(), config.logDir());
        Path unfinished = quarantine.finish();
        if (unfinished != null) {
            LOG.warn("finished an interrupted quarantine of corrupt files; they are now in {}", unfinished);
        }
        openDirectories();
    }

    /** Creates the journal's directory first, because snapshots without one indicate an unmounted disk. */
    private void openDirectories() throws IOException {
        segments = new SegmentFiles(held.getLast().child(JOURNAL));
        snapshots = SnapshotDir.open(held.get(0).child(SNAPSHOTS));
        identity = new DiskIdentity(config.dataDir(), config.logDir());
    }

    /**
     * Locks the directories, creating them if necessary.
     *
     * @throws IOException if one is in use or not writable, or if they do not belong together
     */
    public static DiskStorage open(DiskConfig config) throws IOException {
        String mismatch = new DiskIdentity(config.dataDir(), config.logDir()).mismatch();
        if (mismatch != null && !new DataQuarantine(config.dataDir(), config.logDir()).isUnfinished()) {
            throw new IOException(mismatch);
        }
        return lock(config);
    }

    private static DiskStorage lock(DiskConfig config) throws IOException {
        List<DataDir> held = new ArrayList<>();
        try {
            held.add(DataDir.open(config.dataDir()));
            if (!config.logDir()
                    .toAbsolutePath()
                    .normalize()
                    .equals(config.dataDir().toAbsolutePath().normalize())) {
                held.add(DataDir.open(config.logDir()));
            }
            return new DiskStorage(config, held);
        } catch (IOException | RuntimeException e) {
            close(held);
            throw e;
        }
    }

    /**
     * Quarantines the data of a stopped server so that it can be replaced. A server that starts before then behaves as
     * after {@link #quarantine}.
     *
     * @param reason a human-readable reason
     * @return the new location of the data
     * @throws IOException on an I/O error, or if a server is using the data
     */
    public static Path retire(DiskConfig config, String reason) throws IOException {
        try (DiskStorage storage = lock(config)) {
            return storage.quarantine.move(reason);
        }
    }

    /**
     * Preloads the classes that the first journal needs. This is slow, so it should run in parallel with other startup
     * work. Thread-safe, and need not finish before other methods are called.
     */
    public static void warmUp() {
        ChronicleSetup.warmUp();
    }

    @Override
    public DurableState recover() throws IOException {
        if (journal != null) {
            throw new IllegalStateException("already recovered");
        }
        try {
            return recoverIntact();
        } catch (CorruptDataException e) {
            if (!config.replicated()) {
                throw new CorruptDataException(e.description() + ". " + REMEDY, e);
            }
            quarantine(e.description());
            return recoverIntact();
        }
    }

    /** Recovers without modifying anything until all data has been verified. */
    private DurableState recoverIntact() throws IOException {
        JournalRecovery recovery = JournalRecovery.withLosses(segments);
        JournalReplayer fold = recovery.fold();
        checkJournalComplete(recovery);
        identity.check(recovery);
        CorruptDataException damage = recovery.losses.firstCorruption();
        if (damage != null) {
            return recoverWithout(recovery, damage);
        }
        long snapshot = newestIntactSnapshot(fold);
        ChronicleJournal opened = ChronicleJournal.open(segments, config, recovery);
        journal = opened;
        if (recovery.segments.isEmpty() && quarantine.hasQuarantinedData()) {
            write(JournalRecord.Epochs.QUARANTINED, opened, fold);
        }
        if (snapshot > fold.last()) {
            // The snapshot is ahead of the journal. Record that later entries follow the snapshot.
            write(new JournalRecord.Install(snapshot), opened, fold);
        }
        identity.begin(recovery.nextNumber());
        return fold.stateWith(snapshot);
    }

    private DurableState recoverWithout(JournalRecovery recovery, CorruptDataException damage) throws IOException {
        if (!config.replicated() || recovery.losses.mayHidePromise(snapshots.list())) {
            throw damage;
        }
        JournalRepair plan = new JournalRepair(recovery, newestIntactSnapshot(recovery.fold()));
        repair = plan;
        List<Long> needed = plan.needed();
        if (!needed.isEmpty()) {
            throw new MissingProposalsException(damage, needed, plan.surviving());
        }
        LOG.warn(
                "{}. The affected records are not needed, and the segment is being rewritten. Check the disk",
                damage.description());
        repair(List.of());
        return recoverIntact();
    }

    @Override
    public void repair(List<Proposal> found) throws IOException {
        JournalRepair plan = repair;
        if (plan == null) {
            throw new IllegalStateException("no repair is needed");
        }
        repair = null;
        plan.repair(found, new SegmentRepair(segments));
    }

    private static void write(JournalRecord step, Journal journal, JournalReplayer fold) throws IOException {
        journal.append(step);
        journal.force();
        fold.apply(step);
    }

    /**
     * Detects a journal that lost its tail: an epoch is always journaled as accepted before any snapshot of it is
     * taken.
     */
    private void checkJournalComplete(JournalRecovery recovery) throws IOException {
        for (long snapshot : snapshots.list()) {
            if (Zxid.epoch(snapshot) > recovery.fold().epochs().acceptedEpoch()) {
                throw new CorruptDataException("the journal in " + segments.directory + " is truncated or lost: it "
                        + (recovery.segments.isEmpty()
                                ? "is empty"
                                : "has no epoch above "
                                        + recovery.fold().epochs().acceptedEpoch())
                        + ", but a snapshot exists at " + Zxid.toString(snapshot));
            }
        }
    }

    @Override
    public void quarantine(String reason) throws IOException {
        if (journal != null) {
            journal.close();
            journal = null;
        }
        repair = null;
        identity.close();
        Path where = quarantine.move(reason);
        openDirectories();
        LOG.warn(
                "{}. All data of this server was quarantined in {}. The server starts empty and does not vote until"
                        + " it has caught up with the leader. Check the disk, then delete that directory",
                reason,
                where);
    }

    /** Returns the newest intact snapshot. A corrupt one is tolerated if the journal extends back to an older one. */
    private long newestIntactSnapshot(JournalReplayer fold) throws IOException {
        List<Long> candidates = new ArrayList<>(snapshots.list());
        Map<Long, CorruptDataException> damaged = new TreeMap<>();
        Long newest = fold.newestMatching(candidates);
        while (newest != null && newest != Zxid.NONE) {
            try {
                snapshots.check(newest);
                break;
            } catch (CorruptDataException e) {
                damaged.put(newest, e);
                candidates.remove(newest);
                newest = fold.newestMatching(candidates);
            }
        }
        if (newest == null) {
            throw noSnapshotFits(fold, damaged.values());
        }
        for (Map.Entry<Long, CorruptDataException> entry : damaged.entrySet()) {
            LOG.warn(
                    "{}; no data is lost because the journal reaches back to {}; the file was retained as {}",
                    entry.getValue().getMessage(),
                    Zxid.toString(newest),
                    snapshots.quarantine(entry.getKey()));
        }
        return newest;
    }

    private CorruptDataException noSnapshotFits(JournalReplayer fold, Iterable<CorruptDataException> damaged) {
        StringBuilder what = new StringBuilder();
        for (CorruptDataException damage : damaged) {
            what.append("; ").append(damage.getMessage());
        }
        return new CorruptDataException(
                "no snapshot matches the journal in " + segments.directory + ", which starts after "
                        + Zxid.toString(fold.floor()) + " and ends at " + Zxid.toString(fold.last()) + what);
    }

    @Override
    public DiskSpace space() throws IOException {
        long free = Long.MAX_VALUE;
        double usage = 0;
        for (Path directory : List.of(config.dataDir(), config.logDir())) {
            long freeHere = freeBytes(directory);
            long total = directory.toFile().getTotalSpace();
            free = Math.min(free, freeHere);
            usage = Math.max(usage, DiskSpace.usageOf(freeHere, config.freeBytesMin(), total));
        }
        return new DiskSpace(free, config.freeBytesMin(), usage);
    }

    /**
     * Returns the free space, or {@link Long#MAX_VALUE} if the file system does not report it. Avoids FileStore, which
     * needs a file descriptor (they may be exhausted) and the mount table (missing in a chroot).
     */
    static long freeBytes(Path directory) {
        File place = directory.toFile();
        long free = place.getUsableSpace();
        return free > 0 || place.getTotalSpace() > 0 ? free : Long.MAX_VALUE;
    }

    @Override
    public Journal journal() {
        if (journal == null) {
            throw new IllegalStateException("recover() must be called first");
        }
        return journal;
    }

    @Override
    public SnapshotStore snapshots() {
        return snapshots;
    }

    @Override
    public IdentityStore identities() {
        return identity;
    }

    @Override
    public void close() throws IOException {
        try {
            if (journal != null) {
                journal.close();
            }
            identity.close();
        } finally {
            close(held);
        }
    }

    private static void close(List<DataDir> held) throws IOException {
        for (DataDir dir : held) {
            dir.close();
        }
    }

    /**
     * Repairs a journal with {@link JournalLossAnalyzer}: determines which proposals to fetch from peers, and writes
     * them back.
     */
    static final class JournalRepair {
        private final JournalRecovery recovery;
        private final JournalLossAnalyzer losses;
        private final long snapshot;

        /** @param snapshot the zxid of an intact snapshot that matches the history; earlier proposals are not needed */
        JournalRepair(JournalRecovery recovery, long snapshot) {
            this.recovery = recovery;
            this.losses = recovery.losses;
            this.snapshot = snapshot;
        }

        /** Returns the missing zxids, except those covered by the snapshot or truncated later. */
        List<Long> needed() {
            List<Long> needed = new ArrayList<>();
            for (Proposal proposal : recovery.fold().log()) {
                if (losses.isLost(proposal) && !isCovered(proposal.zxid())) {
                    needed.add(proposal.zxid());
                }
            }
            return needed;
        }

        /** Returns the surviving proposals. */
        List<Proposal> surviving() {
            return recovery.fold().log().stream().filter(p -> !losses.isLost(p)).toList();
        }

        private boolean isCovered(long zxid) {
            return losses.gaps.stream()
                    .anyMatch(gap -> gap.last() <= snapshot && zxid > gap.after() && zxid <= gap.last());
        }

        /**
         * Rewrites the corrupt segments one at a time. After a crash, the next recovery finds the remaining corruption
         * again.
         *
         * @param found all proposals that are {@link #needed}
         */
        void repair(List<Proposal> found, SegmentRepair segmentRepair) throws IOException {
            Map<Long, Proposal> byZxid = new HashMap<>();
            found.forEach(proposal -> byZxid.put(proposal.zxid(), proposal));
            for (long zxid : needed()) {
                if (!byZxid.containsKey(zxid)) {
                    throw new IllegalArgumentException("a missing proposal was not found: " + zxid);
                }
            }
            for (Map.Entry<Integer, Path> segment : recovery.paths.entrySet()) {
                List<CorruptRange> gaps = losses.gaps.stream()
                        .filter(gap -> gap.segment() == segment.getKey())
                        .toList();
                if (!gaps.isEmpty()) {
                    segmentRepair.repair(
                            segment.getKey(),
                            segment.getValue(),
                            gaps,
                            (gap, zxid) -> replacementFor(gap, zxid, byZxid));
                }
            }
        }

        /**
         * Returns the replacement for a lost record. If a snapshot covers it, the history starts after it. If it was
         * truncated later, its content is irrelevant, but a record must exist to be truncated.
         */
        private JournalRecord replacementFor(CorruptRange gap, long zxid, Map<Long, Proposal> found) {
            if (gap.last() <= snapshot) {
                return new JournalRecord.Install(gap.last());
            }
            Proposal proposal = found.get(zxid);
            return new JournalRecord.Append(proposal == null ? new Proposal(zxid, new byte[0]) : proposal);
        }
    }
}
