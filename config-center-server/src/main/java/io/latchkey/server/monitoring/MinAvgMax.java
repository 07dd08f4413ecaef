package io.latchkey.server.monitoring;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The minimum, average and maximum of a series, such as latencies in milliseconds.
 *
 * @param min 0 if there are no values
 * @param max 0 if there are no values
 */
public record MinAvgMax(long count, double sum, long min, long max) {
    public static final MinAvgMax NONE = new MinAvgMax(0, 0, 0, 0);

    private static final int DIGITS = 4;

    /** Merges two series. */
    public MinAvgMax merge(MinAvgMax other) {
        if (count == 0 || other.count == 0) {
            return count == 0 ? other : this;
        }
        return new MinAvgMax(count + other.count, sum + other.sum, Math.min(min, other.min), Math.max(max, other.max));
    }

    /** Returns the average, rounded as in ZooKeeper, or 0 if there are no values. */
    public double average() {
        return count == 0
                ? 0
                : BigDecimal.valueOf(sum / count)
                        .setScale(DIGITS, RoundingMode.HALF_UP)
                        .doubleValue();
    }
}
