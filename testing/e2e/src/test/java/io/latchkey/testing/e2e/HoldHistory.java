package io.latchkey.testing.e2e;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * What was held for sure, of something of which there are so many units: all for a writer, one for a reader, and
 * permits as they are. Times are of {@link System#nanoTime}. For any thread.
 */
final class HoldHistory {
    /** Of a holder that has none or does not know it. */
    static final long NO_TOKEN = 0;

    private record Hold(long from, long to, int units, long token) {}

    private record Step(long at, int units) {}

    private final ConcurrentLinkedQueue<Hold> all = new ConcurrentLinkedQueue<>();
    private final int max;

    HoldHistory(int max) {
        this.max = max;
    }

    int max() {
        return max;
    }

    /**
     * Somebody held some.
     *
     * @param from  a moment after the grant
     * @param to    a moment before it was given back, or was known to be still held
     * @param token of a holder beside whom there is no other; or {@link #NO_TOKEN}
     */
    void add(long from, long to, int units, long token) {
        all.add(new Hold(from, to, units, token));
    }

    int count() {
        return all.size();
    }

    /** How many units were held at the moment when most were. */
    int most() {
        List<Step> steps = new ArrayList<>();
        for (Hold hold : all) {
            steps.add(new Step(hold.from, hold.units));
            steps.add(new Step(hold.to, -hold.units));
        }
        steps.sort(Comparator.comparingLong(Step::at).thenComparing(Step::units)); // first what ends at that moment
        int held = 0;
        int most = 0;
        for (Step step : steps) {
            held += step.units;
            most = Math.max(most, held);
        }
        return most;
    }

    /** Tokens that are not above that of the holder before. */
    List<Long> tokensBack() {
        List<Long> back = new ArrayList<>();
        long last = NO_TOKEN;
        for (Hold hold :
                all.stream().sorted(Comparator.comparingLong(Hold::from)).toList()) {
            if (hold.token != NO_TOKEN && hold.token <= last) {
                back.add(hold.token);
            }
            last = Math.max(last, hold.token);
        }
        return back;
    }
}
