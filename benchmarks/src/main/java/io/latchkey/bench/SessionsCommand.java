package io.latchkey.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the cost of idle sessions. */
@Command(
        name = "sessions",
        description =
                "Measures three servers of each kind with many idle sessions, each with one watch: the rate of opening sessions, the"
                        + " total heap per session, and the CPU time used by heartbeats.")
final class SessionsCommand extends ServersCommand {
    private static final int NODES = 3;
    /** The number of warm-up sessions per server, enough to JIT-compile its code and fill its in-memory history. */
    private static final int WARM_UP_SESSIONS = 80_000;

    /** Lets the JIT finish compiling the code that opened the sessions. */
    private static final int SECONDS_BEFORE_IDLE = 30;

    private static final double KIB = 1 << 10;

    @Option(
            names = "--count",
            defaultValue = "50000",
            paramLabel = "N",
            description =
                    "Number of sessions. Each server has a third of them, and needs as many file descriptors (ulimit -n)."
                            + " Default: ${DEFAULT-VALUE}.")
    private int count;

    @Option(
            names = "--seconds",
            defaultValue = "20",
            paramLabel = "S",
            description = "Seconds that the sessions stay idle. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Override
    void checkOptions() {
        super.checkOptions();
        check(count >= NODES, "--count must be at least " + NODES + ", but is " + count);
        check(seconds >= 1, "--seconds must be at least 1, but is " + seconds);
    }

    @Override
    String tableHeader() {
        return "| 3 servers | sessions | opened/s | server CPU us to open | heap KB per session | cores while idle |\n"
                + "| --- | ---: | ---: | ---: | ---: | ---: |";
    }

    @Override
    int nodes() {
        return NODES;
    }

    @Override
    void measure(String kind, BenchEnsemble servers, ServerProcessLauncher launcher)
            throws IOException, InterruptedException {
        List<HolderProcess> holders = new ArrayList<>();
        try {
            for (ServerProcess server : servers.processes()) {
                holders.add(HolderProcess.start(launcher, server.address.getPort(), WARM_UP_SESSIONS, count / NODES));
            }
            for (HolderProcess holder : holders) {
                holder.awaitReady();
            }
            double heapBefore = servers.liveHeapBytes(launcher.javaHome());
            double cpuBefore = servers.cpuSeconds();
            long begin = System.nanoTime();
            for (HolderProcess holder : holders) {
                holder.open();
            }
            for (HolderProcess holder : holders) {
                holder.awaitOpen();
            }
            double openedIn = (System.nanoTime() - begin) / 1e9;
            double cpuToOpen = servers.cpuSeconds() - cpuBefore;
            double heap = servers.liveHeapBytes(launcher.javaHome()) - heapBefore;
            TimeUnit.SECONDS.sleep(SECONDS_BEFORE_IDLE);
            double cpuOpen = servers.cpuSeconds();
            TimeUnit.SECONDS.sleep(seconds);
            double cpuIdle = servers.cpuSeconds() - cpuOpen;
            int sessions = count / NODES * NODES;
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d | %,.0f | %,.0f | %.2f | %.2f |%n",
                    kind,
                    sessions,
                    sessions / openedIn,
                    cpuToOpen / sessions * 1e6,
                    heap / sessions / KIB,
                    cpuIdle / seconds);
        } finally {
            holders.forEach(HolderProcess::close);
        }
    }

    /** A handle to a {@link SessionHolder} process. */
    static final class HolderProcess implements AutoCloseable {
        private final Process process;
        private final BufferedReader words;
        private final Writer orders;

        private HolderProcess(Process process) {
            this.process = process;
            words = process.inputReader();
            orders = process.outputWriter();
        }

