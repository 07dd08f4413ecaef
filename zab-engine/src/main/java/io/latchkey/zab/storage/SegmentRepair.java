package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Rewrites a segment with its lost records restored. The new file is complete and durable before it replaces the old
 * one, so after a crash the next start finds either the same corruption or none.
 */
final class SegmentRepair {
    /** Supplies the content of a missing record. */
    interface LostRecordSource {
        JournalRecord at(CorruptRange gap, long zxid);
    }

    private final SegmentFiles files;
    private final DataQuarantine.Mover mover;

    SegmentRepair(SegmentFiles files) {
        this(files, DirectorySync::moveDurably);
    }

    SegmentRepair(SegmentFiles files, DataQuarantine.Mover mover) {
        this.files = files;
        this.mover = mover;
    }

    /**
     * @param old the segment's file
     * @param gaps the segment's gaps in ascending order, as found by a recovery since which nothing has changed
     */
    void repair(int number, Path old, List<CorruptRange> gaps, LostRecordSource lost) throws IOException {
        Path replacement = files.repaired(number);
        try (SegmentScan scan = new SegmentScan(old, number);
                FileChannel file = FileChannel.open(
                        replacement,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16)) {
            copy(scan, gaps, lost, out);
            out.flush();
            // Recovery treats a shorter last segment as truncated.
            new ZeroFiller().fill(file, file.size(), Files.size(old));
            file.force(true);
        }
        mover.move(replacement, old);
    }

    private static void copy(SegmentScan scan, List<CorruptRange> gaps, LostRecordSource lost, OutputStream out)
            throws IOException {
        int next = 0;
        while (true) {
            ByteBuffer record = scan.next();
            if (record == null && next < gaps.size() && gaps.get(next).ordinal() == scan.records()) {
                CorruptRange gap = gaps.get(next++);
                write(gap, lost, out);
                record = scan.nextAfterGap(gap.end() + 1);
            }
            if (record == null) {
                return;
            }
            byte[] bytes = new byte[record.remaining()];
            record.get(bytes);
            write(bytes, out);
        }
    }

    private static void write(CorruptRange gap, LostRecordSource lost, OutputStream out) throws IOException {
        for (int i = 0; i < gap.count(); i++) {
            int ordinal = gap.ordinal() + i;
            // All earlier records are durable by the time this file is renamed.
            JournalCodec.Position position = new JournalCodec.Position(gap.segment(), ordinal, ordinal);
            write(JournalCodec.encode(position, lost.at(gap, gap.after() + 1 + i)), out);
        }
    }

    /** Writes a record with Chronicle's framing. Chronicle never reads this file again. */
    private static void write(byte[] record, OutputStream out) throws IOException {
        int padding = -record.length & 3;
        ByteBuffer length =
                ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(0, record.length);
        out.write(length.array());
        out.write(record);
        out.write(new byte[padding]);
    }
}
