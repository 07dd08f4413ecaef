package io.latchkey.server.zk;

import io.latchkey.server.monitoring.MinAvgMax;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts values of one kind. One loop writes, any thread may read, perhaps a moment late. */
final class MinAvgMaxRecorder {
    private static final int COUNT = 0;
    private static final int SUM = 1;
    private static final int MIN = 2;
    private static final int MAX = 3;

    /** How many figures it needs. */
    static final int SIZE = MAX + 1;

    private final AtomicLongArray figures;

    MinAvgMaxRecorder() {
        this(new AtomicLongArray(SIZE));
    }

    /** @param figures of which it uses the first ones; what is behind them is not its own */
    MinAvgMaxRecorder(AtomicLongArray figures) {
        this.figures = figures;
        reset();
    }

    /** @param value at least 0 */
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

    /** @param unit by how much values are divided for the result */
    MinAvgMax spread(long unit) {
        long values = figures.get(COUNT);
        long least = figures.get(MIN);
        return values == 0 || least == Long.MAX_VALUE // counted anew just now
                ? MinAvgMax.NONE
                : new MinAvgMax(values, (double) figures.get(SUM) / unit, least / unit, figures.get(MAX) / unit);
    }
}
