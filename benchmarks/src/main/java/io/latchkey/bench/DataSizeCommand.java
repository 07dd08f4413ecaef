package io.latchkey.bench;

import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures write cost and memory usage as one dimension of the data grows tenfold. */
@Command(
        name = "data-size",
        description = "Measures one server's CPU time per write and its memory, while the number of znodes, children,"
                + " watches, keys or waiters grows in steps of a factor of ten.")
final class DataSizeCommand extends MeasuringCommand {
    private static final double MICROS = 1e6;
    private static final double MIB = 1 << 20;

    @Parameters(
            arity = "0..*",
            paramLabel = "WHAT",
            converter = DimensionConverter.class,
            description = "znodes, children, watches, keys or waiters. Default: all.")
    private List<GrowthDimension> which = List.of(GrowthDimension.values());

    @Option(
            names = "--most",
            defaultValue = "10000000",
            paramLabel = "N",
            description = "The largest size to measure. Default: ${DEFAULT-VALUE}, which takes several minutes.")
    private int most;

    @Option(
            names = "--seconds",
            defaultValue = "3",
            paramLabel = "S",
            description = "Measured seconds per size. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--heap",
            defaultValue = "10g",
            paramLabel = "SIZE",
            description = "The server's -Xmx. The data must fit in about half of it. Default: ${DEFAULT-VALUE}.")
    private String heap = "";

    /** Converts a name, ignoring case. */
    static final class DimensionConverter implements ITypeConverter<GrowthDimension> {
        @Override
        public GrowthDimension convert(String name) {
            return GrowthDimension.valueOf(name.toUpperCase(Locale.ROOT));
        }
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        System.out.println("\n| dimension | count | writes/s | server CPU us/write | live heap MB |");
        System.out.println("| --- | ---: | ---: | ---: | ---: |");
        for (GrowthDimension growing : which) {
            for (int size : growing.sizes()) {
                if (size <= most) {
                    measure(launcher, growing, size);
                    BenchMain.deleteAll(launcher.dir().resolve("ready"));
                }
            }
        }
    }

