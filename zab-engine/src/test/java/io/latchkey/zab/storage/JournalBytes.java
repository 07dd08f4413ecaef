package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory journal at the byte level: segments in the layout of {@link ChronicleJournal}, sectors that a power loss
 * keeps or discards, and recovery like {@link JournalRecovery}, with the same codec and replayer. Not thread-safe.
 */
public final class JournalBytes {
    /** A bug that can be planted in the journal. */
    public enum PlantedBug {
        NONE,
        /** The directory is not fsynced after a segment is created. */
        NAMES_NOT_SYNCED,
        /** A segment is started before the previous one is durable. */
        ROLLS_UNSYNCED,
        /** Recovery does not fsync what it has read. */
        RECOVERED_UNSYNCED,
        /** Recovery continues after a torn record. */
        HOLES_SKIPPED,
        /** Recovery accepts forged records that remain from an older segment in a reused file. */
        MARKS_IGNORED
    }

    /**
     * The effect of a crash on the unsynced records.
     *
     * @param survivors the number of records that recovery will find
     * @param hole whether an intact record follows a torn one
     * @param headless whether a new segment has lost even its header
     */
    public record CrashResult(int survivors, boolean hole, boolean headless) {}

    /** A source of random numbers from 0 to the bound, exclusive. */
    public interface RandomSource {
        int below(int bound);
    }

    /** A record that was written but not fsynced. */
    private record Unsynced(SegmentBytes segment, int start, int end) {}

    private final PlantedBug bug;
    private final int sectorBytes;
    private final int segmentBytes;
    private final List<SegmentBytes> segments = new ArrayList<>();
    private final List<Unsynced> unsynced = new ArrayList<>();
    private final List<SegmentBytes> started = new ArrayList<>(); // since the last fsync
    private @Nullable SegmentBytes spare; // purged, and available for reuse
    private long marked;
    private long last;
    private JournalRecord.Epochs epochs = JournalRecord.Epochs.NONE;

    /**
     * @param sectorBytes the unit that a power loss keeps or discards atomically
     * @param segmentBytes the size of a segment, unless its only record is larger
     */
    public JournalBytes(PlantedBug bug, int sectorBytes, int segmentBytes) {
        this.bug = bug;
        this.sectorBytes = sectorBytes;
        this.segmentBytes = segmentBytes;
    }

    // One run: open, then write and force until a crash.

    /**
     * Reads the journal without modifying it.
     *
     * @param newest the newest format that the server can read
     * @throws CorruptDataException if a durable record is missing
     * @throws IOException for which {@link #isOfLaterVersion} is true, if the server is too old
     */
    public DurableState read(int newest) throws IOException {
        Recovered recovered = recover(newest);
        return recovered.fold.stateWith(recovered.fold.floor());
    }

    public static boolean isOfLaterVersion(IOException e) {
        return e instanceof UnsupportedFormatException;
    }

    /**
     * Recovers and starts the next segment.
     *
     * @param newest the newest format that the server can read
     * @param format the format that the server writes
     * @param snapshot the zxid of the newest snapshot; the journal continues from it if it is ahead
     */
    public void open(int newest, int format, long snapshot) throws IOException {
        Recovered recovered = recover(newest);
        segments.removeIf(segment -> segment.number() > recovered.lastNumber);
        if (!segments.isEmpty()) {
            lastSegment().cut(recovered.lastPosition, recovered.lastRecords);
            if (bug != PlantedBug.RECOVERED_UNSYNCED) {
                lastSegment().force(); // it may be only in the page cache
            }
        }
        last = recovered.fold.last();
        epochs = recovered.fold.epochs();
        unsynced.clear();
        started.clear();
        startSegment(format, recovered.lastRecords);
        if (snapshot > last) {
            write(new JournalRecord.Install(snapshot), format);
            force();
        }
    }

