package io.latchkey.zab.storage;

import io.latchkey.zab.storage.Journal.JournalRecord;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes a segment anew, with what it has lost in its place. The new file is whole and durable before it gets the old
 * one's name, so a crash leaves the one or the other, and the next start finds the same damage, or none.
 */
final class SegmentRepair {
    /** What a missing record said. */
    interface Lost {
        JournalRecord at(CorruptRange gap, long zxid);
    }

    private final SegmentFiles files;
    private final DataQuarantine.Mover mover;

    SegmentRepair(SegmentFiles files) {
        this(files, Directories::moveDurably);
    }

    SegmentRepair(SegmentFiles files, DataQuarantine.Mover mover) {
        this.files = files;
        this.mover = mover;
    }

    /**
     * @param old file of the segment
     * @param gaps of this segment, rising; as the recovery found them, and nothing has changed since
     */
    void repair(int number, Path old, List<CorruptRange> gaps, Lost lost) throws IOException {
        Path anew = files.repaired(number);
        try (SegmentScan scan = new SegmentScan(old, number);
                FileChannel file = FileChannel.open(
                        anew,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16)) {
            copy(scan, gaps, lost, out);
            out.flush();
            file.force(true);
        }
        mover.move(anew, old);
    }

    private static void copy(SegmentScan scan, List<CorruptRange> gaps, Lost lost, OutputStream out)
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

    private static void write(CorruptRange gap, Lost lost, OutputStream out) throws IOException {
        for (int i = 0; i < gap.count(); i++) {
            int ordinal = gap.ordinal() + i;
            // All before it is durable when this file gets its name.
            JournalCodec.Position position = new JournalCodec.Position(gap.segment(), ordinal, ordinal);
            write(JournalCodec.encode(position, lost.at(gap, gap.after() + 1 + i)), out);
        }
    }

    /** As Chronicle does, which never reads it again. */
    private static void write(byte[] record, OutputStream out) throws IOException {
        int padding = -record.length & 3;
        ByteBuffer length =
                ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(0, record.length);
        out.write(length.array());
        out.write(record);
        out.write(new byte[padding]);
    }
}
