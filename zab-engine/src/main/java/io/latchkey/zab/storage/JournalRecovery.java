package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a journal directory after a clean or unclean shutdown, before Chronicle opens it.
 *
 * <p>Only the last segment may have a torn tail. It is never written again: the next segment's header records how many
 * of its records are valid, so a truncated tail stays truncated. Nothing is modified until everything has been
 * verified. The steps are {@link #of}, {@link #cleanUp}, starting the next segment, and {@link #trim}; after a crash at
 * any point, the next recovery reads the same history.
 */
final class JournalRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(JournalRecovery.class);

    private final SegmentFiles files;
    /** The segment files by number. */
    final NavigableMap<Integer, Path> paths;
    /** The existing segments in ascending order, excluding the one about to start. */
    final ArrayList<Segment> segments = new ArrayList<>();

    private JournalReplayer fold = new JournalReplayer(Zxid.NONE, JournalRecord.Epochs.NONE);
    final JournalLossAnalyzer losses = new JournalLossAnalyzer();
    private int lastRecords;
    private @Nullable Path unfinishedSegment;
    private StoredProposal.@Nullable OpenSegment found;

    private JournalRecovery(SegmentFiles files) throws IOException {
        this.files = files;
        this.paths = files.segments();
    }

    /**
     * Reads; changes nothing.
     *
     * @throws CorruptDataException naming file and place
     * @throws UnsupportedFormatException if a later version of the program wrote it
     */
    static JournalRecovery of(SegmentFiles files) throws IOException {
        JournalRecovery recovery = withLosses(files);
        CorruptDataException damage = recovery.losses.firstCorruption();
        if (damage != null) {
            throw damage;
        }
        return recovery;
    }

    /**
     * Like {@link #of}, but continues past missing proposals that can be identified with certainty; see {@link
     * #losses}.
     */
    static JournalRecovery withLosses(SegmentFiles files) throws IOException {
        JournalRecovery recovery = new JournalRecovery(files);
        recovery.read();
        return recovery;
    }

    JournalReplayer fold() {
        return fold;
    }

    int nextNumber() {
        return segments.isEmpty() ? SegmentFiles.FIRST_NUMBER : lastSegment().number() + 1;
    }

    /** Returns the header of the next segment. */
    SegmentHeader nextHeader() {
        return new SegmentHeader(lastRecords, fold.last(), fold.epochs());
    }

    private Segment lastSegment() {
        return segments.getLast();
    }

    private void read() throws IOException {
        checkNoneIsMissing();
        NavigableMap<Integer, SegmentHeader> heads = readHeaders();
        for (Map.Entry<Integer, SegmentHeader> entry : heads.entrySet()) {
            int number = entry.getKey();
            if (segments.isEmpty()) {
                SegmentHeader head = entry.getValue();
                fold = new JournalReplayer(head.base(), head.epochs());
            }
            Map.Entry<Integer, SegmentHeader> next = heads.higherEntry(number);
            try (SegmentScan scan = new SegmentScan(path(number), number)) {
                found = StoredProposal.OpenSegment.of(number, path(number));
                if (next == null) {
                    readLast(scan);
                } else {
                    readSealed(scan, next.getValue());
                }
                segments.add(new Segment(number, entry.getValue().base(), scan.position()));
            }
        }
    }

    /**
     * A segment's size is durable before it gets its name, and it is trimmed only after its successor has started. A
     * power loss therefore never leaves a short segment at the end.
     */
    void checkFullSize() throws IOException {
        if (!segments.isEmpty()) {
            checkFullSize(path(lastSegment().number()));
        }
        if (unfinishedSegment != null) {
            checkFullSize(unfinishedSegment);
        }
    }

    private void checkFullSize(Path segment) throws IOException {
        long bytes = Files.size(segment);
        if (!SegmentGeometry.isFileSize(bytes)) {
            throw new CorruptDataException("the journal in " + files.directory + " is truncated or lost: "
                    + segment.getFileName() + " has only " + bytes + " bytes, and no intact segment follows it");
        }
    }

    private Path path(int number) {
        return Objects.requireNonNull(paths.get(number));
    }

    private void checkNoneIsMissing() throws IOException {
        Integer expected = null;
        for (Map.Entry<Integer, Path> entry : paths.entrySet()) {
            if (expected != null && !entry.getKey().equals(expected)) {
                throw missing(expected, entry.getValue());
            }
            expected = entry.getKey() + 1;
        }
        int next = expected == null ? SegmentFiles.FIRST_NUMBER : expected;
        // A segment is preallocated only after the previous one has started.
        checkNoneIsAbove(next, files.precreated());
        checkNoneIsAbove(next, files.partiallyPreallocated());
    }

    private void checkNoneIsAbove(int next, NavigableMap<Integer, Path> prepared) throws CorruptDataException {
        Map.Entry<Integer, Path> above = prepared.higherEntry(next);
        if (above != null) {
            throw missing(next, above.getValue());
        }
    }

    private CorruptDataException missing(int number, Path proof) {
        return new CorruptDataException("the journal is corrupt: segment " + number + " is missing from "
                + files.directory + ", although " + proof.getFileName() + " exists");
    }

    /** Reads all segment headers. The last segment is ignored if its first write was torn. */
    private NavigableMap<Integer, SegmentHeader> readHeaders() throws IOException {
        TreeMap<Integer, SegmentHeader> heads = new TreeMap<>();
        for (Map.Entry<Integer, Path> entry : paths.entrySet()) {
            int number = entry.getKey();
            try (SegmentScan scan = new SegmentScan(entry.getValue(), number)) {
                ByteBuffer record = scan.next();
                if (record != null && JournalCodec.isSegmentHeader(record)) {
                    heads.put(number, JournalCodec.head(record));
                    continue;
                }
                scan.checkEnd();
                if (number != paths.lastKey()) {
                    throw scan.missingRecord("it is not the last segment");
                }
                if (heads.isEmpty() && number != SegmentFiles.FIRST_NUMBER) {
                    throw missing(number - 1, entry.getValue());
                }
                unfinishedSegment = entry.getValue();
            }
        }
        return heads;
    }

    private void readSealed(SegmentScan scan, SegmentHeader next) throws IOException {
        int counted = next.previousRecords();
        while (scan.records() < counted) {
            ByteBuffer record = scan.next();
            if (record == null) {
                String proof = "the next segment's header counts " + counted + " records in this one";
                record = nextAfterGap(scan, scan.missingRecord(proof), counted);
            }
            if (record != null) {
                take(scan, record);
            }
        }
        losses.checkHeader(next, fold);
        if (fold.last() != next.base() || !fold.epochs().equals(next.epochs())) {
            throw scan.contradiction("the next segment starts after " + Zxid.toString(next.base())
                    + ", but this one ends at " + Zxid.toString(fold.last()));
        }
    }

    private void readLast(SegmentScan scan) throws IOException {
        int durable = 0;
        while (true) {
            ByteBuffer record = scan.next();
            if (record == null) {
                CorruptDataException damage = scan.findCorruption();
                record = damage == null ? null : nextAfterGap(scan, damage, Integer.MAX_VALUE);
            }
            if (record == null) {
                break;
            }
            durable = Math.max(durable, JournalCodec.forced(record));
            take(scan, record);
        }
        losses.checkEnd(scan.number, durable);
        lastRecords = scan.records();
    }

    private @Nullable ByteBuffer nextAfterGap(SegmentScan scan, CorruptDataException damage, int counted)
            throws IOException {
        int first = scan.records();
        ByteBuffer next = scan.nextAfterGap(counted);
        int missing = scan.records() - first - (next == null ? 0 : 1);
        losses.add(new CorruptRange(scan.number, first, fold.last(), missing), damage, fold);
        return next;
    }

    private void take(SegmentScan scan, ByteBuffer record) throws IOException {
        if (scan.records() == 1) {
            return;
        }
        JournalRecord step = JournalCodec.decode(record);
        if (step == null) {
            throw scan.unsupportedRecord();
        }
        losses.check(step, fold);
        String whyRefused = fold.rejectionReason(step);
        if (whyRefused != null) {
            throw scan.contradiction(whyRefused);
        }
        fold.apply(withTxnOnDisk(scan, record, step));
    }

    /** Returns the record with its transaction left on disk. */
    private JournalRecord withTxnOnDisk(SegmentScan scan, ByteBuffer record, JournalRecord step) {
        StoredProposal.OpenSegment segment = found;
        return segment != null && step instanceof JournalRecord.Append append
                ? new JournalRecord.Append(
                        StoredProposal.of(append.proposal(), segment, scan.start(), record.remaining()))
                : step;
    }

    /**
     * Fsyncs what was read, which a killed process may have left only in the page cache, and deletes leftover files.
     */
    void cleanUp() throws IOException {
        if (!segments.isEmpty()) {
            try (FileChannel last = FileChannel.open(path(lastSegment().number()), StandardOpenOption.WRITE)) {
                last.force(true);
            }
        }
        if (unfinishedSegment != null) {
            RetryingFileOps.delete(unfinishedSegment);
        }
        for (Segment segment : segments) {
            files.seal(segment.number());
        }
        files.deleteLeftovers();
        RetryingFileOps.delete(files.metadata());
        files.force();
    }

    /** Frees the space after the last segment's records. Call only after the next segment has durably started. */
    void trim() throws IOException {
        if (segments.isEmpty()) {
            return;
        }
        Segment last = lastSegment();
        try (FileChannel file = FileChannel.open(files.sealed(last.number()), StandardOpenOption.WRITE)) {
            long cut = file.size() - last.bytes();
            if (cut > 0) {
                file.truncate(last.bytes());
                LOG.debug("journal segment {} ends at {}", last.number(), last.bytes());
            }
        }
    }
}
