package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.Journal.JournalRecord;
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

/** Journal and snapshots on disk. One thread at a time, but for the snapshots. */
public final class DiskStorage implements Storage {
    private static final Logger LOG = LoggerFactory.getLogger(DiskStorage.class);
    static final String SNAPSHOTS = "snapshots";
    static final String JOURNAL = "journal";

    /** The end of a message about damage that a server cannot repair by itself. */
    private static final String WHAT_TO_DO =
            "Nothing was changed. If the other servers of the cluster are running, move this server's data"
                    + " directory aside and start it empty; it then copies all data from the leader. Otherwise restore the"
                    + " directory from a backup";

    private final DiskConfig config;
    private final List<DataDir> held;
    private final DataQuarantine aside;
    private SnapshotDir snapshots;
    private SegmentFiles segments;
    private @Nullable ChronicleJournal journal;
    private @Nullable JournalRepair repair;

    private DiskStorage(DiskConfig config, List<DataDir> held) throws IOException {
        this.config = config;
        this.held = held;
        this.aside = new DataQuarantine(config.dataDir(), config.logDir());
        Path unfinished = aside.finish();
        if (unfinished != null) {
            LOG.warn("finished an interrupted quarantine of corrupt files; they are now in {}", unfinished);
        }
        this.snapshots = openSnapshots();
        this.segments = openSegments();
    }

    private SnapshotDir openSnapshots() throws IOException {
        return SnapshotDir.open(held.get(0).child(SNAPSHOTS));
    }

    private SegmentFiles openSegments() throws IOException {
        return new SegmentFiles(held.get(held.size() - 1).child(JOURNAL));
    }