    private void measure(ServerProcessLauncher launcher, GrowthDimension growing, int size)
            throws IOException, InterruptedException {
        GrowthWorkload workload = new GrowthWorkload(growing, size);
        System.err.println(workload.name() + " ...");
        try (BenchEnsemble server =
                        launcher.withJavaOptions(List.of("-Xmx" + heap)).startLatchkey("A", 1, List.of());
                ZkLoadGenerator loop = ZkLoadGenerator.open(server.servers(), workload)) {
            loop.runUntil(workload::isGrown);
            Slice slice = loop.run(seconds, seconds, server::cpuSeconds);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d | %,.0f | %.1f | %,.0f |%n",
                    growing.title,
                    size,
                    slice.perSecond(),
                    slice.serverCpuSeconds() * MICROS / slice.operations(),
                    server.processes().get(0).liveHeapBytes(launcher.javaHome()) / MIB);
        }
    }

    /** Grows the data on a server, then writes from a single client, since the writes must be ordered. */
    static final class GrowthWorkload implements Workload {
        private static final int ADD = 0;
        private static final int WRITE = 1;

        private final GrowthDimension growing;
        private final int size;
        /** The next item of each client. Equal shares keep every client within the limits of one connection. */
        private final int[] next;

        private int answered;
        private long written;

        GrowthWorkload(GrowthDimension growing, int size) {
            this.growing = growing;
            this.size = size;
            this.next = IntStream.range(0, growing.clients(size)).toArray();
        }

        boolean isGrown() {
            return answered == size;
        }

        @Override
        public String name() {
            return "%,d %s".formatted(size, growing.title);
        }

        @Override
        public int clients() {
            return next.length;
        }

        @Override
        public int depth() {
            return 64;
        }

        @Override
        public void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {
            growing.prepare(loop, clients.get(0), size);
        }

        @Override
        public void issue(ZkLoadGenerator loop, BenchConnection client) {
            if (next[client.id] < size) {
                client.send(ADD, growing.add(next[client.id]));
                next[client.id] += next.length;
            } else if (isGrown() && client.id == 0) {
                client.send(WRITE, growing.write(size, written++));
            }
        }

        @Override
        public void onReply(
                ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body) {
            if (request.tag() == ADD) {
                answered++;
            } else {
                loop.record(request.sentNanos());
            }
        }
    }

    /** A dimension that can grow, and a write whose cost should not grow with it. */
    enum GrowthDimension {
        ZNODES("znodes", 10_000, 10_000_000) {
            @Override
            void prepare(ZkLoadGenerator loop, BenchConnection client, int size) throws IOException {
                super.prepare(loop, client, size);
                for (int folder = 0; folder * FOLDER < size; folder++) {
                    loop.call(client, ZkRequestFrames.create(BASE + "/" + folder, DATA));
                }
            }

            private String path(long i) {
                return BASE + "/" + i / FOLDER + "/" + i % FOLDER;
            }

            @Override
            byte[] add(int i) {
                return ZkRequestFrames.create(path(i), DATA);
            }

            @Override
            byte[] write(int size, long number) {
                return ZkRequestFrames.setData(path(number * STRIDE % size), DATA);
            }
        },

        CHILDREN("children of one znode", 1_000, 1_000_000) {
            @Override
            byte[] add(int i) {
                return ZkRequestFrames.create(BASE + "/" + i, DATA);
            }

            @Override
            byte[] write(int size, long number) {
                String path = BASE + "/" + (size + number / 2);
                return number % 2 == 0 ? ZkRequestFrames.create(path, DATA) : ZkRequestFrames.delete(path);
            }
        },

        WATCHES("watches", 1_000, 1_000_000) {
            /** One connection may have 200,000 watches, and a persistent watch counts as two. */
            @Override
            int clients(int size) {
                return 1 + size / 100_000;
            }

            @Override
            byte[] add(int i) {
                return ZkRequestFrames.addPersistentWatch(BASE + "/" + i);
            }

            /** Each write triggers one event. */
            @Override
            byte[] write(int size, long number) {
                String path = BASE + "/" + number / 2 * STRIDE % size;
                return number % 2 == 0 ? ZkRequestFrames.create(path, DATA) : ZkRequestFrames.delete(path);
            }
        },

        KEYS("keys of a namespace", 100, 100_000) {
            @Override
            void prepare(ZkLoadGenerator loop, BenchConnection client, int size) throws IOException {
                loop.callIgnoringErrors(client, ZkRequestFrames.create("/config", null));
                loop.call(client, ZkRequestFrames.create(NAMESPACE, null));
            }

            @Override
            byte[] add(int i) {
                return ZkRequestFrames.create(NAMESPACE + "/" + i, DATA);
            }

            /** Uses a new value each time, since an unchanged value creates no version. */
            @Override
            byte[] write(int size, long number) {
                byte[] value = Long.toString(number).getBytes(StandardCharsets.US_ASCII);
                return ZkRequestFrames.setData(NAMESPACE + "/" + number * STRIDE % size, value);
            }
        },

        WAITERS("waiters of a lock", 10, 100_000) {
            private String entry(long number) {
                return BASE + "/lock-%010d".formatted(number);
            }

            @Override
            byte[] add(int i) {
                return ZkRequestFrames.create(entry(i), DATA, CreateMode.EPHEMERAL);
            }

            /** Either the holder releases or a new waiter joins. */
            @Override
            byte[] write(int size, long number) {
                return number % 2 == 0
                        ? ZkRequestFrames.delete(entry(number / 2))
                        : ZkRequestFrames.create(entry(size + number / 2), DATA, CreateMode.EPHEMERAL);
            }
        };

        private static final String BASE = "/growing";
        private static final String NAMESPACE = "/config/growing";
        private static final int FOLDER = 1_000;
        /** A prime, so that writes are spread evenly. */
        private static final long STRIDE = 7_919;

        private static final byte[] DATA = new byte[100];

        /** The label in the result table. */
        final String title;

        private final int least;
        private final int most;

        GrowthDimension(String title, int least, int most) {
            this.title = title;
            this.least = least;
            this.most = most;
        }

        /** Returns the sizes to measure, each ten times the previous one. */
        List<Integer> sizes() {
            return IntStream.iterate(least, size -> size <= most, size -> size * 10)
                    .boxed()
                    .toList();
        }

        /** Returns the number of clients that create the items. */
        int clients(int size) {
            return 1;
        }

        /** Creates the shared prerequisites. */
        void prepare(ZkLoadGenerator loop, BenchConnection client, int size) throws IOException {
            loop.call(client, ZkRequestFrames.create(BASE, DATA));
        }

        /** Returns the request that creates the item with this zero-based index. */
        abstract byte[] add(int i);

        /**
         * Returns the measured write, which keeps the item count constant.
         *
         * @param number the zero-based index of the write; writes must be sent in order
         */
        abstract byte[] write(int size, long number);
    }
}
