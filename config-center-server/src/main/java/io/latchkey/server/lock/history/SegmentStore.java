package io.latchkey.server.lock.history;

import io.latchkey.server.common.RateLimitedLogger;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Appends to segments and evicts the oldest ones. An I/O error becomes a gap and never reaches the caller. Confined to
 * the writer thread, unless noted.
 */
final class SegmentStore {
    private static final String CHECKPOINT = "checkpoint";
    /** More than any file that the server writes. */
    private static final int FILE_BYTES_MAX = 4 << 20;
    /** Each start begins new segments. Charging a minimum size bounds their number. */
    private static final int SMALL_SEGMENTS_PER_SHARE = 32;

    private final RateLimitedLogger warnings = new RateLimitedLogger(SegmentStore.class);
    private final HistoryFiles files;
    private final long segmentBytes;
    private final AtomicReference<Manifest> manifest = new AtomicReference<>(Manifest.EMPTY);
    private final Map<Tier, Segment> active = new EnumMap<>(Tier.class);
    private long lastNumber;
    /** The start of the current series of failed appends, which is reported as one gap. */
    private long failingSinceMs = Long.MAX_VALUE;

    SegmentStore(HistoryFiles files, long segmentBytes) {
        this.files = files;
        this.segmentBytes = segmentBytes;
    }

    /** Loads the files of earlier runs, and returns the point from which recording resumes. */
    Checkpoint recover() {
        Map<String, Long> sizes;
        try {
            sizes = files.list();
        } catch (IOException e) {
            warnings.warn("list", "cannot list the lock history, so it starts empty: " + e);
            return Checkpoint.INITIAL;
        }
        HistoryFormat.Saved saved =
                sizes.containsKey(CHECKPOINT) ? HistoryFormat.decodeCheckpoint(readOrEmpty(CHECKPOINT)) : null;
        if (saved != null) {
            manifest.set(saved.manifest());
        } else if (sizes.containsKey(CHECKPOINT)) {
            warnings.warn(
                    "checkpoint", "the checkpoint of the lock history is corrupt; rebuilding it from the segments");
        }
        sizes.forEach(this::recoverSegment);
        lastNumber =
                manifest().segments().stream().mapToLong(Segment::number).max().orElse(0);
        try {
            for (Tier tier : Tier.values()) {
                evict(tier, 0); // Repeats the evictions since the checkpoint.
            }
        } catch (IOException e) {
            warnings.warn("evict", "cannot delete old lock history: " + e);
        }
        return saved == null ? Checkpoint.INITIAL : saved.checkpoint();
    }

    /** Adds what was appended after the checkpoint. A torn tail is not a gap, because those transactions are replayed. */
    private void recoverSegment(String name, long size) {
        Segment named = Segment.parse(name);
        if (named == null) {
            return;
        }
        Segment known = Objects.requireNonNullElse(manifest().find(named), named);
        if (size > known.bytes() || known.bytes() == 0) {
            LongSummaryStatistics times = new LongSummaryStatistics();
            int intact = HistoryFormat.readHolds(readOrEmpty(name), null, hold -> {
                times.accept(hold.fromMs());
                times.accept(hold.endMs());
            });
            Segment found = known.plus(Math.max(0, intact - known.bytes()), times.getMin(), times.getMax());
            manifest.updateAndGet(old -> old.with(found));
        }
    }

    private byte[] readOrEmpty(String name) {
        try {
            return files.read(name, FILE_BYTES_MAX);
        } catch (IOException e) {
            warnings.warn("read", "cannot read the lock history file " + name + ": " + e);
            return new byte[0];
        }
    }

    /** Thread-safe. */
    Manifest manifest() {
        return Objects.requireNonNull(manifest.get());
    }

    /** Thread-safe. */
    void addGap(HistoryGap gap) {
        manifest.updateAndGet(old -> old.with(gap));
    }

    /** Appends a block whose holds are within the given period. */
    void append(Tier tier, byte[] block, long fromMs, long toMs) {
        Segment current = active.remove(tier); // After a failure, the file may end with a partial block.
        boolean fresh = current == null || current.bytes() + block.length > segmentBytes;
        Segment grown = (current == null || fresh ? Segment.empty(tier, lastNumber + 1) : current)
                .plus(block.length, fromMs, toMs);
        try {
            if (fresh) {
                evict(tier, segmentBytes);
                files.delete(grown.fileName()); // A failed attempt may have left it.
            }
            files.append(grown.fileName(), block);
            lastNumber = Math.max(lastNumber, grown.number());
            active.put(tier, grown);
            manifest.updateAndGet(old -> old.with(grown));
            failingSinceMs = Long.MAX_VALUE;
        } catch (IOException e) {
            failingSinceMs = Math.min(failingSinceMs, fromMs);
            addGap(new HistoryGap(failingSinceMs, toMs, HistoryGap.Reason.WRITE_FAILED));
            warnWriteFailed(e);
        }
    }

    private void evict(Tier tier, long neededBytes) throws IOException {
        List<Segment> segments = manifest().segments().stream()
                .filter(each -> each.tier() == tier)
                .toList();
        long excess = segments.stream().mapToLong(this::charge).sum() + neededBytes - tier.shares * segmentBytes;
        for (int i = 0; excess > 0; i++) {
            Segment oldest = segments.get(i);
            files.delete(oldest.fileName());
            manifest.updateAndGet(old -> old.evict(oldest));
            excess -= charge(oldest);
        }
    }

    private long charge(Segment segment) {
        return Math.max(segment.bytes(), segmentBytes / SMALL_SEGMENTS_PER_SHARE);
    }

    void save(Checkpoint checkpoint) {
        try {
            files.replace(CHECKPOINT, HistoryFormat.encodeCheckpoint(manifest(), checkpoint));
        } catch (IOException e) {
            warnWriteFailed(e);
        }
    }

    private void warnWriteFailed(IOException e) {
        warnings.warn("write", "cannot write the lock history; locks are not affected: " + e);
    }

    /** Reads the holds of one lock, or of all, and returns false if some are unreadable. Thread-safe. */
    boolean read(Segment segment, @Nullable String path, Consumer<Hold> sink) {
        try {
            return HistoryFormat.readHolds(files.read(segment.fileName(), segment.bytes()), path, sink)
                    == segment.bytes();
        } catch (IOException e) {
            return false;
        }
    }
}
