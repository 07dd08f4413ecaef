package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static io.latchkey.zab.storage.StoppedServer.active;
import static io.latchkey.zab.storage.StoppedServer.assertRefused;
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

/** What a start makes of a journal that lacks a segment, or has a wrong one. */
class JournalSegmentsTest {
    @TempDir
    private Path root;

    private Path dir;
    private StoppedServer server;

    @BeforeEach
    void makeDirectory() {
        server = new StoppedServer(root);
        dir = server.dir();
    }

    @Test
    void the_head_alone_says_where_the_history_stands() throws IOException {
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
    void a_segment_missing_in_the_middle_is_named() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path second = Disk.files(dir, ".sealed").get(1);
        Files.delete(second);
        assertRefused(dir).withMessageContaining("segment 100002 is missing from " + dir.resolve("journal"));
    }

    @Test
    void the_first_segment_may_be_missing_only_if_a_snapshot_covers_it() throws IOException {
        server.stopAfter(1, 900, 1000);
        Files.delete(Disk.files(dir, ".sealed").get(0));
        assertThatExceptionOfType(CorruptDataException.class)
                .isThrownBy(() -> Disk.stateOf(dir))
                .withMessageContaining("no snapshot matches the journal");
    }

    @Test
    void the_last_segment_is_missed_when_the_next_was_prepared() throws IOException {
        try (DiskStorage storage = Disk.open(root.resolve("live"))) {
            storage.recover();
            long i = 1;
            while (Disk.files(root.resolve("live"), ".precreated").isEmpty()) {
                append(storage.journal(), i, i++, 1000);
            }
            Disk.copy(root.resolve("live"), dir);
        }
        Files.delete(active(dir));
        assertRefused(dir).withMessageContaining("segment 100001 is missing");
    }

    @Test
    void nor_is_it_forgotten_as_soon_as_the_next_is_being_prepared() throws IOException {
        server.killAfter(1, 10);
        assertThat(Disk.files(dir, ".zero")).hasSize(1);
        Files.delete(active(dir));
        assertRefused(dir).withMessageContaining("segment 100001 is missing");
    }

    @Test
    void a_journal_that_does_not_know_the_epoch_of_a_snapshot_has_lost_its_end() throws IOException {
        server.stopAfter(1, 10);
        Path first = active(dir);
        byte[] bytes = Files.readAllBytes(first);
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.enter(storage.journal(), 1);
            storage.snapshots().write(z(10), out -> out.write(1));
        }
        for (Path file : Disk.files(dir, "")) {
            Files.delete(file);
        }
        assertRefused(dir).withMessageContaining("it is empty, but a snapshot exists at 1:10");
        Files.write(first, bytes);
        assertRefused(dir).withMessageContaining("no epoch above 0, but a snapshot exists at 1:10");
    }

    @Test
    void a_sealed_segment_that_lost_its_end_is_damaged() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        try (FileChannel file = FileChannel.open(first, StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
        }
        assertRefused(dir)
                .withMessageContaining(first.toString())
                .withMessageContaining("the next segment's header counts");
    }

    @Test
    void a_segment_under_another_name_is_damaged() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        Path second = Disk.files(dir, ".sealed").get(1);
        Files.delete(second);
        Files.copy(first, second);
        assertRefused(dir).withMessageContaining(second.toString());
    }

    @Test
    void one_segment_twice_is_refused() throws IOException {
        server.stopAfter(1, 900, 1000);
        Path first = Disk.files(dir, ".sealed").get(0);
        Files.copy(first, Path.of(first.toString().replace(".sealed", ".cq4")));
        assertRefused(dir).withMessageContaining("the same segment twice");
    }
}
