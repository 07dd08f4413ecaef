package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** A Latchkey-only measurement on servers that are started and populated with znodes for it. */
abstract class ManagedClusterCommand extends MeasuringCommand {
    @Option(
            names = "--nodes",
            defaultValue = "3",
            paramLabel = "N",
            description = "Number of servers. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--znodes",
            defaultValue = "1000000",
            paramLabel = "N",
            description = "Number of znodes to create first. Default: ${DEFAULT-VALUE}.")
    private int znodes;

    @Option(
            names = "--size",
            defaultValue = "100",
            paramLabel = "BYTES",
            description = "Bytes of incompressible data per znode. Default: ${DEFAULT-VALUE}.")
    private int size;

    /** Runs the measurement and prints the results. */
    abstract void measure(BenchEnsemble ensemble) throws IOException, InterruptedException;

    /** Returns the server's command-line flags. */
    abstract List<String> flags();

    int nodes() {
        return nodes;
    }

    String described() {
        return "%,d znodes of %d bytes, %d server%s".formatted(znodes, size, nodes, nodes == 1 ? "" : "s");
    }

    @Override
    final void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        System.err.println("starting servers in " + launcher.dir() + " ...");
        try (BenchEnsemble ensemble = launcher.startLatchkey("A", nodes, flags())) {
            populate(ensemble);
            awaitSnapshots(ensemble);
            measure(ensemble);
        }
    }

    private void populate(BenchEnsemble ensemble) throws IOException {
        Population population = new Population("/bench", znodes, size);
        System.err.println(population.name() + " ...");
        try (ZkLoadGenerator loop = ZkLoadGenerator.open(ensemble.servers(), population)) {
            loop.runUntil(population::done);
        }
    }

    /** Waits for the snapshots caused by populating the servers, so that the journals have their usual length. */
    private static void awaitSnapshots(BenchEnsemble ensemble) throws IOException, InterruptedException {
        int quiet = 0;
        while (quiet < 20) {
            quiet = isWritingSnapshot(ensemble) ? 0 : quiet + 1;
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Returns whether any server is writing a snapshot, which has a temporary file name until it is complete. */
    static boolean isWritingSnapshot(BenchEnsemble ensemble) throws IOException {
        for (ServerProcess server : ensemble.processes()) {
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(server.data().resolve("snapshots"), "*.writing")) {
                if (files.iterator().hasNext()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Creates a large number of znodes with incompressible data, a thousand per parent. */
    private static final class Population implements Workload {
        private static final int CHILDREN = 1_000;

        private final String base;
        private final int count;
        private final int size;
        private final SplittableRandom random = new SplittableRandom(2);
        private int issued;
        private int answered;

        Population(String base, int count, int size) {
            this.base = base;
            this.count = count;
            this.size = size;
        }

        String path(int i) {
            return base + "/d" + i / CHILDREN + "/n" + i % CHILDREN;
        }

        boolean done() {
            return answered == count;
        }

        @Override
        public String name() {
            return "creating %,d znodes of %d B".formatted(count, size);
        }

        @Override
        public int clients() {
            return 8;
        }

        @Override
        public int depth() {
            return 64;
        }

        @Override
        public void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {
            BenchConnection first = clients.get(0);
            loop.call(first, ZkRequestFrames.create(base, new byte[0]));
            for (int d = 0; d * CHILDREN < count; d++) {
                loop.call(first, ZkRequestFrames.create(base + "/d" + d, new byte[0]));
            }
        }

        @Override
        public void issue(ZkLoadGenerator loop, BenchConnection client) {
            if (issued < count) {
                byte[] data = new byte[size];
                random.nextBytes(data);
                client.send(0, ZkRequestFrames.create(path(issued++), data));
            }
        }

        @Override
        public void onReply(
                ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body) {
            answered++;
        }
    }
}