        /**
         * Starts the process. Must be followed by {@link #awaitReady}.
         *
         * @param before the number of warm-up sessions
         */
        static HolderProcess start(ServerProcessLauncher launcher, int port, int before, int sessions)
                throws IOException {
            List<String> command = List.of(
                    launcher.java().toString(),
                    "-Xmx1g",
                    "-XX:+UseSerialGC",
                    "-cp",
                    launcher.classPath(),
                    SessionHolder.class.getName(),
                    Integer.toString(port),
                    Integer.toString(before),
                    Integer.toString(sessions));
            return new HolderProcess(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }

        void awaitReady() throws IOException {
            await(SessionHolder.READY);
        }

        /** Instructs the process to open its sessions. */
        void open() throws IOException {
            orders.write(SessionHolder.OPEN + "\n");
            orders.flush();
        }

        void awaitOpen() throws IOException {
            await(SessionHolder.OPEN);
        }

        private void await(String word) throws IOException {
            String line = words.readLine();
            if (!word.equals(line)) {
                throw new IOException("the client process exited; see its error above");
            }
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }

        /**
         * A process that opens sessions on one server on command, and then pings like idle clients. It is a separate
         * process because of the per-process connection limit.
         */
        static final class SessionHolder implements BenchConnection.Listener {
            static final String READY = "ready";
            static final String OPEN = "open";

            /** The number of concurrent session requests, which keeps the servers busy. */
            private static final int CONCURRENT_CONNECTS = 500;

            /** A third of the session timeout, as in ZooKeeper's client. */
            private static final int PING_EVERY_MS = 10_000;

            private static final int STEP_MS = 50;

            private final InetSocketAddress server;
            private final Selector selector;
            private final List<BenchConnection> sessions = new ArrayList<>();

            private SessionHolder(InetSocketAddress server, Selector selector) {
                this.server = server;
                this.selector = selector;
            }

            /**
             * @param args the local server's port, the number of warm-up sessions, and the number of sessions to keep
             */
            public static void main(String[] args) throws IOException {
                InetSocketAddress server =
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
                BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
                try (Selector selector = Selector.open()) {
                    SessionHolder holder = new SessionHolder(server, selector);
                    for (int i = 0; i < Integer.parseInt(args[1]); i += CONCURRENT_CONNECTS) {
                        holder.comeAndGo();
                    }
                    System.out.println(READY);
                    if (orders.readLine() != null) {
                        holder.hold(Integer.parseInt(args[2]), orders);
                    }
                }
            }

            private void comeAndGo() throws IOException {
                openSome(CONCURRENT_CONNECTS);
                for (BenchConnection each : sessions) {
                    each.closeSession();
                }
                while (!sessions.stream().allMatch(BenchConnection::ended)) {
                    BenchConnection.readAll(selector, STEP_MS);
                }
                for (BenchConnection each : sessions) {
                    each.close();
                }
                sessions.clear();
            }

            private void hold(int count, BufferedReader orders) throws IOException {
                openSome(count);
                watchRoot();
                System.out.println(OPEN);
                // The command stream ends when the tool closes it or exits.
                CompletableFuture<Long> end =
                        CompletableFuture.supplyAsync(() -> orders.lines().count());
                for (long step = 0; !end.isDone(); step++) {
                    pingSome(step);
                    BenchConnection.readAll(selector, STEP_MS);
                }
            }

            private void watchRoot() throws IOException {
                for (BenchConnection each : sessions) {
                    each.send(0, ZkRequestFrames.watchData("/"));
                    each.flush();
                }
                while (sessions.stream().anyMatch(each -> each.outstanding() > 0)) {
                    BenchConnection.readAll(selector, STEP_MS);
                }
            }

            private void openSome(int more) throws IOException {
                int open = sessions.size();
                int end = open + more;
                long pingedAt = System.nanoTime();
                while (open < end) {
                    while (sessions.size() < Math.min(end, open + CONCURRENT_CONNECTS)) {
                        sessions.add(new BenchConnection(sessions.size(), server, false, this));
                    }
                    sessions.get(open++).awaitSession(selector);
                    if (System.nanoTime() - pingedAt > PING_EVERY_MS * 1_000_000L) {
                        pingedAt = System.nanoTime();
                        for (BenchConnection each : sessions.subList(0, open)) {
                            each.ping();
                            each.flush();
                        }
                        BenchConnection.readAll(selector, STEP_MS);
                    }
                }
            }

            /** Pings the sessions in rotation, spread evenly over time. */
            private void pingSome(long step) throws IOException {
                int turns = PING_EVERY_MS / STEP_MS;
                for (int i = (int) (step % turns); i < sessions.size(); i += turns) {
                    sessions.get(i).ping();
                    sessions.get(i).flush();
                }
            }

            @Override
            public void onReply(BenchConnection connection, BenchConnection.Request request, int error, ByteBuffer body)
                    throws IOException {
                if (error != 0) {
                    throw new IOException("registering a watch failed with error code " + error);
                }
            }

            @Override
            public void onEvent(BenchConnection connection) {
                throw new IllegalStateException("received an unexpected event");
            }
        }
    }
}
