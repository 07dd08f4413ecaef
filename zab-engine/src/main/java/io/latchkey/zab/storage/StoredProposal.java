package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A recovered proposal whose transaction stays in the journal. At startup, the journal since the last snapshot may be
 * hundreds of megabytes and not fit in the heap. Thread-safe.
 */
final class StoredProposal extends Proposal {
    private static final byte[] NOT_HERE = {};

    private final OpenSegment segment;
    private final long offset;
    private final int recordBytes;
    private final int txnBytes;

    /** A segment that is open for reading, even across renames. It is closed when it becomes unreachable. */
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

    /** @param offset the file offset of the record */
    static Proposal of(Proposal read, OpenSegment segment, long offset, int recordBytes) {
        return new StoredProposal(read.zxid(), read.config(), segment, offset, recordBytes, read.txnBytes());
    }

    /** @throws UncheckedIOException if the record cannot be read or is corrupt */
    @Override
    public byte[] bytes() {
        ByteBuffer record = ByteBuffer.allocate(recordBytes);
        try {
            while (record.hasRemaining() && segment.file().read(record, offset + record.position()) >= 0) {
                // Short reads are allowed.
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + this + " from the journal: " + e.getMessage(), e);
        }
        record.flip();
        if (JournalCodec.isIntact(record, segment.number())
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
    public boolean isExternal() {
        return true;
    }
}
