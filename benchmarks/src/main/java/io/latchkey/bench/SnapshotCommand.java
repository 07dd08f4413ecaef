package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the write slowdown while a server writes a large snapshot. */
@Command(name = "snapshot", description = "Compares write latency during snapshots with write latency between them.")
final class SnapshotCommand extends ManagedClusterCommand {
    private static final long POLL_INTERVAL_NANOS = 5_000_000;
    private static final double SLICE_SECONDS = 1;

    @Option(
            names = "--seconds",
            defaultValue = "60",
            paramLabel = "S",
            description = "Measured seconds. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--clients",
            defaultValue = "4",
            paramLabel = "N",
            description = "Number of clients, each with one write in flight. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--snapshot-txns",
            defaultValue = "100000",
            paramLabel = "N",
            description = "Transactions between two snapshots of a server. Default: ${DEFAULT-VALUE}.")
    private int snapshotTxns;

    @Override
    List<String> flags() {
        return List.of("--engine-snapshot-txns", Integer.toString(snapshotTxns));
    }

    @Override
    void measure(BenchEnsemble ensemble) throws IOException {
        SnapshotAwareWorkload writes = new SnapshotAwareWorkload(ensemble);
        try (ZkLoadGenerator loop = ZkLoadGenerator.open(ensemble.servers(), writes)) {
            loop.run(10, SLICE_SECONDS, ensemble::cpuSeconds);
            writes.reset();
            for (int i = 0; i < seconds; i++) {
                loop.run(0, SLICE_SECONDS, ensemble::cpuSeconds);
            }
        }
        System.out.printf("%s; %s for %d s%n%n", described(), writes.name(), seconds);
        System.out.println("| period | writes | p50 us | p99 us | p99.9 us |");
        System.out.println("| --- | ---: | ---: | ---: | ---: |");
        print("between snapshots", writes.without);
        print("during a snapshot", writes.with);
        System.out.printf(
                Locale.ROOT,
                "%n%d snapshots; write p99 with a snapshot is %.2f times that without%n",
                writes.snapshots,
                (double) writes.with.getValueAtPercentile(99) / writes.without.getValueAtPercentile(99));
    }

    private static void print(String what, Histogram histogram) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %,.0f | %,.0f | %,.0f |%n",
                what,
                histogram.getTotalCount(),
                histogram.getValueAtPercentile(50) / 1e3,
                histogram.getValueAtPercentile(99) / 1e3,
                histogram.getValueAtPercentile(99.9) / 1e3);
    }

    /** Records write latencies separately for periods with and without a snapshot in progress. */
    private final class SnapshotAwareWorkload extends DataWorkload {
        private final BenchEnsemble ensemble;
        private final Histogram with = new Histogram(1_000, 60_000_000_000L, 3);
        private final Histogram without = new Histogram(1_000, 60_000_000_000L, 3);
        private int snapshots;
        private boolean writing;
        private long polledAt;

        SnapshotAwareWorkload(BenchEnsemble ensemble) {
            super("writes", clients, 1, 100, 0);
            this.ensemble = ensemble;
        }

        void reset() {
            with.reset();
            without.reset();
            snapshots = 0;
        }

        private void pollSnapshotState() throws IOException {
            boolean found = isWritingSnapshot(ensemble);
            if (found && !writing) {
                snapshots++;
            }
            writing = found;
        }

        @Override
        public void onReply(ZkLoadGenerator loop, BenchConnection c, BenchConnection.Request request, ByteBuffer body)
                throws IOException {
            long now = System.nanoTime();
            if (now - polledAt > POLL_INTERVAL_NANOS) {
                polledAt = now;
                pollSnapshotState();
            }
            (writing ? with : without).recordValue(now - request.sentNanos());
            loop.record(request.sentNanos());
        }
    }
}
