package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DiskStorage.JournalRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Any damage to any journal that a follower may write: what is got back from others leads to the state that was there,
 * or the journal says that it is not certain what was lost. Never to another state: a promise that is forgotten is a
 * vote too many.
 */
class JournalLossAnalyzerTest {
    private static final int JOURNALS = 20;
    private static final int DAMAGES = 50; // of each
    private static final int RECORDS_MAX = 5; // lost in one place
    private static final int GUARD = 4; // proposals at the end, without which damage would look like a torn write

    @TempDir
    private Path root;

    private int repaired;
    private int uncertain;

    @Test
    void a_repaired_journal_leads_to_the_state_that_was_there() throws IOException {
        for (int seed = 1; seed <= JOURNALS; seed++) {
            Random luck = new Random(seed);
            Path killed = root.resolve("killed-" + seed);
            long guard = write(killed, luck);
            JournalReplayer expected = JournalRecovery.of(journal(killed)).fold();
            List<Long> snapshots = SnapshotDir.open(killed.resolve("snapshots")).list();
            for (int i = 0; i < DAMAGES; i++) {
                Path copy = root.resolve("damaged");
                Disk.copy(killed, copy);
                damage(copy, guard, luck);
                JournalReplayer found = recover(journal(copy), snapshots, luck.nextBoolean());
                if (found != null) {
                    assertSame("journal " + seed + ", damage " + i, found, expected);
                }
                Disk.delete(copy);
            }
            Disk.delete(killed);
        }
        assertThat(repaired).isGreaterThan(JOURNALS * DAMAGES / 4);
        assertThat(uncertain).isPositive();
    }

    private long write(Path killed, Random luck) throws IOException {
        Path live = root.resolve("live");
        long guard = 0;
        try (DiskStorage storage = Disk.open(live)) {
            storage.recover();
            RandomJournalWriter life = new RandomJournalWriter(storage, luck);
            life.run(30);
            if (luck.nextBoolean()) {
                life.endBehindSnapshot();
            }
            for (int i = 0; i < GUARD; i++) {
                long zxid = life.appendOne();
                guard = i == 0 ? zxid : guard;
            }
            Disk.copy(live, killed);
        }
        Disk.delete(live);
        return guard;
    }

    /** Some records one after the other, or a part of them, in one place or two. */
    private static void damage(Path dir, long guard, Random luck) throws IOException {
        Path file = Disk.files(dir, ".cq4").get(0);
        List<Long> ends = ends(file, Disk.offsetOf(file, guard));
        for (int places = 1 + luck.nextInt(2); places > 0; places--) {
            int first = luck.nextInt(ends.size() - 1);
            int last = Math.min(ends.size() - 1, first + 1 + luck.nextInt(RECORDS_MAX));
            long from = ends.get(first) + (luck.nextInt(4) == 0 ? luck.nextInt(30) : 0);
            long to = ends.get(last);
            Disk.overwrite(file, from, new byte[(int) (to - from)]);
        }
    }

    /** Where the records end that begin before {@code offset}: behind each, the next one begins. */
    private static List<Long> ends(Path file, long offset) throws IOException {
        List<Long> ends = new ArrayList<>();
        try (SegmentScan scan = new SegmentScan(file, SegmentFiles.FIRST_NUMBER)) {
            while (scan.next() != null && scan.position() < offset) {
                ends.add(scan.position());
            }
        }
        return ends;
    }

    /** As {@link DiskStorage} does, with others who have everything; null if it would set all data aside. */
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

    private static void assertSame(String which, JournalReplayer found, JournalReplayer expected) {
        assertThat(found.epochs()).as(which).isEqualTo(expected.epochs());
        assertThat(found.last()).as(which).isEqualTo(expected.last());
        long floor = Math.max(found.floor(), expected.floor());
        assertThat(above(floor, found)).as(which).isEqualTo(above(floor, expected));
        assertThat(found.log())
                .allSatisfy(
                        p -> assertThat(p.txn()).isEqualTo(proposal(p.zxid()).txn()));
    }

    private static List<Long> above(long floor, JournalReplayer fold) {
        return fold.log().stream().map(Proposal::zxid).filter(z -> z > floor).toList();
    }
}