    private void startSegment(int format, int previousRecords) {
        int number =
                segments.isEmpty() ? SegmentFiles.FIRST_NUMBER : lastSegment().number() + 1;
        byte[] remains = spare == null ? new byte[0] : spare.remainsFor(number);
        spare = null;
        SegmentBytes segment = new SegmentBytes(number, last, segmentBytes, ++marked, sectorBytes, remains);
        SegmentHeader header = new SegmentHeader(previousRecords, last, epochs);
        segment.add(JournalFormats.encode(new JournalCodec.Position(number, 0, 0), header, format));
        segment.force();
        segments.add(segment);
    }

    /** Writes a record, which is volatile until {@link #force}. */
    public void write(JournalRecord record, int format) {
        SegmentBytes segment = lastSegment();
        int bytes = JournalCodec.bytes(record);
        if (!segment.hasRoomFor(bytes)) {
            if (bug != PlantedBug.ROLLS_UNSYNCED) {
                segment.seal();
            }
            startSegment(format, segment.records());
            segment = lastSegment();
            started.add(segment);
        }
        int start = segment.written();
        segment.add(JournalFormats.encode(segment.nextPosition(), record, format));
        unsynced.add(new Unsynced(segment, start, segment.written()));
        track(record);
    }

    private void track(JournalRecord record) {
        switch (record) {
            case JournalRecord.Append append -> last = append.proposal().zxid();
            case JournalRecord.Truncate truncate -> last = truncate.keepTo();
            case JournalRecord.Install install -> last = install.zxid();
            case JournalRecord.Epochs stored -> epochs = stored;
        }
    }

    public void force() {
        lastSegment().force();
        unsynced.clear();
        started.clear();
    }

    /** Like {@link Journal#purge}. The active segment's directory entry is durable by then. */
    public void purge(long purgeUpTo) {
        while (segments.size() > 1 && segments.get(1).base() <= purgeUpTo) {
            spare = segments.remove(0);
            started.clear();
        }
    }

    // Power loss and corruption.

    /** Simulates a power loss during or after the unsynced writes. */
    public CrashResult crash(RandomSource random) {
        int written = written(random);
        loseFrom(written, random);
        if (bug == PlantedBug.NAMES_NOT_SYNCED && segments.size() > 1 && random.below(2) == 0) {
            segments.removeLast();
        }
        segments.forEach(segment -> segment.tear(sectorBytes, random));
        int survivors = 0;
        while (survivors < written && survives(unsynced.get(survivors))) {
            survivors++;
        }
        boolean hole = unsynced.subList(survivors, written).stream()
                .anyMatch(record ->
                        segments.contains(record.segment()) && record.segment().isIntactAt(record.start()));
        unsynced.clear();
        started.clear();
        return new CrashResult(
                survivors, hole, !segments.isEmpty() && !lastSegment().hasHeader());
    }

    /** Chooses how many records were written before the crash: usually all, with a bias toward a segment's start. */
    private int written(RandomSource random) {
        int all = unsynced.size();
        if (!started.isEmpty() && random.below(2) == 0) {
            for (int i = 0; i < all; i++) {
                if (unsynced.get(i).segment() == started.get(0)) {
                    return i;
                }
            }
        }
        int sealed = sealed();
        return random.below(3) == 0 ? sealed + random.below(all - sealed + 1) : all;
    }

    /** Returns the number of unsynced records that are durable because their segment has a durable successor. */
    private int sealed() {
        int open = started.isEmpty() ? lastSegment().number() : started.get(0).number() - 1;
        int count = 0;
        while (count < unsynced.size() && unsynced.get(count).segment().number() < open) {
            count++;
        }
        return count;
    }

    private boolean survives(Unsynced record) {
        SegmentBytes segment = record.segment();
        return segments.contains(segment) && record.end() <= segment.intactBytes();
    }

    /** Discards the records that were not written. A segment roll for them may have stopped at any step. */
    private void loseFrom(int written, RandomSource random) {
        if (written == unsynced.size()) {
            return;
        }
        for (int i = unsynced.size() - 1; i >= written; i--) {
            unsynced.get(i).segment().undoLastRecord(unsynced.get(i).start());
        }
        SegmentBytes next = null;
        while (started.contains(lastSegment()) && lastSegment().records() == 1) {
            next = segments.removeLast();
        }
        if (next == null) {
            return;
        }
        if (unsynced.get(written).segment() != next) {
            lastSegment().unseal(); // the roll had not started
            return;
        }
        switch (random.below(4)) {
            case 0 -> lastSegment().unseal();
            case 1 -> {} // the file has no name yet
            case 2 -> {
                next.loseHeader();
                segments.add(next);
            }
            default -> segments.add(next);
        }
    }

