package io.latchkey.server.lock.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A period in which holds may be missing from this server's history. The bounds are inclusive epoch milliseconds. */
public record HistoryGap(long fromMs, long toMs, Reason reason) {
    private static final int PER_REASON_MAX = 32;

    /** Why holds may be missing. */
    public enum Reason {
        NOT_OBSERVED("the server was not recording, and resumed from a snapshot"),
        RESTORED("the cluster was restored from a backup"),
        OVERLOADED("holds ended faster than the server could record them"),
        WRITE_FAILED("the server's disk was full or failed"),
        CORRUPT("a history file is corrupt or missing"),
        THINNED("only lost locks and a sample that favors infrequently used locks are retained"),
        EVICTED("the holds were evicted at the size limit"),
        UNSUPPORTED_RECIPE("Curator latches, other recipes and paths over 1000 characters are not recorded");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** Returns a new list that also covers this gap. At the limit, the two closest gaps of its reason are joined. */
    List<HistoryGap> addTo(List<HistoryGap> gaps) {
        List<HistoryGap> result = new ArrayList<>();
        List<HistoryGap> same = new ArrayList<>();
        HistoryGap added = this;
        for (HistoryGap gap : gaps) {
            if (gap.reason != reason) {
                result.add(gap);
            } else if (gap.fromMs <= toMs && fromMs <= gap.toMs) {
                added = added.join(gap);
            } else {
                same.add(gap);
            }
        }
        same.add(added);
        same.sort(Comparator.comparingLong(HistoryGap::fromMs));
        if (same.size() > PER_REASON_MAX) {
            int closest = IntStream.range(1, same.size())
                    .boxed()
                    .min(Comparator.comparingLong(i -> same.get(i).fromMs - same.get(i - 1).toMs))
                    .orElseThrow();
            same.set(closest - 1, same.get(closest - 1).join(same.remove(closest)));
        }
        result.addAll(same);
        return List.copyOf(result);
    }

    private HistoryGap join(HistoryGap other) {
        return new HistoryGap(Math.min(fromMs, other.fromMs), Math.max(toMs, other.toMs), reason);
    }
}
