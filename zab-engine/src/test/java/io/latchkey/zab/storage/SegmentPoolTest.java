package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests segments that reuse the files of purged ones. */
class SegmentPoolTest {
    private static final int ROUNDS = 12;
    private static final int WRITES = 150;

    @TempDir
    private Path root;

    private Path live;
    private final Set<Object> files = new HashSet<>();
    private int reused;

    /**
     * Writes with periodic snapshots, and periodically recovers a copy of the disk as if the server had been killed.
     */
    private void writeAndCheck(LongFunction<Proposal> write) throws IOException {
        live = root.resolve("live");
        long last = 0;
        try (DiskStorage storage = Disk.open(live)) {
            storage.recover();
            Disk.enterEpoch(storage.journal(), 1);
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < WRITES; i++) {
                    storage.journal().append(new JournalRecord.Append(write.apply(++last)));
                    storage.journal().force();
                    if (i % 50 == 7) {
                        assertRecoversAfterKill(round + "-" + i, last);
                    }
                }
                countReusedFiles();
                storage.snapshots().write(z(last), out -> out.write(1));
                storage.journal().purge(z(last), z(last));
            }
        }
        assertThat(Disk.stateOf(live).snapshotZxid()).isEqualTo(z(last));
        assertThat(StoppedServer.recovered(live).last()).isEqualTo(z(last));
        assertThat(Disk.files(live, ".spare")).isEmpty();
    }

    private void countReusedFiles() throws IOException {
        for (Path segment : Disk.files(live, ".cq4")) {
            Object file =
                    Files.readAttributes(segment, BasicFileAttributes.class).fileKey();
            reused += files.add(file) ? 0 : 1;
        }
    }

    private void assertRecoversAfterKill(String name, long last) throws IOException {
        Path copy = root.resolve(name);
        Disk.copy(live, copy);
        assertThat(StoppedServer.recovered(copy).last()).as(name).isEqualTo(z(last));
        Disk.delete(copy);
    }

    @Test
    void old_records_in_a_reused_segment_are_not_recovered() throws IOException {
        writeAndCheck(counter -> Disk.proposal(z(counter), 2000));
        assertThat(reused).isGreaterThan(2);
    }

    /** For example, a client stores a copy of another server's journal. */
    @Test
    void records_embedded_in_old_transaction_data_are_not_recovered() throws IOException {
        writeAndCheck(counter -> {
            ByteBuffer txn = ByteBuffer.allocate(2000);
            for (int number = SegmentFiles.FIRST_NUMBER + 1; txn.remaining() > JournalCodec.HEADER_BYTES; number++) {
                JournalCodec.Position position = new JournalCodec.Position(number, 3, 1_000_000);
                txn.put(JournalCodec.encode(position, new JournalRecord.Truncate(1)));
            }
            return new Proposal(z(counter), txn.array());
        });
        assertThat(reused).isGreaterThan(2);
    }

    @Test
    void pool_keeps_two_spares_of_the_right_size_if_disk_space_allows() throws IOException {
        SegmentFiles segments = new SegmentFiles(root);
        for (int number = 1; number <= 4; number++) {
            Files.write(segments.sealed(number), new byte[number == 1 ? 99 : 100]);
        }
        try (SegmentPool spares = new SegmentPool(segments, 100, 0)) {
            for (int number = 1; number <= 4; number++) {
                spares.add(number);
            }
            assertThat(Directories.list(root)).containsExactly(segments.spare(2), segments.spare(3));
        }
        assertThat(root).isEmptyDirectory();
        Files.write(segments.sealed(5), new byte[100]);
        try (SegmentPool spares = new SegmentPool(segments, 100, Long.MAX_VALUE / 2)) {
            spares.add(5);
            assertThat(spares.isEmpty()).isTrue();
            assertThat(root).isEmptyDirectory();
        }
    }

    @Test
    void corrupt_mark_never_silently_hides_a_record() throws IOException {
        StoppedServer server = new StoppedServer(root);
        server.stopAfter(1, 10);
        Path dir = server.dir();
        Path file = StoppedServer.active(dir);
        long mark;
        try (SegmentScan scan = new SegmentScan(file, SegmentFiles.FIRST_NUMBER)) {
            assertThat(scan.next()).isNotNull();
            mark = scan.position();
        }
        int reported = 0;
        for (long at = mark; at < mark + 3 * SegmentSalt.ALIGNMENT; at++) {
            Disk.flipBit(file, at);
            try {
                assertThat(StoppedServer.recovered(dir).last())
                        .as("byte %d", at)
                        .isEqualTo(z(10));
            } catch (CorruptDataException e) {
                reported++;
            }
            Disk.flipBit(file, at);
        }
        assertThat(reported).isBetween(1, 2 * SegmentSalt.ALIGNMENT);
    }
}