    /**
     * Takes the directories for this server alone, making them if need be.
     *
     * @throws IOException if one is in use or not writable, saying so and what to do
     */
    public static DiskStorage open(DiskConfig config) throws IOException {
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
     * Takes the data of a server that has stopped out of use, so that other data can take its place. A server that
     * starts before that begins as after {@link #setAside}.
     *
     * @param why a sentence for people
     * @return where the data is now
     * @throws IOException also if a server uses it
     */
    public static Path retire(DiskConfig config, String why) throws IOException {
        try (DiskStorage storage = open(config)) {
            return storage.aside.move(why);
        }
    }

    /**
     * Loads the code that the first journal of a process needs, which takes a while: best beside other preparations.
     * Any thread; it need not have ended before anything else here is called.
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
            return recoverSound();
        } catch (CorruptDataException e) {
            if (!config.copiesElsewhere()) {
                throw new CorruptDataException(e.what() + ". " + WHAT_TO_DO, e);
            }
            setAside(e.what());
            return recoverSound();
        }
    }

    /** Changes nothing before everything is found sound. */
    private DurableState recoverSound() throws IOException {
        JournalRecovery recovery = JournalRecovery.withLosses(segments);
        JournalReplayer fold = recovery.fold();
        checkJournalIsThere(recovery);
        CorruptDataException damage = recovery.losses.damage();
        if (damage != null) {
            return recoverWithout(recovery, damage);
        }
        long snapshot = newestSound(fold);
        ChronicleJournal opened = ChronicleJournal.open(segments, config, recovery);
        journal = opened;
        if (recovery.segments.isEmpty() && aside.any()) {
            write(JournalRecord.Epochs.SET_ASIDE, opened, fold);
        }
        if (snapshot > fold.last()) {
            // The tree is ahead of the journal. What comes next follows the tree, and the journal must say so.
            write(new JournalRecord.Install(snapshot), opened, fold);
        }
        return fold.stateWith(snapshot);
    }

    private DurableState recoverWithout(JournalRecovery recovery, CorruptDataException damage) throws IOException {
        if (!config.copiesElsewhere() || recovery.losses.mayHidePromise(snapshots.list())) {
            throw damage;
        }
        JournalRepair plan = new JournalRepair(recovery, newestSound(recovery.fold()));
        repair = plan;
        List<Long> needed = plan.needed();
        if (!needed.isEmpty()) {
            throw new MissingProposalsException(damage, needed, plan.left());
        }
        LOG.warn(
                "{}. The affected records are not needed, and the segment is being rewritten. Check the disk",
                damage.what());
        repair(List.of());
        return recoverSound();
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

    /** A journal says that an epoch is accepted before a snapshot of it is made: one that does not has lost its end. */
    private void checkJournalIsThere(JournalRecovery recovery) throws IOException {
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
    public void setAside(String why) throws IOException {
        if (journal != null) {
            journal.close();
            journal = null;
        }
        repair = null;
        Path where = aside.move(why);
        snapshots = openSnapshots();
        segments = openSegments();
        LOG.warn(
                "{}. All data of this server was quarantined in {}. The server starts empty and does not vote until"
                        + " it has caught up with the leader. Check the disk, then delete that directory",
                why,
                where);
    }

    /** Damage to the newest is no disaster while the journal reaches back to an older one. */
    private long newestSound(JournalReplayer fold) throws IOException {
        List<Long> candidates = new ArrayList<>(snapshots.list());
        Map<Long, CorruptDataException> damaged = new TreeMap<>();
        Long newest = fold.newestFitting(candidates);
        while (newest != null && newest != Zxid.NONE) {
            try {
                snapshots.check(newest);
                break;
            } catch (CorruptDataException e) {
                damaged.put(newest, e);
                candidates.remove(newest);
                newest = fold.newestFitting(candidates);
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
                    snapshots.setAside(entry.getKey()));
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
        for (Path directory : List.of(config.dataDir(), config.logDir())) {
            free = Math.min(free, free(directory));
        }
        return new DiskSpace(free, config.freeBytesMin());
    }

    /**
     * {@link Long#MAX_VALUE} if the file system does not tell, as some that are no disks. Java's FileStore would take a
     * file descriptor, which a server may have none left of, and a list of all mounts, which a chroot may not have.
     */
    static long free(Path directory) {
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
    public void close() throws IOException {
        try {
            if (journal != null) {
                journal.close();
            }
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
     * A journal with {@link JournalLossAnalyzer}: which proposals it needs from other servers, and how they are written back.
     */
    static final class JournalRepair {
        private final JournalRecovery recovery;
        private final JournalLossAnalyzer losses;
        private final long snapshot;

        /** @param snapshot zxid of a sound one that fits the history; what leads to it is not needed any more */
        JournalRepair(JournalRecovery recovery, long snapshot) {
            this.recovery = recovery;
            this.losses = recovery.losses;
            this.snapshot = snapshot;
        }

        /** What is missing of the history, but for what the snapshot has, and what was truncated later. */
        List<Long> needed() {
            List<Long> needed = new ArrayList<>();
            for (Proposal proposal : recovery.fold().log()) {
                if (losses.isLost(proposal) && !isCovered(proposal.zxid())) {
                    needed.add(proposal.zxid());
                }
            }
            return needed;
        }

        /** What is there of the history. */
        List<Proposal> left() {
            return recovery.fold().log().stream().filter(p -> !losses.isLost(p)).toList();
        }

        private boolean isCovered(long zxid) {
            return losses.gaps.stream()
                    .anyMatch(gap -> gap.last() <= snapshot && zxid > gap.after() && zxid <= gap.last());
        }

        /**
         * Writes the damaged segments anew, one after the other. After a crash in between, the next recovery finds the
         * rest of the damage again.
         *
         * @param found all that are {@link #needed}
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
                            segment.getKey(), segment.getValue(), gaps, (gap, zxid) -> lost(gap, zxid, byZxid));
                }
            }
        }

        /**
         * What to write in the place of a lost record. If a snapshot covers it, the history starts after it. If it was
         * truncated later, its content doesn't matter, but there must be a record that can be truncated.
         */
        private JournalRecord lost(CorruptRange gap, long zxid, Map<Long, Proposal> found) {
            if (gap.last() <= snapshot) {
                return new JournalRecord.Install(gap.last());
            }
            Proposal proposal = found.get(zxid);
            return new JournalRecord.Append(proposal == null ? new Proposal(zxid, new byte[0]) : proposal);
        }
    }
}
