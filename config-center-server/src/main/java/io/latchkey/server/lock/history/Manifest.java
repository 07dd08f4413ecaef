package io.latchkey.server.lock.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the history contains and lacks.
 *
 * @param segments oldest first
 * @param evictedMs for each tier that has evicted holds, the latest end among them
 */
record Manifest(List<Segment> segments, Map<Tier, Long> evictedMs, List<HistoryGap> gaps) {
    static final Manifest EMPTY = new Manifest(List.of(), Map.of(), List.of());

    Manifest with(HistoryGap gap) {
        return new Manifest(segments, evictedMs, gap.addTo(gaps));
    }

    /** Adds the segment, or replaces an earlier state of it. */
    Manifest with(Segment segment) {
        List<Segment> all = except(segment);
        all.add(segment);
        all.sort(Comparator.comparingLong(Segment::number));
        return new Manifest(List.copyOf(all), evictedMs, gaps);
    }

    Manifest evict(Segment segment) {
        Map<Tier, Long> evicted = new HashMap<>(evictedMs);
        evicted.merge(segment.tier(), segment.toMs(), Math::max);
        return new Manifest(List.copyOf(except(segment)), Map.copyOf(evicted), gaps);
    }

    /** Returns the latest state of the segment, or null if it is not listed. */
    @Nullable
    Segment find(Segment segment) {
        return segments.stream().filter(segment::isSameFile).findAny().orElse(null);
    }

    private List<Segment> except(Segment segment) {
        List<Segment> others = new ArrayList<>(segments);
        others.removeIf(segment::isSameFile);
        return others;
    }

    /** Returns the gaps, including those from eviction. */
    List<HistoryGap> allGaps(boolean lostOnly) {
        List<HistoryGap> all = new ArrayList<>(gaps);
        long recentMs = evictedMs.getOrDefault(Tier.RECENT, 0L);
        long lostMs = evictedMs.getOrDefault(Tier.LOST, 0L);
        long goneMs =
                Math.min(recentMs, lostOnly ? lostMs : Math.max(lostMs, evictedMs.getOrDefault(Tier.SAMPLED, 0L)));
        if (goneMs > 0) {
            all.add(new HistoryGap(0, goneMs, HistoryGap.Reason.EVICTED));
        }
        if (!lostOnly && recentMs > goneMs) {
            all.add(new HistoryGap(goneMs, recentMs, HistoryGap.Reason.THINNED));
        }
        return all;
    }
}
