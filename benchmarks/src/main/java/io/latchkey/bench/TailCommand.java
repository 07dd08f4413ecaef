package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Correlates the slowest writes with server pauses and CPU starvation. */
@Command(
        name = "tail",
        description =
                "Attributes the slowest 1%% of writes from 16 synchronous clients to JVM pauses or CPU contention.")
final class TailCommand extends ServersCommand {
    private static final int CLIENTS = 16;
    private static final int BYTES = 100;
    private static final int SLOW_PERCENT = 1;

    private static final Pattern PAUSE = Pattern.compile("\\[(\\d+)ns].*Total: (\\d+) ns");

    @Option(
            names = "--nodes",
            defaultValue = "3",
            paramLabel = "N",
            description = "Servers of each kind. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            paramLabel = "S",
            description = "Measured seconds, after a warm-up of six times as long. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    /** An interval on the system-wide monotonic clock. */
    private record Span(long begin, long end) {
        boolean overlaps(Span other) {
            return begin < other.end && end > other.begin;
        }

        boolean overlapsAny(List<Span> others) {
            return others.stream().anyMatch(this::overlaps);
        }

        long micros() {
            return (end - begin) / 1_000;
        }
    }

    /** Records the start and end of each write. */
    private static final class RecordingWorkload extends DataWorkload {
        private final List<Span> spans = new ArrayList<>();

        RecordingWorkload() {
            super("writes", CLIENTS, 1, BYTES, 0);
        }

        @Override
        public void onReply(
                ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body)
                throws IOException {
            spans.add(new Span(request.sentNanos(), System.nanoTime()));
            super.onReply(loop, client, request, body);
        }
    }

    /**
     * Detects CPU starvation with a thread that wakes every half millisecond and records delays of two milliseconds.
     */
    private static final class StarvationMonitor implements AutoCloseable {
        private static final long EVERY_NANOS = 500_000;
        private static final long LATE_NANOS = 2_000_000;

        private final List<Span> spans = new CopyOnWriteArrayList<>();
        private final Thread thread = new Thread(this::watch, "lateness");
        private volatile boolean closed;

        StarvationMonitor() {
            thread.setDaemon(true);
            thread.start();
        }

        private void watch() {
            while (!closed) {
                long due = System.nanoTime() + EVERY_NANOS;
                LockSupport.parkNanos(EVERY_NANOS);
                long now = System.nanoTime();
                if (now - due > LATE_NANOS) {
                    spans.add(new Span(due, now));
                }
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    @Override
    void checkOptions() {
        super.checkOptions();
        check(nodes == 1 || nodes == 3, "--nodes must be 1 or 3, but is " + nodes);
        check(seconds > 0, "--seconds must be positive, but is " + seconds);
    }

    @Override
    String tableHeader() {
        return "| servers | p50 us | p99 us | p99.9 us | slowest: in a pause | no idle CPU | both | neither |\n"
                + "| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |";
    }

    @Override
    int nodes() {
        return nodes;
    }

    /** Enables pause logging on the servers. */
    @Override
    ServerProcessLauncher configureLauncher(ServerProcessLauncher usual) {
        return usual.withJavaOptions(List.of("-Xlog:safepoint:file=" + usual.dir() + "/%p.pauses:timenanos"));
    }

    @Override
    void measure(String kind, BenchEnsemble servers, ServerProcessLauncher launcher) throws IOException {
        RecordingWorkload writes = new RecordingWorkload();
        try (StarvationMonitor lateness = new StarvationMonitor();
                LoadGenerator load = servers.open(writes)) {
            load.run(0, 6 * seconds, servers::cpuSeconds);
            writes.spans.clear();
            load.run(0, seconds, servers::cpuSeconds);
            print(kind, writes.spans, pauses(launcher.dir()), lateness.spans);
        }
    }

    private static List<Span> pauses(Path dir) throws IOException {
        List<Span> pauses = new ArrayList<>();
        try (Stream<Path> files = Files.list(dir)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".pauses")).toList()) {
                Matcher pause = PAUSE.matcher(Files.readString(file));
                while (pause.find()) {
                    long end = Long.parseLong(pause.group(1));
                    pauses.add(new Span(end - Long.parseLong(pause.group(2)), end));
                }
            }
        }
        return pauses;
    }

    private void print(String kind, List<Span> writes, List<Span> pauses, List<Span> late) {
        writes.sort(Comparator.comparingLong(Span::micros));
        int count = writes.size();
        long median = writes.get(count / 2).micros();
        List<Span> lasting =
                pauses.stream().filter(pause -> pause.micros() > median).toList();
        List<Span> slow = writes.subList(count - Math.max(1, count * SLOW_PERCENT / 100), count);
        int[] causes = new int[4];
        for (Span write : slow) {
            causes[(write.overlapsAny(lasting) ? 1 : 0) + (write.overlapsAny(late) ? 2 : 0)]++;
        }
        System.out.printf(
                Locale.ROOT,
                "| %d x %s | %,d | %,d | %,d | %d %% | %d %% | %d %% | %d %% |%n",
                nodes,
                kind,
                median,
                slow.get(0).micros(),
                writes.get((int) (count * 0.999)).micros(),
                100 * causes[1] / slow.size(),
                100 * causes[2] / slow.size(),
                100 * causes[3] / slow.size(),
                100 * causes[0] / slow.size());
    }
}
