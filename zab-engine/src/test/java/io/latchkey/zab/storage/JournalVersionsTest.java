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

/** What a start makes of a journal that an earlier or a later version has written. */
class JournalVersionsTest {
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
    void a_record_of_a_later_version_is_neither_torn_nor_damaged() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        long at = Disk.offsetOf(file, z(10)) - JournalCodec.HEADER_BYTES;
        rewrite(file, at, 6, 3);
        assertLaterFormat(dir)
                .withMessageContaining("record 10 in " + file)
                .withMessageContaining("format 3, but this version supports up to 2");
        assertThat(dir.resolve("damaged-1")).doesNotExist();
    }

    @Test
    void nor_is_one_behind_a_hole() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        rewrite(file, Disk.offsetOf(file, z(10)) - JournalCodec.HEADER_BYTES, 6, 3);
        Disk.flipBit(file, Disk.offsetOf(file, z(9)) + 20);
        assertLaterFormat(dir).withMessageContaining("record 10 in " + file);
    }

    @Test
    void nor_is_one_of_a_type_that_is_not_known() throws IOException {
        server.killAfter(1, 10);
        Path file = active(dir);
        rewrite(file, Disk.offsetOf(file, z(4)) - JournalCodec.HEADER_BYTES, 7, 77);
        assertLaterFormat(dir)
                .withMessageContaining("record 4 in " + file)
                .withMessageContaining("unknown record type");
    }

    private static void rewrite(Path file, long record, int at, int value) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int length = ByteBuffer.wrap(bytes).getInt((int) record + 12);
        bytes[(int) record + at] = (byte) value;
        CRC32C crc = new CRC32C();
        crc.update(bytes, (int) record + 4, length - 4);
        ByteBuffer.wrap(bytes).putInt((int) record, (int) crc.getValue());
        Files.write(file, bytes);
    }

    private static ThrowableAssertAlternative<UnsupportedFormatException> assertLaterFormat(Path dir)
            throws IOException {
        Map<Path, byte[]> before = contents(dir);
        ThrowableAssertAlternative<UnsupportedFormatException> refusal = assertThatExceptionOfType(
                        UnsupportedFormatException.class)
                .isThrownBy(() -> {
                    try (DiskStorage storage = Disk.openOneOfMany(dir)) {
                        storage.recover();
                    }
                });
        assertUnchanged(dir, before);
        return refusal;
    }

    /**
     * The one of version 2 is from before segments were marked.
     *
     * @param disk its label; version 1 had none
     */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 77"})
    void a_journal_of_an_earlier_version_is_read_and_continued(int version, long disk) throws IOException {
        store(version);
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
    void what_it_has_lost_is_put_back(int version) throws IOException {
        Path segment = store(version);
        byte[] bytes = Files.readAllBytes(segment);
        Disk.flipBit(segment, recordOf(bytes, 5) + 40);
        try (DiskStorage storage = Disk.openOneOfMany(dir)) {
            MissingProposalsException missing = catchThrowableOfType(MissingProposalsException.class, storage::recover);
            assertThat(missing.zxids()).containsExactly(z(5));
            storage.repair(List.of(Disk.proposal(z(5), BYTES)));
            assertThat(storage.recover().log()).hasSize(10);
        }
    }

    /** As such a server has left it. */
    private Path store(int version) throws IOException {
        Path journal = Files.createDirectories(dir.resolve("journal"));
        try (InputStream stored =
                JournalVersionsTest.class.getResourceAsStream("/journal-version-" + version + ".gz")) {
            return Files.write(journal.resolve("segment-00100001.sealed"), new GZIPInputStream(stored).readAllBytes());
        }
    }

    /** Where the record of that proposal begins. */
    private static int recordOf(byte[] segment, long counter) {
        ByteBuffer bytes = ByteBuffer.wrap(segment);
        for (int at = 0; at < segment.length - 32; at += 4) {
            if (bytes.getShort(at + 4) == 0x4c4a && bytes.getLong(at + 24) == z(counter)) {
                return at;
            }
        }
        throw new IllegalArgumentException("no record of " + counter);
    }
}
