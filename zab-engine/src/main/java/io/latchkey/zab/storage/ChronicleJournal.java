package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk journal: a sequence of Chronicle Queue segments that this class makes durable.
 *
 * <p>Not thread-safe. The calling thread must never be interrupted, because that closes the file channel and with it
 * the journal.
 */
final class ChronicleJournal implements Journal {
    /** Larger records are rare and get their own buffer. */
    private static final int ENCODED_BYTES = 64 << 10;

    /** Far above what any leader proposes, so that a follower's settings never prevent it from storing a proposal. */
    static final int TXN_BYTES_MAX = 64 << 20;

    private final SegmentFiles files;
    private final SegmentGeometry geometry;
    private final int recordBytesMax;
    private final SegmentPool spares;
    private final SecureRandom random = new SecureRandom();
    private final ByteBuffer encoded = ByteBuffer.allocate(ENCODED_BYTES);
    private final ArrayDeque<Segment> sealed = new ArrayDeque<>();
    private long sealedBytes;

    private SegmentWriter writer;
    private SegmentPreallocator next;
    private int number;
    private int records = 1;
    private int forced = 1;
    private SegmentHeader head;

    private long last;
    private JournalRecord.Epochs epochs;
    private @Nullable IOException failure;
    private boolean closed;

    private ChronicleJournal(SegmentFiles files, DiskConfig config, JournalRecovery recovery) throws IOException {
        this.files = files;
        this.geometry = SegmentGeometry.of(config);
        this.recordBytesMax = config.recordBytesMax();
        this.spares = new SegmentPool(files, geometry.fileBytes(), config.freeBytesMin());
        for (Segment segment : recovery.segments) {
            keep(segment);
        }
        number = recovery.nextNumber();
        head = recovery.nextHeader();
        last = head.base();
        epochs = head.epochs();
        deletePreallocated();
        // Use the smallest file so that startup is not delayed.
        try (SegmentPreallocator first = new SegmentPreallocator(files, spares, number, geometry.smallFileBytes())) {
            first.finish();
        }
        writer = startSegment();
        next = new SegmentPreallocator(files, spares, number + 1, geometry.fileBytes());
    }

    /** Starts a new segment after the recovered ones. */
    static ChronicleJournal open(SegmentFiles files, DiskConfig config, JournalRecovery recovery) throws IOException {
        recovery.cleanUp();
        ChronicleJournal journal = new ChronicleJournal(files, config, recovery);
        recovery.trim();
        return journal;
    }

    /**
     * Deletes segments preallocated by an earlier run, which may no longer be all zeros. After a power failure, a
     * segment can revert to its old name but keep its first page. Records after a stale header would be unreadable.
     */
    private void deletePreallocated() throws IOException {
        for (Path prepared : files.precreated().values()) {
            RetryingFileOps.delete(prepared);
        }
    }

    private SegmentWriter startSegment() throws IOException {
        return SegmentWriter.begin(
                files,
                number,
                geometry,
                JournalCodec.encode(new JournalCodec.Position(number, 0, 0), head),
                random.nextLong() | 1);
    }

    private void keep(Segment segment) {
        sealed.add(segment);
        sealedBytes += segment.bytes();
    }

