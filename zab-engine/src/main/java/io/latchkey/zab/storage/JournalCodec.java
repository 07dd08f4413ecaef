package io.latchkey.zab.storage;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The binary format of journal records, big-endian:
 *
 * <pre>
 *  0 int    CRC32C of everything behind it
 *  4 short  "LJ"
 *  6 byte   version, 2
 *  7 byte   type: 1 head, 2 append, 3 truncate, 4 install, 5 epochs, 6 append with a configuration
 *  8 int    number of the segment
 * 12 int    length of the whole record
 * 16 int    ordinal: how many records precede it in its segment
 * 20 int    forced: how many records of its segment were durable when it was written
 * 24 long   append: zxid; truncate: keepTo; install: zxid; head: base; epochs: 0
 * 32        append: the transaction; with a configuration: int its bytes, they, the transaction;
 *           head: int previousRecords, then as epochs; epochs: long acceptedEpoch, long currentEpoch, long disk
 * </pre>
 *
 * <p>Version 1, which has no disk label or configurations, is also readable. The first 16 bytes keep their meaning in
 * all future versions, so that a newer record can be distinguished from corruption. The ordinal reveals gaps. {@code
 * forced} distinguishes corruption from a torn write: a record that a later one declares durable cannot legitimately be
 * missing.
 */
final class JournalCodec {
    static final int HEADER_BYTES = 32;

    /** The prefix length up to and including the segment number. */
    static final int NUMBERED_BYTES = 12;

    private static final short MAGIC = 0x4c4a;
    /** The version that is written, and the newest that can be read. */
    static final byte VERSION = 2;

    private static final byte FIRST_VERSION = 1;
    private static final byte HEAD = 1;
    private static final byte APPEND = 2;
    private static final byte TRUNCATE = 3;
    private static final byte INSTALL = 4;
    private static final byte EPOCHS = 5;
    private static final byte RECONFIGURE = 6;
    private static final int EPOCHS_PAYLOAD_BYTES = 24;
    private static final int HEAD_PAYLOAD_BYTES = 4 + EPOCHS_PAYLOAD_BYTES;
    private static final int DISK_BYTES = 8; // The part of the payloads above that version 1 lacks.

    /** A record's position, and how many records were durable when it was written. */
    record Position(int segment, int ordinal, int forced) {}

    private JournalCodec() {}

    static int bytes(JournalRecord record) {
        return HEADER_BYTES
                + switch (record) {
                    case JournalRecord.Append(Proposal proposal) -> {
                        QuorumConfig config = proposal.config();
                        yield (config == null ? 0 : 4 + QuorumFormat.encode(config).length) + proposal.txnBytes();
                    }
                    case JournalRecord.Epochs _ -> EPOCHS_PAYLOAD_BYTES;
                    case JournalRecord.Truncate _, JournalRecord.Install _ -> 0;
                };
    }

