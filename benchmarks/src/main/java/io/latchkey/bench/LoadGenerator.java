package io.latchkey.bench;

import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.HdrHistogram.Histogram;

/**
 * Drives and measures the clients of one workload against one target, on the calling thread. No request is outstanding
 * between slices.
 */
abstract class LoadGenerator implements AutoCloseable {
    private static final long RESPONSE_TIMEOUT_NANOS = 30_000_000_000L;

    private final String name;
    private Histogram latency = histogram();
    private boolean running;

    /** @param name the workload's name, for messages */
    LoadGenerator(String name) {
        this.name = name;
    }

    /** Lets every ready client send. */
    abstract void sendAll() throws IOException;

    /** Waits up to the given time for input and handles it. */
    abstract void poll(long waitMs) throws IOException;

    /** Returns whether no request is outstanding. */
    abstract boolean isQuiet();

    @Override
    public abstract void close() throws IOException;

    /** Returns whether clients should keep sending. */
    final boolean isRunning() {
        return running;
    }

    /** Runs for the given time, and until at least one operation has completed. The warm-up is not measured. */
    final Slice run(double warmUpSeconds, double seconds, DoubleSupplier cpu) throws IOException {
        running = true;
        sendAll();
        pump(System.nanoTime() + nanos(warmUpSeconds));
        latency = histogram();
        double cpuBefore = cpu.getAsDouble();
        long start = System.nanoTime();
        pump(start + nanos(seconds));
        // On a busy machine, one operation may take longer than a slice.
        pollUntil(() -> latency.getTotalCount() > 0, "the end of one operation");
        Histogram measured = latency;
        double elapsed = (System.nanoTime() - start) / 1e9;
        double cpuUsed = cpu.getAsDouble() - cpuBefore;
        latency = histogram();
        stop();
        return new Slice(measured.getTotalCount(), elapsed, measured, cpuUsed);
    }

    /** Runs until {@code done} is true and no request is outstanding. */
    final void runUntil(BooleanSupplier done) throws IOException {
        running = true;
        sendAll();
        while (!done.getAsBoolean()) {
            poll(100);
        }
        stop();
    }

    private void stop() throws IOException {
        running = false;
        pollUntil(this::isQuiet, "the last replies");
    }

    /** Records an operation that started at the given time and ends now. */
    final void record(long startedNanos) {
        latency.recordValue(Math.min(System.nanoTime() - startedNanos, latency.getHighestTrackableValue()));
    }

    /** @param what the awaited event, for the timeout message */
    final void pollUntil(BooleanSupplier done, String what) throws IOException {
        long deadline = System.nanoTime() + RESPONSE_TIMEOUT_NANOS;
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new IOException(name + ": timed out after 30 s waiting for " + what);
            }
            poll(10);
        }
    }

    private void pump(long untilNanos) throws IOException {
        while (System.nanoTime() < untilNanos) {
            poll(Math.clamp((untilNanos - System.nanoTime()) / 1_000_000, 1, 100));
        }
    }

    private static long nanos(double seconds) {
        return (long) (seconds * 1e9);
    }

    private static Histogram histogram() {
        return new Histogram(1_000, 60_000_000_000L, 3);
    }
}
