package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Journal records in other format versions: version 1, which had no disk labels or configurations, and a future
 * version, which is the current format with a different version number.
 */
final class JournalFormats {
    private static final byte VERSION_1 = 1;
    private static final int VERSION_OFFSET = 6;
    private static final int NUMBER_OFFSET = 8;
    private static final int LENGTH_OFFSET = 12;
    private static final int DISK_BYTES = 8;

    private JournalFormats() {}

    static byte[] encode(JournalCodec.Position position, SegmentHeader header, int version) {
        return of(JournalCodec.encode(position, header), version, header.epochs());
    }

    static byte[] encode(JournalCodec.Position position, JournalRecord record, int version) {
        byte[] bytes = JournalCodec.encode(position, record);
        if (record instanceof JournalRecord.Epochs epochs) {
            return of(bytes, version, epochs);
        }
        boolean isNew = record instanceof JournalRecord.Append append
                && append.proposal().config() != null;
        return of(bytes, bytes.length, isNew ? Math.max(version, JournalCodec.VERSION) : version);
    }

    /** Falls back to the current format for what version 1 cannot express. */
    private static byte[] of(byte[] record, int version, JournalRecord.Epochs epochs) {
        if (version == VERSION_1) {
            return fitsVersion1(epochs) ? of(record, record.length - DISK_BYTES, VERSION_1) : record;
        }
        return of(record, record.length, version);
    }

    /** Returns whether the disk label is the one that version 1, which stores none, implies. */
    private static boolean fitsVersion1(JournalRecord.Epochs epochs) {
        return epochs.disk() == (epochs.acceptedEpoch() == 0 ? DurableState.UNLABELLED : 0);
    }

    private static byte[] of(byte[] record, int length, int version) {
        if (version == JournalCodec.VERSION) {
            return record;
        }
        byte[] other = Arrays.copyOf(record, length);
        other[VERSION_OFFSET] = (byte) version;
        ByteBuffer.wrap(other).putInt(LENGTH_OFFSET, length);
        return sealed(other);
    }

    private static byte[] sealed(byte[] record) {
        CRC32C crc = new CRC32C();
        crc.update(record, 4, record.length - 4);
        ByteBuffer.wrap(record).putInt(0, (int) crc.getValue());
        return record;
    }

    /** Forges a record for a future segment, as a client could do inside a transaction's data. */
    static void forge(byte[] segment, int start, int length, int number) {
        byte[] record = Arrays.copyOfRange(segment, start, start + length);
        ByteBuffer.wrap(record).putInt(NUMBER_OFFSET, number);
        System.arraycopy(sealed(record), 0, segment, start, length);
    }

    /** Converts a record of a newer version to the current format. */
    static ByteBuffer toCurrentVersion(ByteBuffer record) {
        if (JournalCodec.version(record) <= JournalCodec.VERSION) {
            return record;
        }
        byte[] bytes = new byte[record.remaining()];
        record.duplicate().get(bytes);
        bytes[VERSION_OFFSET] = JournalCodec.VERSION;
        return ByteBuffer.wrap(sealed(bytes));
    }
}
