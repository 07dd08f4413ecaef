package io.latchkey.server.lock.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One run of a query, which retains only the newest matches. Used by one thread at a time. */
public final class HoldSearch {
    private final SegmentStore store;
    private final HoldQuery query;
    private final List<byte[]> unwritten;
    private final NavigableMap<HoldQuery.Cursor, Hold> newest = new TreeMap<>();

    /**
     * The result of a query.
     *
     * @param holds highest fencing token first
     * @param next the cursor of the next page, or null if this is the last
     * @param gaps the gaps that overlap the period, oldest first
     */
    public record Page(List<Hold> holds, HoldQuery.@Nullable Cursor next, List<HistoryGap> gaps) {}

    HoldSearch(SegmentStore store, HoldQuery query, List<byte[]> unwritten) {
        this.unwritten = unwritten;
        this.store = store;
        this.query = query;
    }

    void offer(Hold hold) {
        if ((query.path() != null && !query.path().equals(hold.path()))
                || !query.overlaps(hold.fromMs(), hold.endMs())
                || (query.lostOnly() && !hold.mayBeLost())) {
            return;
        }
        HoldQuery.Cursor position = new HoldQuery.Cursor(hold.token(), hold.path());
        if ((query.before() != null && position.compareTo(query.before()) >= 0)
                || (newest.size() > query.limit() && position.compareTo(newest.firstKey()) < 0)
                || !query.visible().test(hold.path())) {
            return;
        }
        newest.merge(position, hold, HoldSearch::better);
        if (newest.size() > query.limit() + 1) {
            newest.pollFirstEntry();
        }
    }

    /** A hold is stored in several tiers, and again if a crash makes the server replay its end. */
    private static Hold better(Hold a, Hold b) {
        if ((a.outcome() == Hold.Outcome.UNKNOWN) != (b.outcome() == Hold.Outcome.UNKNOWN)) {
            return a.outcome() == Hold.Outcome.UNKNOWN ? b : a;
        }
        return b.startMs() > a.startMs() ? b : a;
    }

    /** Reads the segments. Blocks, and must be called only once. */
    public Page run() {
        unwritten.forEach(block -> HistoryFormat.readHolds(block, query.path(), this::offer));
        List<Segment> segments = store.manifest().segments();
        List<Segment> unreadable = new ArrayList<>();
        for (int i = segments.size() - 1; i >= 0; i--) {
            Segment segment = segments.get(i);
            if (query.overlaps(segment.fromMs(), segment.toMs()) && !store.read(segment, query.path(), this::offer)) {
                unreadable.add(segment);
            }
        }
        Manifest after = store.manifest(); // Includes the evictions during the scan.
        for (Segment segment : unreadable) {
            if (after.find(segment) != null) {
                after = after.with(new HistoryGap(segment.fromMs(), segment.toMs(), HistoryGap.Reason.CORRUPT));
            }
        }
        boolean more = newest.size() > query.limit();
        if (more) {
            newest.pollFirstEntry();
        }
        return new Page(
                List.copyOf(newest.descendingMap().values()),
                more ? newest.firstKey() : null,
                after.allGaps(query.lostOnly()).stream()
                        .filter(gap -> query.overlaps(gap.fromMs(), gap.toMs()))
                        .sorted(Comparator.comparingLong(HistoryGap::fromMs))
                        .toList());
    }
}
