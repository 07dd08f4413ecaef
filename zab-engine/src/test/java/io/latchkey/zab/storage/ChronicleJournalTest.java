package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.SegmentWriter.SegmentRollCycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.posix.PosixAPI;
import net.openhft.posix.internal.noop.NoOpPosixAPI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChronicleJournalTest {
    @TempDir
    private Path dir;

    @Test
    void new_directory_recovers_as_empty() throws IOException {
        assertThat(Disk.stateOf(dir)).isEqualTo(DurableState.EMPTY);
        assertThat(Disk.stateOf(dir)).isEqualTo(DurableState.EMPTY);
    }

    @Test
    void appended_records_survive_reopening() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().append(new JournalRecord.Epochs(1, 1, 0));
            append(storage.journal(), 1, 100, 100);
            storage.journal().force();
            append(storage.journal(), 101, 110, 100);
        }
        DurableState state = Disk.stateOf(dir);
        assertThat(state.acceptedEpoch()).isEqualTo(1);
        assertThat(state.currentEpoch()).isEqualTo(1);
        assertHolds(state, 1, 110);
    }

    @Test
    void segment_is_readable_by_chronicle_queue() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            append(storage.journal(), 1, 100, 101);
            storage.journal().force();
            append(storage.journal(), 101, 300, 102);
        }
        Path copy = Files.createDirectory(dir.resolve("copy"));
        Path segment = Disk.files(dir, ".cq4").get(0);
        Files.copy(segment, copy.resolve(segment.getFileName()));
        int number = Integer.parseInt(
                segment.getFileName().toString().replaceAll("\\D", "").substring(0, 8));
        List<Integer> lengths = new ArrayList<>();
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.single(copy.toFile())
                        .rollCycle(new SegmentRollCycle(number))
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            Bytes<?> record = Bytes.allocateElasticOnHeap();
            while (tailer.readBytes(record.clear())) {
                lengths.add((int) record.readRemaining() - JournalCodec.HEADER_BYTES);
            }
        }
        assertThat(lengths.subList(1, 301))
                .isEqualTo(IntStream.rangeClosed(1, 300)
                        .mapToObj(i -> i <= 100 ? 101 : 102)
                        .toList());
    }

    @Test
    void journal_can_be_closed_after_a_failed_segment_roll() throws IOException {
        DiskStorage storage = Disk.open(dir);
        storage.recover();
        String next = Disk.files(dir, ".cq4").get(0).getFileName().toString().replace(".cq4", ".sealed");
        Files.createDirectories(dir.resolve("journal").resolve(next).resolve("in-the-way"));
        assertThatIOException().isThrownBy(() -> append(storage.journal(), 1, 1000, 1000));
        storage.close();
        storage.close();
    }

    @Test
    void epochs_and_floor_survive_segment_rolls_and_purging() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().append(new JournalRecord.Epochs(3, 1, 0));
            append(storage.journal(), 1, 2000, 1000);
            storage.journal().force();
            assertThat(Disk.files(dir, ".sealed")).hasSizeGreaterThan(5);
            storage.snapshots().write(z(1500), out -> out.write(1));
            storage.journal().purge(z(1500), z(1400));
        }
        DurableState state = Disk.stateOf(dir);
        assertThat(state.acceptedEpoch()).isEqualTo(3);
        assertThat(state.currentEpoch()).isEqualTo(1);
        assertThat(state.floor()).isBetween(z(1000), z(1400));
        assertThat(state.snapshotZxid()).isEqualTo(z(1500));
        assertHolds(state, Zxid.counter(state.floor()) + 1, 2000);
    }

    @Test
    void segment_files_never_grow_beyond_their_preallocated_size() throws IOException {
        long prepared = SegmentGeometry.of(Disk.small(dir)).fileBytes();
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            for (int i = 1; i <= 3000; i++) {
                append(storage.journal(), i, i, 1 + (i * 37) % Disk.RECORD_BYTES_MAX);
                if (i % 16 == 0) {
                    storage.journal().force();
                }
            }
            for (Path file : Disk.files(dir, "")) {
                if (file.toString().endsWith(".sealed") || file.toString().endsWith(".cq4")) {
                    assertThat(Files.size(file)).as(file.toString()).isEqualTo(prepared);
                }
            }
            assertThat(Files.size(dir.resolve("journal/metadata.cq4t"))).isEqualTo(128 << 10);
        }
        assertHolds(Disk.stateOf(dir), 1, 3000);
    }

    @Test
    void truncate_install_and_epoch_records_replay_across_segments() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Journal journal = storage.journal();
            append(journal, 1, 900, 1000);
            journal.append(new JournalRecord.Truncate(z(500)));
            journal.append(new JournalRecord.Epochs(2, 2, 0));
            journal.append(new JournalRecord.Append(new Proposal(Zxid.of(2, 1), new byte[5])));
            journal.force();
        }
        DurableState state = Disk.stateOf(dir);
        assertThat(state.log()).hasSize(501);
        assertThat(state.log().get(500).zxid()).isEqualTo(Zxid.of(2, 1));
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 4);
            storage.snapshots().write(Zxid.of(4, 7), out -> out.write(1));
            storage.journal().append(new JournalRecord.Install(Zxid.of(4, 7)));
            storage.journal().append(new JournalRecord.Append(new Proposal(Zxid.of(4, 8), new byte[0])));
        }
        state = Disk.stateOf(dir);
        assertThat(state.floor()).isEqualTo(Zxid.of(4, 7)).isEqualTo(state.snapshotZxid());
        assertThat(state.log()).extracting(Proposal::zxid).containsExactly(Zxid.of(4, 8));
    }

    @Test
    void journal_continues_from_a_snapshot_beyond_its_end() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 1);
            append(storage.journal(), 1, 3, 10);
            storage.snapshots().write(z(5), out -> out.write(1));
        }
        try (DiskStorage storage = Disk.open(dir)) {
            DurableState state = storage.recover();
            assertThat(state.snapshotZxid()).isEqualTo(z(5));
            assertThat(state.log()).isEmpty();
            append(storage.journal(), 6, 6, 10);
        }
        assertHolds(Disk.stateOf(dir), 6, 6);
    }

    @Test
    void purge_deletes_only_whole_segments_below_both_bounds() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 1);
            append(storage.journal(), 1, 1000, 1000);
            storage.journal().force();
            long before = storage.journal().sizeBytes();
            storage.journal().purge(z(1000), z(0));
            storage.journal().purge(z(100), z(1000));
            assertThat(storage.journal().sizeBytes()).isEqualTo(before).isGreaterThan(1000 * 1000);
            storage.snapshots().write(z(1000), out -> out.write(1));
            storage.journal().purge(z(1000), z(1000));
            assertThat(Disk.files(dir, ".sealed")).isEmpty();
            assertThat(storage.journal().sizeBytes()).isLessThan(Disk.SEGMENT_BYTES);
            append(storage.journal(), 1001, 1010, 10);
        }
        DurableState state = Disk.stateOf(dir);
        assertHolds(state, Zxid.counter(state.floor()) + 1, 1010);
        assertThat(state.snapshotZxid()).isEqualTo(z(1000));
    }

    @Test
    void restarts_use_little_disk_space() throws IOException {
        for (int i = 1; i <= 10; i++) {
            try (DiskStorage storage = Disk.open(dir)) {
                storage.recover();
                append(storage.journal(), i, i, 10);
            }
        }
        long bytes = 0;
        for (Path file : Disk.files(dir, ".sealed")) {
            bytes += Files.size(file);
        }
        assertThat(bytes).isLessThan(10 * (24 << 10));
    }

    @Test
    void a_segment_is_enlarged_for_a_transaction_that_does_not_fit() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            append(storage.journal(), 1, 100, Disk.RECORD_BYTES_MAX);
            for (int i = 101; i <= 110; i++) { // Sizes on both sides of the block boundaries.
                append(storage.journal(), i, i, (i - 100) * (128 << 10) - i % 2 * 100);
            }
            append(storage.journal(), 111, 200, Disk.RECORD_BYTES_MAX);
            assertThatIOException()
                    .isThrownBy(() -> append(storage.journal(), 201, 201, ChronicleJournal.TXN_BYTES_MAX + 1))
                    .withMessageContaining("67108864");
        }
        assertHolds(Disk.stateOf(dir), 1, 200);
    }

    @Test
    void closed_journal_rejects_append_and_force() throws IOException {
        DiskStorage storage = Disk.open(dir);
        storage.recover();
        Journal journal = storage.journal();
        storage.close();
        assertThatIOException().isThrownBy(() -> append(journal, 1, 1, 10)).withMessageContaining("is closed");
        assertThatIOException().isThrownBy(journal::force).withMessageContaining("is closed");
    }

    @Test
    void default_config_starts_with_a_small_segment_and_fits_maximum_size_records() throws IOException {
        DiskConfig config = DiskConfig.of(dir);
        try (DiskStorage storage = DiskStorage.open(config)) {
            storage.recover();
            assertThat(Files.size(Disk.files(dir, ".cq4").get(0))).isEqualTo(20 << 20);
            append(storage.journal(), 1, 30, config.recordBytesMax());
            storage.journal().force();
            assertThat(Files.size(Disk.files(dir, ".cq4").get(0))).isEqualTo(68 << 20);
        }
        try (DiskStorage storage = DiskStorage.open(config)) {
            assertHolds(storage.recover(), 1, 30);
        }
    }

    private static void assertHolds(DurableState state, long from, long to) {
        List<Long> expected = LongStream.rangeClosed(from, to).mapToObj(Disk::z).toList();
        assertThat(state.log()).extracting(Proposal::zxid).isEqualTo(expected);
        for (Proposal proposal : state.log()) {
            Proposal written = Disk.proposal(proposal.zxid(), proposal.txn().length);
            assertThat(proposal.txn()).isEqualTo(written.txn());
        }
    }

    @Test
    void chronicle_uses_no_native_posix_library() throws IOException {
        DiskStorage.warmUp();
        assertThat(PosixAPI.posix()).isInstanceOf(NoOpPosixAPI.class);
    }
}
