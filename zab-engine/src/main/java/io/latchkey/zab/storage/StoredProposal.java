package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.storage.Journal.JournalRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A proposal that a recovery has found in the journal, and whose transaction stays there. A server that starts may have
 * a journal of hundreds of megabytes since its last snapshot, and a heap in which they have no room. Any thread.
 */
final class StoredProposal extends Proposal {
    private static final byte[] NOT_HERE = {};

    private final OpenSegment segment;
    private final long offset;
    private final int recordBytes;
    private final int txnBytes;

    /**
     * A segment that is open to be read, also after it got another name. It is closed when nobody refers to it any
     * more.
     */
    record OpenSegment(int number, FileChannel file) {
        static OpenSegment of(int number, Path path) throws IOException {
            return new OpenSegment(number, FileChannel.open(path, StandardOpenOption.READ));
        }
    }

    private StoredProposal(
            long zxid, @Nullable QuorumConfig config, OpenSegment segment, long offset, int recordBytes, int txnBytes) {
        super(zxid, NOT_HERE, config);
        this.segment = segment;
        this.offset = offset;
        this.recordBytes = recordBytes;
        this.txnBytes = txnBytes;
    }

    /** @param offset of the record, which has so many bytes */
    static Proposal of(Proposal read, OpenSegment segment, long offset, int recordBytes) {
        return new StoredProposal(read.zxid(), read.config(), segment, offset, recordBytes, read.txnBytes());
    }

    /** @throws UncheckedIOException if the disk fails, or has lost it */
    @Override
    public byte[] bytes() {
        ByteBuffer record = ByteBuffer.allocate(recordBytes);
        try {
            while (record.hasRemaining() && segment.file().read(record, offset + record.position()) >= 0) {
                // short reads are legal
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + this + " from the journal: " + e.getMessage(), e);
        }
        record.flip();
        if (JournalCodec.isWhole(record, segment.number())
                && JournalCodec.decode(record) instanceof JournalRecord.Append append
                && append.proposal().zxid() == zxid()) {
            return append.proposal().txn();
        }
        throw new UncheckedIOException(new CorruptDataException("the journal is corrupt: segment " + segment.number()
                + " had " + this + " at offset " + offset + " at startup, but no longer does"));
    }

    @Override
    public int txnBytes() {
        return txnBytes;
    }

    @Override
    public boolean isElsewhere() {
        return true;
    }
}