    static byte[] encode(Position position, SegmentHeader head) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + HEAD_PAYLOAD_BYTES);
        put(start(out, position, HEAD, head.base()).putInt(head.previousRecords()), head.epochs());
        seal(out);
        return out.array();
    }

    static byte[] encode(Position position, JournalRecord record) {
        byte[] out = new byte[bytes(record)];
        encode(position, record, ByteBuffer.wrap(out));
        return out;
    }

    /** Fills the buffer, which must have the capacity given by {@link #bytes}. */
    static void encode(Position position, JournalRecord record, ByteBuffer out) {
        switch (record) {
            case JournalRecord.Append append -> put(out, position, append.proposal());
            case JournalRecord.Truncate truncate -> start(out, position, TRUNCATE, truncate.keepTo());
            case JournalRecord.Install install -> start(out, position, INSTALL, install.zxid());
            case JournalRecord.Epochs epochs -> put(start(out, position, EPOCHS, 0), epochs);
        }
        seal(out);
    }

    private static void put(ByteBuffer out, Position position, Proposal proposal) {
        QuorumConfig config = proposal.config();
        if (config == null) {
            start(out, position, APPEND, proposal.zxid()).put(proposal.bytes(), proposal.offset(), proposal.txnBytes());
            return;
        }
        byte[] configBytes = QuorumFormat.encode(config);
        start(out, position, RECONFIGURE, proposal.zxid())
                .putInt(configBytes.length)
                .put(configBytes)
                .put(proposal.txn());
    }

    private static void put(ByteBuffer out, JournalRecord.Epochs epochs) {
        out.putLong(epochs.acceptedEpoch()).putLong(epochs.currentEpoch()).putLong(epochs.disk());
    }

    private static ByteBuffer start(ByteBuffer out, Position position, byte type, long zxid) {
        return out.putInt(0)
                .putShort(MAGIC)
                .put(VERSION)
                .put(type)
                .putInt(position.segment())
                .putInt(out.limit())
                .putInt(position.ordinal())
                .putInt(position.forced())
                .putLong(zxid);
    }

    private static void seal(ByteBuffer record) {
        record.putInt(0, crc(record.rewind()));
    }

    /**
     * Returns the declared length of a record at this position, or -1 if none can start here. Requires at least 16
     * remaining bytes.
     */
    static int declaredLength(ByteBuffer at) {
        int start = at.position();
        if (at.getShort(start + 4) != MAGIC || at.get(start + 6) < FIRST_VERSION) {
            return -1;
        }
        int bytes = at.getInt(start + 12);
        return bytes >= HEADER_BYTES ? bytes : -1;
    }

    /**
     * Returns the first offset within {@code bytes} where a record of the segment might start, judging by its first
     * {@link #NUMBERED_BYTES}, or -1. Fast enough to scan megabytes.
     *
     * @param step the alignment of records
     */
    static int findCandidateOffset(ByteBuffer in, int bytes, int step, int segment) {
        int start = in.position();
        for (int at = 0; at < bytes; at += step) {
            if (in.getInt(start + at + 8) == segment && in.getShort(start + at + 4) == MAGIC) {
                return at;
            }
        }
        return -1;
    }

    /** Returns whether the buffer holds exactly one intact record of this segment, possibly of a later version. */
    static boolean isIntact(ByteBuffer record, int segment) {
        return record.remaining() >= HEADER_BYTES
                && declaredLength(record) == record.remaining()
                && record.getInt(record.position() + 8) == segment
                && record.getInt(record.position()) == crc(record);
    }

    static int version(ByteBuffer record) {
        return record.get(record.position() + 6);
    }

    static int ordinal(ByteBuffer record) {
        return record.getInt(record.position() + 16);
    }

    static int forced(ByteBuffer record) {
        return record.getInt(record.position() + 20);
    }

    /** Returns the zxid if the record is a proposal. */
    static long zxid(ByteBuffer record) {
        return record.getLong(record.position() + 24);
    }

    static boolean isSegmentHeader(ByteBuffer record) {
        return type(record) == HEAD && record.remaining() == HEADER_BYTES + HEAD_PAYLOAD_BYTES - missingBytes(record);
    }

    static SegmentHeader head(ByteBuffer record) {
        int at = record.position();
        return new SegmentHeader(record.getInt(at + 32), record.getLong(at + 24), epochs(record, at + 36));
    }

    /** Returns null if the checksum is valid but this version cannot interpret the record. */
    static @Nullable JournalRecord decode(ByteBuffer record) {
        int at = record.position();
        long zxid = zxid(record);
        int payload = record.remaining() - HEADER_BYTES;
        byte type = type(record);
        if (type == APPEND) {
            byte[] txn = new byte[payload];
            record.get(at + HEADER_BYTES, txn);
            return new JournalRecord.Append(new Proposal(zxid, txn));
        }
        if (type == TRUNCATE && payload == 0) {
            return new JournalRecord.Truncate(zxid);
        }
        if (type == INSTALL && payload == 0) {
            return new JournalRecord.Install(zxid);
        }
        if (type == EPOCHS && payload == EPOCHS_PAYLOAD_BYTES - missingBytes(record)) {
            return epochs(record, at + 32);
        }
        return type == RECONFIGURE ? reconfiguration(record, zxid, payload) : null;
    }

    private static JournalRecord.@Nullable Append reconfiguration(ByteBuffer record, long zxid, int payload) {
        int at = record.position() + HEADER_BYTES;
        int configBytes = payload < 4 ? -1 : record.getInt(at);
        if (configBytes < 0 || configBytes > payload - 4) {
            return null;
        }
        byte[] config = new byte[configBytes];
        record.get(at + 4, config);
        byte[] txn = new byte[payload - 4 - configBytes];
        record.get(at + 4 + configBytes, txn);
        try {
            return new JournalRecord.Append(new Proposal(zxid, txn, QuorumFormat.decode(config)));
        } catch (FormatException e) {
            return null; // The checksum is valid, so a later version wrote it.
        }
    }

    /**
     * Decodes the epochs. In version 1, all voters were initial voters, and a journal without an epoch had promised
     * nothing.
     */
    private static JournalRecord.Epochs epochs(ByteBuffer record, int at) {
        long accepted = record.getLong(at);
        long disk = accepted == 0 ? DurableState.UNLABELLED : 0;
        if (missingBytes(record) == 0) {
            disk = record.getLong(at + 16);
        }
        return new JournalRecord.Epochs(accepted, record.getLong(at + 8), disk);
    }

    private static int missingBytes(ByteBuffer record) {
        return version(record) == FIRST_VERSION ? DISK_BYTES : 0;
    }

    private static byte type(ByteBuffer record) {
        return record.get(record.position() + 7);
    }

    private static int crc(ByteBuffer record) {
        int start = record.position();
        CRC32C crc = new CRC32C();
        crc.update(record.position(start + 4));
        record.position(start);
        return (int) crc.getValue();
    }
}
