package io.latchkey.server.zk;

import io.latchkey.server.monitoring.MinAvgMax;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Accumulates statistics for one kind of value. One event loop writes; any thread may read, possibly slightly stale.
 */
final class MinAvgMaxRecorder {
    private static final int COUNT = 0;
    private static final int SUM = 1;
    private static final int MIN = 2;
    private static final int MAX = 3;

    /** The number of array slots used. */
    static final int SIZE = MAX + 1;

    private final AtomicLongArray figures;

    MinAvgMaxRecorder() {
        this(new AtomicLongArray(SIZE));
    }

    /** @param figures the backing array, of which only the first slots are used */
    MinAvgMaxRecorder(AtomicLongArray figures) {
        this.figures = figures;
        reset();
    }

    /** @param value must not be negative */
    void add(long value) {
        if (value != 0) {
            figures.lazySet(SUM, figures.getPlain(SUM) + value);
        }
        if (value < figures.getPlain(MIN)) {
            figures.lazySet(MIN, value);
        }
        if (value > figures.getPlain(MAX)) {
            figures.lazySet(MAX, value);
        }
        figures.lazySet(COUNT, figures.getPlain(COUNT) + 1);
    }

    void reset() {
        figures.lazySet(COUNT, 0);
        figures.lazySet(SUM, 0);
        figures.lazySet(MIN, Long.MAX_VALUE);
        figures.lazySet(MAX, 0);
    }

    long sum() {
        return figures.get(SUM);
    }

    MinAvgMax spread() {
        return spread(1);
    }

    /** @param unit the divisor applied to the result */
    MinAvgMax spread(long unit) {
        long values = figures.get(COUNT);
        long least = figures.get(MIN);
        return values == 0 || least == Long.MAX_VALUE // The counter has just been reset.
                ? MinAvgMax.NONE
                : new MinAvgMax(values, (double) figures.get(SUM) / unit, least / unit, figures.get(MAX) / unit);
    }
}