    /**
     * Flips a bit in a durable record, but only if that is distinguishable from a torn write: a later record or
     * segment, which no power loss can discard, must prove that the record was durable.
     */
    public boolean damage(long zxid, RandomSource random) {
        for (int i = 0; i < segments.size(); i++) {
            SegmentBytes segment = segments.get(i);
            SegmentBytes next = i + 1 < segments.size() ? segments.get(i + 1) : null;
            boolean corrupted = next != null && started.contains(next)
                    ? segment.corrupt(zxid, segment.beforeSeal(), false, random)
                    : segment.corrupt(zxid, segment.durable(), next != null && next.hasHeader(), random);
            if (corrupted) {
                return true;
            }
        }
        return false;
    }

    public boolean isDamaged() {
        return segments.stream().anyMatch(SegmentBytes::isCorrupt);
    }

    private SegmentBytes lastSegment() {
        return segments.getLast();
    }

    // Recovery.

    /** The state of {@link JournalRecovery} after it has read everything. */
    private static final class Recovered {
        JournalReplayer fold = new JournalReplayer(Zxid.NONE, JournalRecord.Epochs.NONE);
        int lastNumber;
        int lastRecords;
        int lastPosition;
    }

    private Recovered recover(int newestFormat) throws IOException {
        List<SegmentHeader> headers = readHeaders(newestFormat);
        Recovered recovered = new Recovered();
        for (int i = 0; i < headers.size(); i++) {
            SegmentBytes segment = segments.get(i);
            SegmentHeader header = headers.get(i);
            if (i == 0) {
                recovered.fold = new JournalReplayer(header.base(), header.epochs());
            }
            SegmentHeader next = i + 1 < headers.size() ? headers.get(i + 1) : null;
            SegmentBytes.Scan scan = segment.scan(newestFormat, bug);
            int count = next == null ? Integer.MAX_VALUE : next.previousRecords();
            while (scan.records() < count) {
                ByteBuffer record = scan.next();
                if (record == null) {
                    break;
                }
                take(recovered.fold, scan, record);
            }
            if (next == null) {
                scan.checkEnd();
            } else if (scan.records() < count) {
                throw scan.corrupt("the next segment's header counts " + count + " records");
            } else if (recovered.fold.last() != next.base()
                    || !recovered.fold.epochs().equals(next.epochs())) {
                throw scan.corrupt("the next segment starts after " + Zxid.toString(next.base()));
            }
            recovered.lastNumber = segment.number();
            recovered.lastRecords = scan.records();
            recovered.lastPosition = scan.position();
        }
        return recovered;
    }

    /** Returns the headers of all segments, except for one that was only just started. */
    private List<SegmentHeader> readHeaders(int newestFormat) throws IOException {
        List<SegmentHeader> headers = new ArrayList<>();
        for (SegmentBytes segment : segments) {
            SegmentBytes.Scan scan = segment.scan(newestFormat, PlantedBug.NONE);
            ByteBuffer record = scan.next();
            if (record != null && JournalCodec.isSegmentHeader(record)) {
                headers.add(JournalCodec.head(record));
                continue;
            }
            scan.checkEnd();
            if (segment != lastSegment() || (headers.isEmpty() && segment.number() != SegmentFiles.FIRST_NUMBER)) {
                throw scan.corrupt("it is not the last segment, or the only one");
            }
        }
        return headers;
    }

    private static void take(JournalReplayer fold, SegmentBytes.Scan scan, ByteBuffer record) throws IOException {
        if (scan.records() == 1) {
            return;
        }
        JournalRecord step = JournalCodec.decode(record);
        if (step == null) {
            throw scan.corrupt("it says nothing that is known");
        }
        String rejection = fold.rejectionReason(step);
        if (rejection != null) {
            throw scan.corrupt(rejection);
        }
        fold.apply(step);
    }
}
