package io.latchkey.zab.storage;

import io.latchkey.zab.codec.CodecFuzzTargets;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.testing.FuzzTarget;
import io.latchkey.zab.tree.DataTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Fuzz targets for journal segments and snapshot files. */
public final class StorageFuzzTargets {
    private static final int SEGMENTS_MAX = 3;
    private static final long SALT = 0x5a17;
    private static final JournalRecord.Epochs EPOCHS = new JournalRecord.Epochs(1, 1, 0);

    private StorageFuzzTargets() {}

    /** An input holds the segment files. A checksum of 0 stands for the correct one. */
    public static FuzzTarget journal(Path dir) throws IOException {
        SegmentFiles files = new SegmentFiles(Files.createDirectories(dir.resolve(DiskStorage.JOURNAL)));
        return new FuzzTarget(List.of(journalSeed(SALT), journalSeed(SegmentSalt.NONE)), input -> {
            List<byte[]> segments = FuzzTarget.split(input, SEGMENTS_MAX);
            for (int i = 0; i < SEGMENTS_MAX; i++) {
                Path file = files.sealed(SegmentFiles.FIRST_NUMBER + i);
                Files.deleteIfExists(file);
                if (i < segments.size()) {
                    Files.write(file, withChecksums(segments.get(i)));
                }
            }
            DataFiles.of(dir, dir).journal((position, step) -> {});
            try {
                JournalRecovery.withLosses(files).fold().log().forEach(Proposal::txn);
                return true;
            } catch (CorruptDataException | UnsupportedFormatException e) {
                return false;
            }
        });
    }

    private static byte[] journalSeed(long salt) {
        List<JournalRecord> first = List.of(
                EPOCHS,
                new JournalRecord.Append(Disk.proposal(Disk.z(1), 8)),
                new JournalRecord.Append(Disk.proposal(Disk.z(2), 8)),
                new JournalRecord.Append(new Proposal(Disk.z(3), new byte[4], QuorumConfig.majorityOf(1, 2))),
                new JournalRecord.Truncate(Disk.z(2)));
        List<JournalRecord> second = List.of(
                new JournalRecord.Install(Disk.z(7)),
                new JournalRecord.Append(Disk.proposal(Disk.z(8), 8)),
                new JournalRecord.Append(Disk.proposal(Disk.z(9), 8)),
                new JournalRecord.Append(Disk.proposal(Disk.z(10), 8)));
        return FuzzTarget.join(List.of(
                segment(SegmentFiles.FIRST_NUMBER, salt, SegmentHeader.FIRST, first),
                segment(
                        SegmentFiles.FIRST_NUMBER + 1,
                        salt,
                        new SegmentHeader(1 + first.size(), Disk.z(2), EPOCHS),
                        second)));
    }

    /** Omits Chronicle's header and index, which take many kilobytes and which recovery skips. */
    private static byte[] segment(int number, long salt, SegmentHeader header, List<JournalRecord> records) {
        ByteBuffer file = ByteBuffer.allocate(1 << 10).order(ByteOrder.LITTLE_ENDIAN);
        for (int ordinal = 0; ordinal <= records.size(); ordinal++) {
            JournalCodec.Position position = new JournalCodec.Position(number, ordinal, ordinal);
            byte[] record = ordinal == 0
                    ? JournalCodec.encode(position, header)
                    : JournalCodec.encode(position, records.get(ordinal - 1));
            if (ordinal > 0 && salt != SegmentSalt.NONE) {
                SegmentSalt.put(file, file.position(), salt);
            }
            file.putInt(record.length).put(ByteBuffer.wrap(record).putInt(0, 0));
            file.position((file.position() + 3) & -4);
        }
        return Arrays.copyOf(file.array(), file.position());
    }

    private static byte[] withChecksums(byte[] segment) {
        ByteBuffer file = ByteBuffer.wrap(segment);
        for (int at = (segment.length - JournalCodec.HEADER_BYTES) & -4; at >= 0; at -= 4) {
            int length = JournalCodec.declaredLength(file.position(at));
            if (length > 0 && length <= file.remaining() && file.getInt(at) == 0) {
                CRC32C crc = new CRC32C();
                crc.update(segment, at + Integer.BYTES, length - Integer.BYTES);
                file.putInt(at, (int) crc.getValue());
            }
        }
        return segment;
    }

    /** Reads a snapshot from a file. A tree that loads must also load after it has been written again. */
    public static FuzzTarget snapshot(Path dir) throws IOException {
        Path file = dir.resolve("snapshot");
        return snapshotFiles(input -> {
            Files.deleteIfExists(file);
            Files.write(file, input);
            DataTree tree;
            try {
                tree = SnapshotFile.read(file, SnapshotFile.zxid(file), TreeFormat::read);
            } catch (CorruptDataException | UnsupportedFormatException | EOFException | FormatException e) {
                return false;
            }
            TreeFormat.read(new ByteArrayInputStream(CodecFuzzTargets.encode(tree)));
            return true;
        });
    }

    /** Generates snapshot files: arbitrary ones, and intact ones with an arbitrary body. */
    public static FuzzTarget snapshotFiles(FuzzTarget.Parser reader) throws IOException {
        return FuzzTarget.anyOf(
                new FuzzTarget(List.of(snapshotFile(CodecFuzzTargets.encode(CodecFuzzTargets.TREE))), reader),
                CodecFuzzTargets.trees(body -> reader.accepts(snapshotFile(body))));
    }

    private static byte[] snapshotFile(byte[] body) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SnapshotFile.write(file, CodecFuzzTargets.TREE.zxid(), out -> out.write(body));
        return file.toByteArray();
    }
}
