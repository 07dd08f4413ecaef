package io.latchkey.bench;

import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.HdrHistogram.Histogram;

/** Drives clients that have a blocking API in a closed loop, each on a dedicated thread. */
final class BlockingLoad {
    /** One operation of one client. */
    interface Operation {
        /** Performs the operation, and returns the part of it that counts as its latency. */
        Interval run() throws Exception;
    }

    /** Two readings of {@link System#nanoTime}. */
    record Interval(long fromNanos, long toNanos) {}

    private final List<Operation> clients;
    private volatile long measuredFrom;
    private volatile boolean over;

    BlockingLoad(List<Operation> clients) {
        this.clients = List.copyOf(clients);
    }

    /** Runs the clients for the given time, after an unmeasured warm-up. */
    Slice run(double warmUpSeconds, double seconds, DoubleSupplier cpu) throws IOException, InterruptedException {
        over = false;
        measuredFrom = Long.MAX_VALUE;
        ExecutorService threads = Executors.newFixedThreadPool(clients.size());
        try {
            List<Future<Histogram>> parts = new ArrayList<>();
            for (Operation client : clients) {
                parts.add(threads.submit(() -> repeat(client)));
            }
            sleep(warmUpSeconds);
            double cpuBefore = cpu.getAsDouble();
            long from = System.nanoTime();
            measuredFrom = from;
            sleep(seconds);
            over = true;
            double elapsed = (System.nanoTime() - from) / 1e9;
            double used = cpu.getAsDouble() - cpuBefore;
            Histogram all = new Histogram(3);
            for (Future<Histogram> part : parts) {
                all.add(part.get());
            }
            return new Slice(all.getTotalCount(), elapsed, all, used);
        } catch (ExecutionException e) {
            throw new IOException("a client failed: " + e.getCause(), e);
        } finally {
            over = true;
            threads.shutdown();
        }
    }

    private Histogram repeat(Operation client) throws Exception {
        Histogram nanos = new Histogram(3);
        while (!over) {
            Interval latency = client.run();
            // Counting by completion keeps the throughput of slow operations, which span the start, unbiased.
            if (latency.toNanos() >= measuredFrom && !over) {
                nanos.recordValue(latency.toNanos() - latency.fromNanos());
            }
        }
        return nanos;
    }

    private static void sleep(double seconds) throws InterruptedException {
        TimeUnit.MICROSECONDS.sleep((long) (seconds * 1e6));
    }
}
