package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static io.latchkey.zab.storage.StoppedServer.BYTES;
import static io.latchkey.zab.storage.StoppedServer.active;
import static io.latchkey.zab.storage.StoppedServer.assertRejected;
import static io.latchkey.zab.storage.StoppedServer.contents;
import static io.latchkey.zab.storage.StoppedServer.random;
import static io.latchkey.zab.storage.StoppedServer.recovered;
import static io.latchkey.zab.storage.StoppedServer.reopenAndAppend;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery of a journal with a torn tail or with corruption at any position. */
class JournalRecoveryTest {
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
    void tail_torn_at_any_byte_is_discarded() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        long end = Disk.offsetOf(file, z(10)) + BYTES;
        long start = end - BYTES - JournalCodec.HEADER_BYTES - 4;
        byte[] whole = Files.readAllBytes(file);
        for (long cut = start; cut < end; cut++) {
            byte[] torn = whole.clone();
            Arrays.fill(torn, (int) cut, torn.length, (byte) 0);
            Files.write(file, torn);
            assertThat(recovered(dir).last()).as("zeros from %d", cut).isEqualTo(z(9));
        }
    }

    @Test
    void appends_after_a_torn_tail_survive_repeated_recovery() throws IOException {
        server.killAfter(1, 10);
        Disk.flipBit(active(dir), Disk.offsetOf(active(dir), z(10)) + 20);
        try (DiskStorage storage = Disk.open(dir)) {
            assertThat(storage.recover().log()).hasSize(9);
            append(storage.journal(), 10, 12, BYTES);
        }
        assertThat(Disk.stateOf(dir).log()).hasSize(12);
        assertThat(Disk.stateOf(dir).log()).hasSize(12);
    }

    @Test
    void intact_records_after_a_hole_are_discarded_unless_proven_durable() throws IOException {
        try (DiskStorage storage = Disk.open(root.resolve("live"))) {
            storage.recover();
            append(storage.journal(), 1, 10, BYTES);
            storage.journal().force();
            append(storage.journal(), 11, 20, BYTES);
            storage.journal().force();
            Disk.copy(root.resolve("live"), dir);
        }
        Disk.flipBit(active(dir), Disk.offsetOf(active(dir), z(13)));
        assertThat(Disk.stateOf(dir).log()).hasSize(12);
    }

    @Test
    void corrupt_durable_record_is_not_mistaken_for_a_torn_write() throws IOException {
        server.killAfter(1, 10);
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            append(storage.journal(), 11, 15, BYTES);
            storage.journal().force();
            append(storage.journal(), 16, 16, BYTES);
            storage.journal().force();
            Disk.copy(dir, root.resolve("copy"));
        }
        Path file = active(root.resolve("copy"));
        long at = Disk.offsetOf(file, z(15));
        Disk.flipBit(file, at + 50);
        assertRejected(root.resolve("copy"))
                .withMessageContaining(file.toString())
                .withMessageContaining("record 5, at offset " + (Disk.offsetOf(file, z(14)) + BYTES))
                .withMessageContaining("start it empty");
    }

    @Test
    void corrupt_last_record_is_detected_after_a_clean_shutdown() throws IOException {
        server.stopAfter(1, 10);
        Path file = active(dir);
        Disk.flipBit(file, Disk.offsetOf(file, z(10)) + 20);
        assertRejected(dir).withMessageContaining("record 10, at offset");
    }

    @Test
    void zeroed_first_page_of_the_active_segment_is_reported_as_corrupt() throws IOException {
        server.killAfter(1, 10);
        Disk.overwrite(active(dir), 0, new byte[4096]);
        assertRejected(dir)
                .withMessageContaining(active(dir).toString())
                .withMessageContaining("record 0, at offset 0");
    }

    @Test
    void zeroed_first_page_of_a_sealed_segment_is_reported_as_corrupt() throws IOException {
        server.killAfter(1, 10);
        reopenAndAppend(dir, 11, 12);
        Path sealed = Disk.files(dir, ".sealed").get(0);
        Disk.overwrite(sealed, 0, new byte[4096]);
        assertRejected(dir).withMessageContaining(sealed.toString()).withMessageContaining("record 0, at offset 0");
    }

    @Test
    void corrupt_length_that_skips_a_record_is_detected() throws IOException {
        server.stopAfter(1, 10);
        Path file = active(dir);
        long fifth = Disk.offsetOf(file, z(5)) - JournalCodec.HEADER_BYTES - 4;
        long sixth = Disk.offsetOf(file, z(6)) - JournalCodec.HEADER_BYTES - 4;
        int metadataHeader = 0x4000_0000 | (int) (sixth - fifth - 4);
        byte[] header = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(metadataHeader)
                .array();
        Disk.overwrite(file, fifth, header);
        assertRejected(dir).withMessageContaining("record 5, at offset " + (Disk.offsetOf(file, z(4)) + BYTES));
    }

    @Test
    void leftover_metadata_and_partial_segments_are_cleaned_up() throws IOException {
        server.killAfter(1, 10);
        Files.write(dir.resolve("journal/metadata.cq4t"), random(128 << 10, 1));
        Files.write(dir.resolve("journal/segment-00100002.zero"), new byte[5000]);
        Files.write(dir.resolve("journal/segment-00100002.cq4"), new byte[Disk.FILE_BYTES]);
        Files.write(dir.resolve("journal/notes.txt"), new byte[3]);
        reopenAndAppend(dir, 11, 11);
        assertThat(Disk.stateOf(dir).log()).hasSize(11);
        assertThat(Disk.files(dir, ".zero")).isEmpty();
        assertThat(Disk.files(dir, ".txt")).hasSize(1);
    }

    @Test
    void new_segment_without_a_valid_header_is_ignored() throws IOException {
        server.killAfter(1, 10);
        Files.write(dir.resolve("journal/segment-00100002.cq4"), random(Disk.FILE_BYTES, 2));
        reopenAndAppend(dir, 11, 11);
        assertThat(Disk.stateOf(dir).log()).hasSize(11);
    }

    @Test
    void preallocated_segment_of_the_wrong_size_is_recreated() throws IOException {
        server.killAfter(1, 10);
        Files.write(dir.resolve("journal/segment-00100002.precreated"), new byte[12345]);
        reopenAndAppend(dir, 11, 11);
        assertThat(Disk.stateOf(dir).log()).hasSize(11);
    }

    private static SegmentPreallocator preallocator(SegmentFiles files, SegmentGeometry geometry) {
        long bytes = geometry.fileBytes();
        return new SegmentPreallocator(files, new SegmentPool(files, bytes, 0), 100_002, bytes);
    }

    /** A power loss undid the segment's rename, but not the data that was written to it. */
    @Test
    void preallocated_segment_that_already_has_a_header_is_not_reused() throws IOException {
        server.killAfter(1, 10);
        SegmentFiles files = new SegmentFiles(dir.resolve("journal"));
        JournalRecovery recovery = JournalRecovery.of(files);
        recovery.cleanUp();
        SegmentGeometry geometry = SegmentGeometry.of(Disk.small(dir));
        try (SegmentPreallocator preallocator = preallocator(files, geometry)) {
            preallocator.finish();
        }
        byte[] head = JournalCodec.encode(new JournalCodec.Position(100_002, 0, 0), recovery.nextHeader());
        SegmentWriter.begin(files, 100_002, geometry, head, 1).close();
        Files.move(files.active(100_002), files.precreated(100_002));
        reopenAndAppend(dir, 11, 12);
        assertThat(Disk.stateOf(dir).log()).hasSize(12);
    }

    @Test
    void crash_at_any_step_of_recovery_is_recoverable() throws IOException {
        server.killAfter(1, 10);
        SegmentFiles files = new SegmentFiles(dir.resolve("journal"));
        JournalRecovery.of(files).cleanUp();
        Path cleanedUp = root.resolve("tidied");
        Disk.copy(dir, cleanedUp);
        assertThat(Disk.stateOf(cleanedUp).log()).hasSize(10);
        SegmentGeometry geometry = SegmentGeometry.of(Disk.small(dir));
        try (SegmentPreallocator preallocator = preallocator(files, geometry)) {
            preallocator.finish();
        }
        Path prepared = root.resolve("prepared");
        Disk.copy(dir, prepared);
        assertThat(Disk.stateOf(prepared).log()).hasSize(10);
        JournalRecovery recovery = JournalRecovery.of(files);
        byte[] head = JournalCodec.encode(new JournalCodec.Position(100_002, 0, 0), recovery.nextHeader());
        SegmentWriter.begin(files, 100_002, geometry, head, 1).close();
        assertThat(Disk.stateOf(dir).log()).hasSize(10);
    }

    @Test
    @Tag("e2e")
    void random_corruption_is_harmless_or_reported_with_the_file_name() throws IOException {
        server.stopAfter(1, 400, 1000);
        Map<Path, byte[]> before = contents(dir);
        before.keySet().removeIf(file -> !file.getFileName().toString().startsWith(SegmentFiles.PREFIX));
        Path copy = root.resolve("copy");
        Files.createDirectories(copy.resolve("journal"));
        Random random = new Random(7);
        int rejected = 0;
        for (int i = 0; i < 300; i++) {
            Map.Entry<Path, byte[]> victim = before.entrySet().stream()
                    .skip(random.nextInt(before.size()))
                    .findFirst()
                    .orElseThrow();
            for (Map.Entry<Path, byte[]> entry : before.entrySet()) {
                byte[] bytes = entry == victim ? corrupt(entry.getValue(), random) : entry.getValue();
                Files.write(copy.resolve("journal").resolve(entry.getKey().getFileName()), bytes);
            }
            try {
                assertThat(recovered(copy).last()).as("round %d", i).isEqualTo(z(400));
            } catch (CorruptDataException e) {
                assertThat(e).hasMessageContaining(victim.getKey().getFileName().toString());
                rejected++;
            }
        }
        assertThat(rejected).isBetween(100, 300);
    }

    private static byte[] corrupt(byte[] bytes, Random random) {
        byte[] corrupted = bytes.clone();
        int length = 1 << random.nextInt(10);
        int at = random.nextInt(corrupted.length - length);
        byte[] junk = random.nextBoolean() ? new byte[length] : random(length, random.nextInt());
        System.arraycopy(junk, 0, corrupted, at, length);
        return corrupted;
    }
}
