package io.latchkey.server.lock;

import java.util.Arrays;
import java.util.List;

/** A histogram of durations. One thread writes; others read a {@link #snapshot}. */
final class DurationHistogram {
    static final List<Double> BOUNDS_SECONDS = List.of(
            0.001,
            0.0025,
            0.005,
            0.01,
            0.025,
            0.05,
            0.1,
            0.25,
            0.5,
            1.0,
            2.5,
            5.0,
            10.0,
            30.0,
            60.0,
            300.0,
            3600.0,
            Double.POSITIVE_INFINITY);

    private final long[] counts = new long[BOUNDS_SECONDS.size()];
    private long sumMs;

    /** The count of each bucket at one moment. */
    public record Snapshot(List<Long> counts, double sumSeconds) {
        public long count() {
            return counts.stream().mapToLong(Long::longValue).sum();
        }
    }

    /** Records a duration. A negative one, caused by a clock adjustment, counts as 0. */
    void record(long ms) {
        long counted = Math.max(0, ms);
        int i = 0;
        while (counted > BOUNDS_SECONDS.get(i) * 1_000) {
            i++;
        }
        counts[i]++;
        sumMs += counted;
    }

    void clear() {
        Arrays.fill(counts, 0);
        sumMs = 0;
    }

    Snapshot snapshot() {
        return new Snapshot(Arrays.stream(counts).boxed().toList(), sumMs / 1_000.0);
    }
}
