package io.latchkey.bench;

import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The slices of one workload on one target, in round order. */
record MeasurementSeries(List<Slice> slices) {
    /** Returns the median throughput of the slices. */
    double perSecond() {
        return quantile(sorted(slices.stream().mapToDouble(Slice::perSecond).toArray()), 0.5);
    }

    /** Returns a latency percentile over all slices, in microseconds. */
    double micros(double percentile) {
        Histogram all = new Histogram(slices.get(0).latencyNanos());
        slices.forEach(s -> all.add(s.latencyNanos()));
        return all.getValueAtPercentile(percentile) / 1e3;
    }

    /** Returns the servers' CPU seconds per 1,000 operations over all slices, or NaN if unknown. */
    double cpuPerThousand() {
        double seconds = slices.stream().mapToDouble(Slice::serverCpuSeconds).sum();
        long operations = slices.stream().mapToLong(Slice::operations).sum();
        return seconds / operations * 1e3;
    }

    /**
     * Formats the throughput relative to the other series: the median of the per-round ratios, with quartiles in
     * parentheses.
     */
    String speedRatio(MeasurementSeries other) {
        return "**%.2f** (%.2f, %.2f)"
                .formatted(speedRatio(other, 0.5), speedRatio(other, 0.25), speedRatio(other, 0.75));
    }

    /** Returns a quantile, from 0 to 1, of the per-round throughput ratios. */
    double speedRatio(MeasurementSeries other, double quantile) {
        double[] ratios = new double[slices.size()];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = slices.get(i).perSecond() / other.slices.get(i).perSecond();
        }
        return quantile(sorted(ratios), quantile);
    }

    private static double[] sorted(double[] values) {
        Arrays.sort(values);
        return values;
    }

    /** Interpolates between the two nearest values. */
    private static double quantile(double[] sorted, double part) {
        double at = part * (sorted.length - 1);
        int below = (int) at;
        int above = Math.min(below + 1, sorted.length - 1);
        return sorted[below] + (sorted[above] - sorted[below]) * (at - below);
    }

    /**
     * The result of one run of a workload against one target.
     *
     * @param latencyNanos the latency of each operation
     * @param serverCpuSeconds the user and system time of all server processes during the run, or NaN if this tool did
     *     not start them
     */
    record Slice(long operations, double seconds, Histogram latencyNanos, double serverCpuSeconds) {
        /** Returns the slice of a single operation. */
        static Slice ofOne(long nanos, double serverCpuSeconds) {
            Histogram latency = new Histogram(3);
            latency.recordValue(nanos);
            return new Slice(1, nanos / 1e9, latency, serverCpuSeconds);
        }

        double perSecond() {
            return operations / seconds;
        }
    }
}
