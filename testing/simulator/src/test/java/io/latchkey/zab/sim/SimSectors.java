package io.latchkey.zab.sim;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeVersions;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.CorruptDataException;
import io.latchkey.zab.storage.JournalBytes;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sector-level journal with real records, kept alongside the disk's expected state. Recovery must find exactly that
 * state.
 */
final class SimSectors {
    /** The condition of a disk at startup. */
    enum Found {
        SOUND,
        DAMAGED,
        /** A newer version wrote it. */
        TOO_NEW
    }

    /** A serialized snapshot. */
    private record Written(byte[] bytes, long digest) {}

    private static final long SHARED_STREAM = -1;
    private static final int SNAPSHOTS_MAX = 6;
    private static final int SECTOR_BYTES = 512;
    private static final int SMALL_SECTOR_BYTES = 64; // scaled down to the simulator's small records

    private final SimRandom random;
    private final JournalBytes.PlantedBug mutation;
    private final int sectorBytes;
    private final int segmentBytes;
    private final boolean keepsSnapshots;
    private final TreeMap<Long, Written> snapshots = new TreeMap<>();
    private JournalBytes journal;

    private SimSectors(SimRandom random, JournalBytes.PlantedBug mutation, boolean keepsSnapshots) {
        this.keepsSnapshots = keepsSnapshots;
        this.random = random;
        this.mutation = mutation;
        sectorBytes = random.oneIn(2) ? SECTOR_BYTES : SMALL_SECTOR_BYTES;
        segmentBytes = random.between(1, 8) << 10;
        journal = new JournalBytes(mutation, sectorBytes, segmentBytes);
    }

    /**
     * Returns the sectors of a server's disk in some of the runs, and otherwise null. A run with a planted bug has them
     * only if the bug is at this level.
     */
    static @Nullable SimSectors of(Simulation sim, int node) {
        JournalBytes.PlantedBug mutation = sim.mutation().journalMistake();
        boolean other = sim.mutation() != Mutation.NONE && mutation == JournalBytes.PlantedBug.NONE;
        long seed = sim.setup().seed();
        boolean mixed = sim.versions().areMixed();
        return mixed
                        || (!other
                                && SimRandom.of(seed, SimRandom.Of.SECTORS, SHARED_STREAM)
                                        .oneIn(4))
                ? new SimSectors(SimRandom.of(seed, SimRandom.Of.SECTORS, node), mutation, mixed)
                : null;
    }

    void replace() {
        journal = new JournalBytes(mutation, sectorBytes, segmentBytes);
        snapshots.clear();
    }

    void write(JournalRecord record, int format) {
        journal.write(record, format);
    }

    void force() {
        journal.force();
    }

    void purge(long purgeUpTo) {
        journal.purge(purgeUpTo);
    }

    boolean corrupt(long zxid) {
        return journal.damage(zxid, random::below);
    }

    boolean isCorrupt() {
        return journal.isDamaged();
    }

    JournalBytes.CrashResult crash() {
        return journal.crash(random::below);
    }

    /** Returns the time until a rename is durable. */
    int nameMs() {
        return random.between(1, 20);
    }

    boolean keepsName() {
        return random.oneIn(2);
    }

    /**
     * Recovers and, if the contents are readable, performs the first write of the new run.
     *
     * @param expected the state that the disk should hold
     * @param program the version that starts
     */
    Found open(DurableState expected, long snapshot, Program program) {
        try {
            check(expected, journal.read(program.reads()));
            if (!readsSnapshot(snapshot, program.reads())) {
                return Found.TOO_NEW;
            }
            journal.open(program.reads(), program.writes(), snapshot);
            return Found.SOUND;
        } catch (CorruptDataException e) {
            if (!journal.isDamaged()) {
                throw new SimFailure("Recovery", "an intact disk was rejected: " + e.getMessage());
            }
            return Found.DAMAGED;
        } catch (IOException e) {
            if (!JournalBytes.isOfLaterVersion(e)) {
                throw new SimFailure("Recovery", e.toString());
            }
            return Found.TOO_NEW;
        }
    }

    /** Only in mixed-version runs, because the snapshot format is otherwise irrelevant. */
    void putSnapshot(long zxid, DataTree tree, int format) {
        if (!keepsSnapshots) {
            return;
        }
        try {
            snapshots.put(zxid, new Written(TreeVersions.write(tree, format), tree.digest()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        while (snapshots.size() > SNAPSHOTS_MAX) {
            snapshots.pollFirstEntry();
        }
    }

    private boolean readsSnapshot(long zxid, int newest) throws IOException {
        Written written = snapshots.get(zxid);
        if (written == null) {
            return true;
        }
        DataTree tree;
        try {
            tree = TreeVersions.read(written.bytes, newest);
        } catch (FormatException e) {
            return false;
        }
        if (tree.digest() != written.digest) {
            throw new SimFailure("Recovery", "a snapshot differs from the tree that was written");
        }
        return true;
    }

    /** The recovered log may start earlier, because only whole segments are purged. */
    private void check(DurableState expected, DurableState found) {
        boolean sameEpochs = expected.acceptedEpoch() == found.acceptedEpoch()
                && expected.currentEpoch() == found.currentEpoch()
                && expected.disk() == found.disk();
        List<Proposal> log =
                found.log().stream().filter(p -> p.zxid() > expected.floor()).toList();
        if (!sameEpochs || !sameLog(expected.log(), log)) {
            throw new SimFailure(
                    "Recovery",
                    "the disk holds " + expected + ", but recovery found " + found + ", followed by " + log);
        }
        if (found.floor() > expected.floor()) {
            throw new SimFailure("Recovery", "the history starts after " + found.floor() + ", not " + expected.floor());
        }
    }

    private static boolean sameLog(List<Proposal> a, List<Proposal> b) {
        if (a.size() != b.size()) {
            return false;
        }
        for (int i = 0; i < a.size(); i++) {
            Proposal p = a.get(i);
            Proposal q = b.get(i);
            boolean same =
                    p.zxid() == q.zxid() && Arrays.equals(p.txn(), q.txn()) && Objects.equals(p.config(), q.config());
            if (!same) {
                return false;
            }
        }
        return true;
    }
}
