package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DiskStorage.JournalRepair;
import io.latchkey.zab.testing.NewSeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * For any corruption of any journal that a follower can write, repair from peers must restore the original state, or
 * the journal must report that the loss is uncertain. It must never produce another state, because a forgotten epoch
 * promise allows a second vote.
 */
@Tag("e2e")
class JournalLossAnalyzerTest {
    private static final int JOURNALS = 8;
    private static final int CORRUPTIONS = 50; // per journal
    private static final int RECORDS_MAX = 5; // lost in one range
    private static final int GUARD = 4; // trailing proposals, so that corruption cannot look like a torn write

    @TempDir
    private Path root;

    private int repaired;
    private int uncertain;

    @Test
    void repair_of_random_corruption_restores_the_original_state_or_gives_up() throws IOException {
        for (int seed = 1; seed <= JOURNALS; seed++) {
            corruptAndRepair(seed);
        }
        assertThat(repaired).isGreaterThan(JOURNALS * CORRUPTIONS / 4);
        assertThat(uncertain).isPositive();
    }

    @NewSeeds(50)
    void repair_restores_the_original_state_or_gives_up_for_new_seeds(long seed) throws IOException {
        corruptAndRepair(seed);
    }

    private void corruptAndRepair(long seed) throws IOException {
        Random random = new Random(seed);
        Path killed = root.resolve("killed-" + seed);
        long guard = write(killed, random);
        JournalReplayer expected = JournalRecovery.of(journal(killed)).fold();
        List<Long> snapshots = SnapshotDir.open(killed.resolve("snapshots")).list();
        for (int i = 0; i < CORRUPTIONS; i++) {
            Path copy = root.resolve("damaged");
            Disk.copy(killed, copy);
            corrupt(copy, guard, random);
            JournalReplayer found = recover(journal(copy), snapshots, random.nextBoolean());
            if (found != null) {
                assertSame("journal " + seed + ", damage " + i, found, expected);
            }
            Disk.delete(copy);
        }
        Disk.delete(killed);
    }

    private long write(Path killed, Random random) throws IOException {
        Path live = root.resolve("live");
        long guard = 0;
        try (DiskStorage storage = Disk.open(live)) {
            storage.recover();
            RandomJournalWriter writer = new RandomJournalWriter(storage, random);
            writer.run(30);
            if (random.nextBoolean()) {
                writer.endAfterInstalledSnapshot();
            }
            for (int i = 0; i < GUARD; i++) {
                long zxid = writer.appendOne();
                guard = i == 0 ? zxid : guard;
            }
            Disk.copy(live, killed);
        }
        Disk.delete(live);
        return guard;
    }

    /** Zeroes one or two ranges of consecutive records, possibly starting inside a record. */
    private static void corrupt(Path dir, long guard, Random random) throws IOException {
        Path file = Disk.files(dir, ".cq4").get(0);
        List<Long> ends = ends(file, Disk.offsetOf(file, guard));
        for (int ranges = 1 + random.nextInt(2); ranges > 0; ranges--) {
            int first = random.nextInt(ends.size() - 1);
            int last = Math.min(ends.size() - 1, first + 1 + random.nextInt(RECORDS_MAX));
            long from = ends.get(first) + (random.nextInt(4) == 0 ? random.nextInt(30) : 0);
            long to = ends.get(last);
            Disk.overwrite(file, from, new byte[(int) (to - from)]);
        }
    }

    /** Returns the end offsets of the records before {@code offset}. The next record starts at each of them. */
    private static List<Long> ends(Path file, long offset) throws IOException {
        List<Long> ends = new ArrayList<>();
        try (SegmentScan scan = new SegmentScan(file, SegmentFiles.FIRST_NUMBER)) {
            while (scan.next() != null && scan.position() < offset) {
                ends.add(scan.position());
            }
        }
        return ends;
    }

    /** Recovers like {@link DiskStorage}, with peers that have every proposal. Returns null if it would quarantine. */
    private @Nullable JournalReplayer recover(SegmentFiles files, List<Long> snapshots, boolean usesSnapshot)
            throws IOException {
        JournalRecovery recovery;
        try {
            recovery = JournalRecovery.withLosses(files);
        } catch (CorruptDataException e) {
            uncertain++;
            return null;
        }
        if (recovery.losses.mayHidePromise(snapshots)) {
            uncertain++;
            return null;
        }
        if (recovery.losses.firstCorruption() == null) {
            return recovery.fold();
        }
        repaired++;
        Long snapshot = recovery.fold().newestMatching(snapshots);
        JournalRepair repair = new JournalRepair(recovery, usesSnapshot && snapshot != null ? snapshot : Zxid.NONE);
        repair.repair(
                repair.needed().stream().map(JournalLossAnalyzerTest::proposal).toList(), new SegmentRepair(files));
        return JournalRecovery.of(files).fold();
    }

    private static Proposal proposal(long zxid) {
        return Disk.proposal(zxid, RandomJournalWriter.bytes(zxid));
    }

    private static SegmentFiles journal(Path dir) {
        return new SegmentFiles(dir.resolve("journal"));
    }

    private static void assertSame(String description, JournalReplayer found, JournalReplayer expected) {
        assertThat(found.epochs()).as(description).isEqualTo(expected.epochs());
        assertThat(found.last()).as(description).isEqualTo(expected.last());
        long floor = Math.max(found.floor(), expected.floor());
        assertThat(above(floor, found)).as(description).isEqualTo(above(floor, expected));
        assertThat(found.log())
                .allSatisfy(
                        p -> assertThat(p.txn()).isEqualTo(proposal(p.zxid()).txn()));
    }

    private static List<Long> above(long floor, JournalReplayer fold) {
        return fold.log().stream().map(Proposal::zxid).filter(z -> z > floor).toList();
    }
}
