package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DiskStorage.JournalRepair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a journal has lost, and gets back from another server. */
class JournalRepairTest {
    private static final int BYTES = 1000;
    private static final int LAST = 600;

    @TempDir
    private Path root;

    private Path dir;

    @BeforeEach
    void fill() throws IOException {
        dir = root.resolve("data");
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().append(new JournalRecord.Epochs(1, 0, 0));
            storage.journal().append(new JournalRecord.Epochs(1, 1, 0));
            append(storage.journal(), 1, LAST, BYTES);
        }
    }

    // ---- what is missing

    @Test
    void a_damaged_proposal_is_named_and_the_others_are_there() throws IOException {
        damage(590);
        MissingProposalsException missing = missing(dir);
        assertThat(missing.zxids()).containsExactly(z(590));
        assertThat(missing.description())
                .contains("the journal is corrupt: in ")
                .contains("wrong checksum");
        assertThat(missing.surviving().stream().map(Proposal::zxid))
                .containsExactlyElementsOf(LongStream.rangeClosed(1, LAST)
                        .filter(i -> i != 590)
                        .mapToObj(Disk::z)
                        .toList());
    }

    @Test
    void so_are_a_page_full_of_them_and_several_in_all_segments() throws IOException {
        damage(3);
        damage(4);
        Path last = segmentOf(590);
        long page = Disk.offsetOf(last, z(590)) & -4096L;
        Disk.overwrite(last, page, new byte[4096]);
        MissingProposalsException missing = missing(dir);
        assertThat(missing.zxids()).contains(z(3), z(4), z(590)).hasSizeBetween(5, 8);
        repair(dir, missing);
        assertWhole(dir);
    }

    @Test
    void the_end_of_a_sealed_segment_is_known_by_the_next_one() throws IOException {
        List<Path> sealed = Disk.files(dir, ".sealed");
        assertThat(sealed).hasSizeGreaterThan(1);
        long last = 0;
        for (int i = 1; i <= LAST && segmentOf(i).equals(sealed.get(0)); i++) {
            last = i;
        }
        damage(last);
        MissingProposalsException missing = missing(dir);
        assertThat(missing.zxids()).containsExactly(z(last));
        repair(dir, missing);
        assertWhole(dir);
    }

    @Test
    void damage_between_two_records_costs_nothing() throws IOException {
        Path file = segmentOf(590);
        Disk.overwrite(file, Disk.offsetOf(file, z(590)) - JournalCodec.HEADER_BYTES - 4, new byte[] {1, 2, 3, 4});
        assertWhole(dir);
    }

    @Test
    void what_a_snapshot_covers_is_not_needed() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.snapshots().write(z(595), out -> out.write(1));
        }
        damage(590);
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            DurableState state = storage.recover();
            assertThat(state.snapshotZxid()).isEqualTo(z(595));
            assertThat(state.floor()).isEqualTo(z(590));
            assertThat(state.log()).hasSize(LAST - 590);
            assertThat(state.acceptedEpoch()).isEqualTo(1);
        }
        assertThat(dir.resolve("damaged-1")).doesNotExist();
    }

    @Test
    void what_was_truncated_later_is_not_needed() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().append(new JournalRecord.Truncate(z(580)));
            storage.journal().append(new JournalRecord.Epochs(2, 1, 0));
        }
        damage(590);
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            DurableState state = storage.recover();
            assertThat(state.log()).hasSize(580);
            assertThat(state.acceptedEpoch()).isEqualTo(2);
        }
    }

    // ---- what is not certain

    @Test
    void epochs_that_are_damaged_are_not_taken_for_a_proposal() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().append(new JournalRecord.Epochs(7, 1, 0));
            append(storage.journal(), LAST + 1, LAST + 9, BYTES);
        }
        Path file = segmentOf(LAST + 1);
        long epochs = Disk.offsetOf(file, z(LAST + 1)) - JournalCodec.HEADER_BYTES - 2 * SegmentSalt.ALIGNMENT;
        Disk.flipBit(file, epochs + JournalCodec.HEADER_BYTES);
        assertStartsEmpty();
    }

    /** A server that promised epoch 7, and got a snapshot from its leader, must not forget the promise. */
    @Test
    void nor_are_a_promise_and_a_snapshot_that_together_look_like_two_proposals() throws IOException {
        killAfterSnapshot(false);
        wipeBefore(LAST + 3);
        assertStartsEmpty();
    }

    /** When the snapshot is gone the epoch was entered, and served in: a record says so, and nothing is forgotten. */
    @Test
    void but_the_promise_may_be_missing_if_the_epochs_are_named_later() throws IOException {
        killAfterSnapshot(true);
        Files.delete(dir.resolve("snapshots").resolve(String.format("snapshot-%016x", z(LAST + 2))));
        wipeBefore(LAST + 3);
        MissingProposalsException missing = missing(dir);
        assertThat(missing.zxids()).containsExactly(z(LAST + 1), z(LAST + 2));
        repair(dir, missing);
        DurableState state = Disk.stateOf(dir);
        assertThat(state.acceptedEpoch()).isEqualTo(7);
        assertThat(state.currentEpoch()).isEqualTo(7);
        assertThat(state.log()).hasSize(LAST + 9);
    }

    private void killAfterSnapshot(boolean enters) throws IOException {
        Path killed = root.resolve("killed");
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Journal journal = storage.journal();
            journal.append(new JournalRecord.Epochs(7, 1, 0));
            journal.force();
            storage.snapshots().write(z(LAST + 2), out -> out.write(1));
            journal.append(new JournalRecord.Install(z(LAST + 2)));
            append(journal, LAST + 3, LAST + 8, BYTES);
            journal.force();
            if (enters) {
                journal.append(new JournalRecord.Epochs(7, 7, 0));
            }
            append(journal, LAST + 9, LAST + 9, BYTES);
            journal.force();
            Disk.copy(dir, killed);
        }
        dir = killed;
    }

    /** The two records before that proposal. */
    private void wipeBefore(long counter) throws IOException {
        Path file = segmentOf(counter);
        long next = Disk.offsetOf(file, z(counter)) - JournalCodec.HEADER_BYTES;
        int records = 3 * SegmentSalt.ALIGNMENT;
        Disk.overwrite(file, next - records, new byte[records - SegmentSalt.TO_RECORD_BYTES]);
    }

    @Test
    void more_gaps_than_a_good_disk_has_are_too_many() throws IOException {
        for (int i = 0; i <= JournalLossAnalyzer.GAPS_MAX; i++) {
            damage(10 + 2 * i);
        }
        assertStartsEmpty();
    }

    @Test
    void a_server_without_others_refuses() throws IOException {
        damage(590);
        assertThatExceptionOfType(CorruptDataException.class)
                .isThrownBy(() -> Disk.stateOf(dir))
                .withMessageContaining("Nothing was changed");
    }

    // ---- repair

    @Test
    void a_repaired_journal_is_the_one_that_was() throws IOException {
        DurableState before = Disk.stateOf(dir);
        List<byte[]> txns = before.log().stream().map(Proposal::txn).toList(); // which stay in the file until then
        damage(590);
        repair(dir, missing(dir));
        DurableState after = assertWhole(dir);
        for (int i = 0; i < LAST; i++) {
            assertThat(after.log().get(i).txn()).isEqualTo(txns.get(i));
        }
        assertThat(after.acceptedEpoch()).isEqualTo(before.acceptedEpoch());
        assertThat(after.currentEpoch()).isEqualTo(before.currentEpoch());
    }

    @Test
    void a_crash_at_any_step_leaves_the_same_damage_or_none() throws IOException {
        damage(3);
        damage(590);
        int steps = 0;
        for (boolean crashed = true; crashed; steps++) {
            for (boolean afterwards : new boolean[] {false, true}) {
                Path copy = root.resolve(steps + "-" + afterwards);
                Disk.copy(dir, copy);
                crashed = crashes(copy, steps, afterwards);
                if (crashed && !(steps == 1 && afterwards)) {
                    repair(copy, missing(copy));
                }
                assertWhole(copy);
                assertThat(Disk.files(copy, ".mending")).isEmpty();
            }
        }
        assertThat(steps).as("segments, and one round without a crash").isEqualTo(3);
    }

    /** Stops before or after the renaming of that number; false if there are not so many. */
    private static boolean crashes(Path copy, int step, boolean afterwards) throws IOException {
        SegmentFiles files = new SegmentFiles(copy.resolve("journal"));
        JournalRepair repair = new JournalRepair(JournalRecovery.withLosses(files), Zxid.NONE);
        int[] left = {step};
        SegmentRepair segmentRepair = new SegmentRepair(files, (from, to) -> {
            boolean now = left[0]-- == 0;
            if (!now || afterwards) {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            }
            if (now) {
                throw new IOException("the power is gone");
            }
        });
        try {
            repair.repair(proposals(repair.needed()), segmentRepair);
            return false;
        } catch (IOException e) {
            assertThat(e).hasMessage("the power is gone");
            return true;
        }
    }

    @Test
    void a_half_written_segment_is_cleared_away() throws IOException {
        Path leftover = dir.resolve("journal/segment-00100001.mending");
        Files.write(leftover, new byte[5000]);
        assertWhole(dir);
        assertThat(leftover).doesNotExist();
    }

    // ---- what they share

    private Path segmentOf(long counter) throws IOException {
        for (Path file : Disk.files(dir, "")) {
            String name = file.toString();
            if ((name.endsWith(".cq4") || name.endsWith(".sealed")) && has(file, counter)) {
                return file;
            }
        }
        throw new IllegalArgumentException("no segment has " + counter);
    }

    private static boolean has(Path file, long counter) throws IOException {
        try {
            return Disk.offsetOf(file, z(counter)) > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void damage(long counter) throws IOException {
        Path file = segmentOf(counter);
        Disk.flipBit(file, Disk.offsetOf(file, z(counter)) + 50);
    }

    private static MissingProposalsException missing(Path dir) throws IOException {
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            return catchThrowableOfType(MissingProposalsException.class, storage::recover);
        }
    }

    private static void repair(Path dir, MissingProposalsException missing) throws IOException {
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            catchThrowableOfType(MissingProposalsException.class, storage::recover);
            storage.repair(proposals(missing.zxids()));
            storage.recover();
        }
    }

    private static List<Proposal> proposals(List<Long> zxids) {
        List<Proposal> found = new ArrayList<>();
        zxids.forEach(zxid -> found.add(Disk.proposal(zxid, BYTES)));
        return found;
    }

    /** Twice, since the first start changes files. */
    private static DurableState assertWhole(Path dir) throws IOException {
        DurableState state = null;
        for (int i = 0; i < 2; i++) {
            try (DiskStorage storage = Disk.openOneOfMany(dir)) {
                state = storage.recover();
            }
            assertThat(state.log()).hasSize(LAST);
            assertThat(state.log())
                    .allSatisfy(p -> assertThat(p.txn())
                            .isEqualTo(Disk.proposal(p.zxid(), BYTES).txn()));
        }
        return state;
    }

    private void assertStartsEmpty() throws IOException {
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            assertThat(storage.recover().log()).isEmpty();
        }
        assertThat(dir.resolve("damaged-1/reason.txt")).content().contains("the journal is corrupt");
    }
}
