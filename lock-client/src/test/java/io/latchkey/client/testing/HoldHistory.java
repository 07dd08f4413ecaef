package io.latchkey.client.testing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Checks mutual exclusion and fencing token order from the intervals in which clients held a resource. The resource has
 * a fixed number of units: an exclusive holder takes all of them, a reader takes one, and a semaphore holder takes its
 * permits. All times come from one monotonic clock. Thread-safe.
 */
public final class HoldHistory {
    /** The token of a holder that is not exclusive or has no fencing token. */
    public static final long NO_TOKEN = 0;

    /** An interval during which a client certainly held the units. */
    public record Hold(long from, long to, int units, long token) {}

    private record Step(long at, int units, Hold hold) {}

    private final ConcurrentLinkedQueue<Hold> all = new ConcurrentLinkedQueue<>();
    private final int max;

    public HoldHistory(int max) {
        this.max = max;
    }

    public int max() {
        return max;
    }

    /**
     * Records a hold.
     *
     * @param from a time after the grant
     * @param to a time at which the units were known to be still held
     * @param token the fencing token of an exclusive holder, or {@link #NO_TOKEN}
     */
    public void add(long from, long to, int units, long token) {
        all.add(new Hold(from, to, units, token));
    }

    public int count() {
        return all.size();
    }

    /** Returns the holds that started while too few units were free. */
    public List<Hold> overlapping() {
        List<Step> steps = new ArrayList<>();
        for (Hold hold : all) {
            steps.add(new Step(hold.from, hold.units, hold));
            steps.add(new Step(hold.to, -hold.units, hold));
        }
        steps.sort(Comparator.comparingLong(Step::at).thenComparing(Step::units)); // Releases come first in a tie.
        List<Hold> overlapping = new ArrayList<>();
        int held = 0;
        for (Step step : steps) {
            held += step.units;
            if (step.units > 0 && held > max) {
                overlapping.add(step.hold);
            }
        }
        return overlapping;
    }

    /** Returns the holds whose fencing token does not exceed those of all earlier holds. */
    public List<Hold> withStaleToken() {
        List<Hold> stale = new ArrayList<>();
        long highest = NO_TOKEN;
        for (Hold hold :
                all.stream().sorted(Comparator.comparingLong(Hold::from)).toList()) {
            if (hold.token != NO_TOKEN && hold.token <= highest) {
                stale.add(hold);
            }
            highest = Math.max(highest, hold.token);
        }
        return stale;
    }
}
