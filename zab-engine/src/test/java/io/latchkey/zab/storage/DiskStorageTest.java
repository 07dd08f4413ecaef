package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which snapshot recovery selects. */
class DiskStorageTest {
    @TempDir
    private Path dir;

    @BeforeEach
    void fill() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 1);
            append(storage.journal(), 1, 1000, 1000);
            storage.journal().force();
            storage.snapshots().write(z(600), out -> out.write(1));
            storage.snapshots().write(z(900), out -> out.write(2));
        }
    }

    @Test
    void file_system_without_a_size_is_not_treated_as_full() {
        assumeTrue(Files.isDirectory(Path.of("/proc")), "requires the /proc file system");
        assertThat(DiskStorage.freeBytes(Path.of("/proc"))).isEqualTo(Long.MAX_VALUE);
        assertThat(DiskStorage.freeBytes(Path.of("target"))).isBetween(1L, Long.MAX_VALUE - 1);
    }

    @Test
    void recovery_uses_the_newest_snapshot() throws IOException {
        assertThat(Disk.stateOf(dir).snapshotZxid()).isEqualTo(z(900));
    }

    @Test
    void corrupt_snapshot_is_quarantined_and_an_older_one_is_used() throws IOException {
        Disk.flipBit(snapshot(900), 16);
        DurableState state = Disk.stateOf(dir);
        assertThat(state.snapshotZxid()).isEqualTo(z(600));
        assertThat(state.log()).hasSize(1000);
        assertThat(snapshot(900)).doesNotExist();
        assertThat(Path.of(snapshot(900) + ".damaged")).exists();
        try (DiskStorage storage = Disk.open(dir)) {
            assertThat(storage.snapshots().list()).containsExactly(z(600));
        }
    }

    @Test
    void recovery_uses_the_whole_journal_if_all_snapshots_are_corrupt() throws IOException {
        Disk.flipBit(snapshot(900), 16);
        Disk.flipBit(snapshot(600), 16);
        DurableState state = Disk.stateOf(dir);
        assertThat(state.snapshotZxid()).isEqualTo(Zxid.NONE);
        assertThat(state.log()).hasSize(1000);
    }

    @Test
    void purged_journal_without_a_valid_snapshot_is_corrupt() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.journal().purge(z(900), z(900));
        }
        Files.delete(snapshot(600));
        Disk.flipBit(snapshot(900), 16);
        for (int i = 0; i < 2; i++) {
            assertThatExceptionOfType(CorruptDataException.class)
                    .isThrownBy(() -> Disk.stateOf(dir))
                    .withMessageContaining("no snapshot matches the journal")
                    .withMessageContaining("ends at 1:1000")
                    .withMessageContaining(snapshot(900).toString())
                    .withMessageContaining("checksum mismatch")
                    .withMessageContaining("move this server's data directory aside");
        }
        assertThat(snapshot(900)).exists();
        Disk.flipBit(snapshot(900), 16);
        assertThat(Disk.stateOf(dir).snapshotZxid()).isEqualTo(z(900));
    }

    @Test
    void install_record_without_its_snapshot_is_corrupt() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            storage.snapshots().write(z(5000), out -> out.write(1));
            storage.journal().append(new JournalRecord.Install(z(5000)));
        }
        Files.delete(snapshot(5000));
        assertThatExceptionOfType(CorruptDataException.class)
                .isThrownBy(() -> Disk.stateOf(dir))
                .withMessageContaining("starts after 1:5000");
    }

    @Test
    void recover_must_be_called_first_and_only_once() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            assertThatIllegalStateException().isThrownBy(storage::journal);
            storage.recover();
            assertThatIllegalStateException().isThrownBy(storage::recover);
        }
    }

    @Test
    void unrecovered_storage_can_be_closed_twice() throws IOException {
        DiskStorage storage = Disk.open(dir);
        storage.close();
        storage.close();
        assertThat(Disk.stateOf(dir).log()).hasSize(1000);
    }

    @Test
    void out_of_range_segment_and_record_sizes_are_rejected() {
        for (long bytes : List.of(0L, (1L << 30) + 1)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new DiskConfig(dir, dir, bytes, 1 << 20, false, 0))
                    .withMessageContaining("segmentBytes is " + bytes);
        }
        for (int bytes : List.of(1023, (64 << 20) + 1)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new DiskConfig(dir, dir, 1 << 20, bytes, false, 0))
                    .withMessageContaining("recordBytesMax is " + bytes);
        }
    }

    private Path snapshot(int counter) {
        return dir.resolve("snapshots").resolve(String.format("snapshot-%016x", z(counter)));
    }

    @Test
    void usage_reaches_one_at_the_minimum_free_space() {
        assertThat(DiskSpace.usageOf(400, 200, 1_200)).isEqualTo(0.8);
        assertThat(DiskSpace.usageOf(200, 200, 1_200)).isOne();
        assertThat(DiskSpace.usageOf(400, 5_000, 1_200)).isOne();
        assertThat(DiskSpace.usageOf(Long.MAX_VALUE, 200, 0)).isZero();
    }
}
