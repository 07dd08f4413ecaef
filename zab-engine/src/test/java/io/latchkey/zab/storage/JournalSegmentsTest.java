package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static io.latchkey.zab.storage.StoppedServer.active;
import static io.latchkey.zab.storage.StoppedServer.assertRejected;
import static io.latchkey.zab.storage.StoppedServer.recovered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery of a journal with a missing or wrong segment. */
class JournalSegmentsTest {
    @TempDir
    private Path root;

    private Path dir;
    private StoppedServer server;

    @BeforeEach
    void createDirectory() {
        server = new StoppedServer(root);
        dir = server.dir();
    }

    @Test
    void segment_header_preserves_epochs_and_floor_after_a_purge() throws IOException {
        try (DiskStorage storage = Disk.open(root.resolve("live"))) {
            storage.recover();
            storage.journal().append(new JournalRecord.Epochs(3, 1, 0));
            Disk.append(storage.journal(), 1, 600, 1000);
            storage.journal().force();
            storage.snapshots().write(z(600), out -> out.write(1));
            storage.journal().purge(z(600), z(600));
            Disk.copy(root.resolve("live"), dir);
        }
        JournalReplayer fold = recovered(dir);
        assertThat(fold.epochs()).isEqualTo(new JournalRecord.Epochs(3, 1, 0));
        assertThat(fold.floor()).isBetween(z(1), z(599));
        assertThat(fold.last()).isEqualTo(z(600));
    }

    @Test
    void missing_middle_segment_is_reported() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path second = Disk.files(dir, ".sealed").get(1);
        Files.delete(second);
        assertRejected(dir).withMessageContaining("segment 100002 is missing from " + dir.resolve("journal"));
    }

    @Test
    void missing_first_segment_without_a_covering_snapshot_is_corrupt() throws IOException {
        server.stopAfter(1, 900, 1000);
        Files.delete(Disk.files(dir, ".sealed").get(0));
        assertThatExceptionOfType(CorruptDataException.class)
                .isThrownBy(() -> Disk.stateOf(dir))
                .withMessageContaining("no snapshot matches the journal");
    }

    @Test
    void missing_last_segment_is_detected_by_its_preallocated_successor() throws IOException {
        try (DiskStorage storage = Disk.open(root.resolve("live"))) {
            storage.recover();
            long i = 1;
            while (Disk.files(root.resolve("live"), ".precreated").isEmpty()) {
                append(storage.journal(), i, i++, 1000);
            }
            Disk.copy(root.resolve("live"), dir);
        }
        Files.delete(active(dir));
        assertRejected(dir).withMessageContaining("segment 100001 is missing");
    }

    @Test
    void missing_last_segment_is_detected_by_a_partially_preallocated_successor() throws IOException {
        server.killAfter(1, 10);
        assertThat(Disk.files(dir, ".zero")).hasSize(1);
        Files.delete(active(dir));
        assertRejected(dir).withMessageContaining("segment 100001 is missing");
    }

    @Test
    void journal_without_the_epoch_of_its_snapshot_is_corrupt() throws IOException {
        server.stopAfter(1, 10);
        Path first = active(dir);
        byte[] bytes = Files.readAllBytes(first);
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 1);
            storage.snapshots().write(z(10), out -> out.write(1));
        }
        for (Path file : Disk.files(dir, "")) {
            Files.delete(file);
        }
        assertRejected(dir).withMessageContaining("it is empty, but a snapshot exists at 1:10");
        Files.write(first, bytes);
        assertRejected(dir).withMessageContaining("no epoch above 0, but a snapshot exists at 1:10");
    }

    @Test
    void truncated_sealed_segment_is_corrupt() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        try (FileChannel file = FileChannel.open(first, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
        }
        assertRejected(dir).withMessageContaining(first.toString()).withMessageContaining("header counts");
    }

    @Test
    void segment_with_the_wrong_file_name_is_corrupt() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        Path second = Disk.files(dir, ".sealed").get(1);
        Files.delete(second);
        Files.copy(first, second);
        assertRejected(dir).withMessageContaining(second.toString());
    }

    @Test
    void duplicate_segment_is_rejected() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        Files.copy(first, Path.of(first.toString().replace(".sealed", ".cq4")));
        assertRejected(dir).withMessageContaining("the same segment twice");
    }
}