    @Override
    public void append(JournalRecord record) throws IOException {
        checkUsable();
        int bytes = JournalCodec.bytes(record);
        if (bytes > JournalCodec.HEADER_BYTES + TXN_BYTES_MAX) {
            throw new IOException("a transaction of " + (bytes - JournalCodec.HEADER_BYTES)
                    + " bytes exceeds the journal's record limit of " + TXN_BYTES_MAX + " bytes");
        }
        try {
            if (!writer.hasCapacityFor(bytes)) {
                roll(bytes);
            }
            writer.write(encoded(record, bytes));
            records++;
            note(record);
            next.advance(writer.position(), writer.usableBytes());
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Returns the encoded record, valid until the next call. */
    private ByteBuffer encoded(JournalRecord record, int bytes) {
        ByteBuffer out = bytes > encoded.capacity()
                ? ByteBuffer.allocate(bytes)
                : encoded.clear().limit(bytes);
        JournalCodec.encode(new JournalCodec.Position(number, records, forced), record, out);
        return out;
    }

    private void note(JournalRecord record) {
        switch (record) {
            case JournalRecord.Append append -> last = append.proposal().zxid();
            case JournalRecord.Truncate truncate -> {
                // The core only truncates to proposals that it has, so this one is now the last.
                last = truncate.keepTo();
            }
            case JournalRecord.Install install -> last = install.zxid();
            case JournalRecord.Epochs stored -> epochs = stored;
        }
    }

    @Override
    public void force() throws IOException {
        checkUsable();
        try {
            writer.force();
            forced = records;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void lendTo(AsyncDiskIo loop) {
        if (!closed && failure == null) {
            writer.lendTo(loop);
        }
    }

    @Override
    public boolean canAppendWithoutBlocking(int appended, long bytes) {
        long most = bytes + (long) appended * JournalCodec.HEADER_BYTES;
        return !closed
                && failure == null
                && !next.isDue(writer.positionAfter(appended, most), writer.usableBytes())
                && writer.canAppendWithoutBlocking(appended, most);
    }

    @Override
    public void force(Consumer<@Nullable IOException> ended) throws IOException {
        checkUsable();
        writer.force(problem -> {
            if (problem == null) {
                forced = records;
            }
            ended.accept(problem == null ? null : failed(problem));
        });
    }

    /**
     * Rolls to the next segment. The old segment is durable before the new header declares it so, and that header is
     * durable before any record is appended.
     */
    private void roll(int recordBytes) throws IOException {
        next.finish();
        next.enlargeTo(geometry.fileBytesFor(recordBytes));
        writer.force();
        keep(new Segment(number, head.base(), writer.position()));
        writer.close();
        files.seal(number);
        number++;
        head = new SegmentHeader(records, last, epochs);
        writer = startSegment();
        records = 1;
        forced = 1;
        next = new SegmentPreallocator(files, spares, number + 1, geometry.fileBytes());
    }

    @Override
    public void purge(long coveredZxid, long keepAfter) throws IOException {
        checkUsable();
        long needless = Math.min(coveredZxid, keepAfter);
        try {
            // Delete in order and durably, so that the remaining segments are always a suffix of the journal.
            while (!sealed.isEmpty() && baseAfterFirst() <= needless) {
                Segment segment = sealed.remove();
                sealedBytes -= segment.bytes();
                spares.add(segment.number());
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public List<Proposal> proposals(long from, long to) throws IOException {
        checkUsable();
        List<Segment> all = new ArrayList<>(sealed);
        all.add(new Segment(number, head.base(), writer.position()));
        SortedMap<Long, Proposal> found = new TreeMap<>();
        for (int i = 0; i < all.size(); i++) {
            boolean endsBefore = i + 1 < all.size() && all.get(i + 1).base() < from;
            if (!endsBefore && all.get(i).base() < to) {
                boolean isLast = i + 1 == all.size();
                int segment = all.get(i).number();
                find(segment, isLast ? files.active(segment) : files.sealed(segment), from, to, found);
            }
        }
        return List.copyOf(found.values());
    }

    private static void find(int segment, Path path, long from, long to, SortedMap<Long, Proposal> found)
            throws IOException {
        try (SegmentScan scan = new SegmentScan(path, segment)) {
            StoredProposal.OpenSegment open = null;
            for (ByteBuffer record = scan.next(); record != null; record = scan.next()) {
                long zxid = JournalCodec.zxid(record);
                if (zxid >= from && zxid <= to && JournalCodec.decode(record) instanceof JournalRecord.Append append) {
                    open = open == null ? StoredProposal.OpenSegment.of(segment, path) : open;
                    found.put(zxid, StoredProposal.of(append.proposal(), open, scan.start(), record.remaining()));
                }
            }
        }
    }

    private long baseAfterFirst() {
        long base = head.base();
        int seen = 0;
        for (Segment segment : sealed) {
            if (seen++ == 1) {
                return segment.base();
            }
        }
        return base;
    }

    @Override
    public int txnBytesMax() {
        return recordBytesMax;
    }

    @Override
    public long sizeBytes() {
        return sealedBytes + (closed ? 0 : writer.position());
    }

    private void checkUsable() throws IOException {
        if (closed) {
            throw new IOException("the journal in " + files.directory + " is closed");
        }
        if (failure != null) {
            throw new IOException(
                    "the journal in " + files.directory + " is unusable after an earlier failure", failure);
        }
    }

    private IOException failed(IOException e) {
        failure = e instanceof DiskFullException
                ? e
                : new IOException(
                        "cannot write the journal in " + files.directory + ": " + e.getMessage()
                                + ". The server stops, because a retry could succeed without the data of the failed write. Check the"
                                + " disk and the system log, then restart the server",
                        e);
        return failure;
    }

    /** Makes appended records durable, unless the journal has failed. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        try {
            if (failure == null) {
                closeDurably();
            }
        } finally {
            closed = true;
            next.close();
            spares.close();
            writer.close();
        }
    }

    /**
     * Writes a final record that declares all earlier ones durable, so that later corruption of the tail is not
     * mistaken for a torn write.
     */
    private void closeDurably() throws IOException {
        writer.force();
        forced = records;
        if (writer.hasCapacityFor(JournalCodec.bytes(epochs))) {
            append(epochs);
            writer.force();
        }
    }
}
