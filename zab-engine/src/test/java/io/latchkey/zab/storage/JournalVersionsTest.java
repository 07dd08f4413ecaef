package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static io.latchkey.zab.storage.Disk.z;
import static io.latchkey.zab.storage.StoppedServer.BYTES;
import static io.latchkey.zab.storage.StoppedServer.active;
import static io.latchkey.zab.storage.StoppedServer.assertUnchanged;
import static io.latchkey.zab.storage.StoppedServer.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.latchkey.zab.core.DurableState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests recovery of a journal that an older or newer version wrote. */
class JournalVersionsTest {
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
    void newer_format_record_is_reported_as_unsupported_not_as_corrupt() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        long offset = Disk.offsetOf(file, z(10)) - JournalCodec.HEADER_BYTES;
        rewrite(file, offset, 6, 3);
        assertLaterFormat(dir)
                .withMessageContaining("record 10 in " + file)
                .withMessageContainingAll("format 3", "up to 2");
        assertThat(dir.resolve("damaged-1")).doesNotExist();
    }

    @Test
    void newer_format_record_after_a_hole_is_reported_as_unsupported() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        rewrite(file, Disk.offsetOf(file, z(10)) - JournalCodec.HEADER_BYTES, 6, 3);
        Disk.flipBit(file, Disk.offsetOf(file, z(9)) + 20);
        assertLaterFormat(dir).withMessageContaining("record 10 in " + file);
    }

    @Test
    void unknown_record_type_is_reported_as_unsupported() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        rewrite(file, Disk.offsetOf(file, z(4)) - JournalCodec.HEADER_BYTES, 7, 77);
        assertLaterFormat(dir)
                .withMessageContaining("record 4 in " + file)
                .withMessageContaining("unknown record type");
    }

    private static void rewrite(Path file, long record, int offset, int value) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int length = ByteBuffer.wrap(bytes).getInt((int) record + 12);
        bytes[(int) record + offset] = (byte) value;
        CRC32C crc = new CRC32C();
        crc.update(bytes, (int) record + 4, length - 4);
        ByteBuffer.wrap(bytes).putInt((int) record, (int) crc.getValue());
        Files.write(file, bytes);
    }

    private static ThrowableAssertAlternative<UnsupportedFormatException> assertLaterFormat(Path dir)
            throws IOException {
        Map<Path, byte[]> before = contents(dir);
        ThrowableAssertAlternative<UnsupportedFormatException> rejection = assertThatExceptionOfType(
                        UnsupportedFormatException.class)
                .isThrownBy(() -> {
                    try (DiskStorage storage = Disk.openAsClusterMember(dir)) {
                        storage.recover();
                    }
                });
        assertUnchanged(dir, before);
        return rejection;
    }

    /**
     * The version 2 fixture predates segment marks.
     *
     * @param disk the disk label, which version 1 did not store
     */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 77"})
    void journal_in_an_older_format_is_read_and_appended_to(int version, long disk) throws IOException {
        installFixture(version);
        for (int last = 10; last <= 11; last++) {
            try (DiskStorage storage = Disk.open(dir)) {
                DurableState state = storage.recover();
                assertThat(state.log()).hasSize(last);
                assertThat(state.acceptedEpoch()).isEqualTo(1);
                assertThat(state.currentEpoch()).isEqualTo(1);
                assertThat(state.disk()).isEqualTo(disk);
                append(storage.journal(), last + 1, last + 1, BYTES);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void journal_in_an_older_format_can_be_repaired(int version) throws IOException {
        Path segment = installFixture(version);
        byte[] bytes = Files.readAllBytes(segment);
        Disk.flipBit(segment, recordOf(bytes, 5) + 40);
        try (DiskStorage storage = Disk.openAsClusterMember(dir)) {
            MissingProposalsException missing = catchThrowableOfType(MissingProposalsException.class, storage::recover);
            assertThat(missing.zxids()).containsExactly(z(5));
            storage.repair(List.of(Disk.proposal(z(5), BYTES)));
            assertThat(storage.recover().log()).hasSize(10);
        }
    }

    /** Unpacks the segment that a server of this version wrote, and restores its preallocated zeros. */
    private Path installFixture(int version) throws IOException {
        Path journal = Files.createDirectories(dir.resolve("journal"));
        try (InputStream stored =
                JournalVersionsTest.class.getResourceAsStream("/journal-version-" + version + ".gz")) {
            return Files.write(
                    journal.resolve("segment-00100001.sealed"),
                    Arrays.copyOf(new GZIPInputStream(stored).readAllBytes(), Disk.FILE_BYTES));
        }
    }

    /** Returns the offset of this proposal's record. */
    private static int recordOf(byte[] segment, long counter) {
        ByteBuffer bytes = ByteBuffer.wrap(segment);
        for (int offset = 0; offset < segment.length - 32; offset += 4) {
            if (bytes.getShort(offset + 4) == 0x4c4a && bytes.getLong(offset + 24) == z(counter)) {
                return offset;
            }
        }
        throw new IllegalArgumentException("no record of " + counter);
    }
}
