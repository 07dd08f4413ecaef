package io.latchkey.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command line of the load generator. */
@Command(
        name = "latchkey-bench",
        mixinStandardHelpOptions = true,
        version = "latchkey-bench 0.1.0",
        sortOptions = false,
        usageHelpWidth = 110,
        subcommands = {
            AllocationCommand.class,
            CliStartupCommand.class,
            ColdStartCommand.class,
            CompareCommand.class,
            DataSizeCommand.class,
            FailoverCommand.class,
            GrowthCommand.class,
            NacosCommand.class,
            PublishCommand.class,
            PushCommand.class,
            SlowLinkCommand.class,
            RecipesCommand.class,
            ReconnectCommand.class,
            RecoveryCommand.class,
            RedissonCommand.class,
            RestartCommand.class,
            SecuredCommand.class,
            SessionsCommand.class,
            SnapshotCommand.class,
            TailCommand.class
        },
        description = {
            "Benchmarks Latchkey against ZooKeeper, etcd, Redis, Redisson, Nacos and its own earlier commits.",
            "",
            "Clients run in a closed loop: each sends its next request when a response arrives. Two targets run",
            "alternately in short slices, so that background load affects both. A ratio is the median of all rounds.",
            ""
        },
        footer = {
            "",
            "Suites:",
            "  writes    1 and 16 clients, 1 and 16 requests in flight, 100 B and 1 KB",
            "  waiting   the writes with one request in flight",
            "  reads     1 and 16 clients, 1 and 16 requests in flight",
            "  mixed     90%% reads",
            "  watches   one write, until 1,000 or 5,000 watchers have their event",
            "  delivery  one published value, until each of 1,000 subscribers has it",
            "  locks     create, list and delete",
            "  all       every suite except waiting",
            "",
            "Examples:",
            "  latchkey-bench --target 127.0.0.1:2181 writes reads",
            "  latchkey-bench --target a:2181,b:2181,c:2181 --against d:2181 --rounds 9 mixed",
            "  latchkey-bench --versus-zookeeper all                  # both started here, one node each",
            "  latchkey-bench --versus-zookeeper --nodes 1,3 writes   # then three processes each",
            "  latchkey-bench --target zookeeper --against zookeeper all   # measurement noise",
            "  latchkey-bench --target latchkey-with-users --against latchkey writes reads   # cost of"
                    + " permission checks",
            "  latchkey-bench --target latchkey --against etcd --nodes 3 delivery",
            "  latchkey-bench --target latchkey --against redis waiting   # one server each, with an fsync per write",
            "  latchkey-bench compare main                            # check the working tree for regressions",
            "  latchkey-bench cold                                    # servers that have just started",
            "  latchkey-bench growth python/ --cluster one            # features at a usual size, and at ten times that",
            "  latchkey-bench nacos ~/nacos --nodes 3                 # configuration push, against Nacos",
            "  latchkey-bench redisson                                # locks, against Redisson on Redis",
            "  latchkey-bench recipes                                 # locks, against Curator on ZooKeeper",
            "  latchkey-bench secured                                 # with TLS and an access token",
            "  latchkey-bench failover --kills 20                     # write outage after a leader failure",
            "  latchkey-bench jmh                                     # the JMH benchmarks: codec, tree, journal",
            "",
            "Exit codes: 0 success, 1 a server, build or connection failed, 2 usage error, 3 regression (compare, reconnect)."
        })
public final class BenchMain implements Callable<Integer> {
    private static final double WARM_UP_SECONDS = 15;
    private static final double WARM_UP_SECONDS_STARTED = 60;
    private static final double WORKLOADS_PART = 15;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "What to measure: HOST:PORT[,HOST:PORT...] of running servers,"
                    + " or 'latchkey', 'latchkey-with-secret', 'latchkey-with-users', 'latchkey-without-io-uring',"
                    + " 'zookeeper', 'zookeeper-netty', 'etcd' or 'redis' to start such servers locally."
                    + " With etcd, the only suites are delivery and waiting; with redis, only waiting.")
    private @Nullable String target;

    @Option(
            names = "--against",
            paramLabel = "TARGET",
            description = "The target to compare with, in alternating rounds.")
    private @Nullable String against;

    @Option(
            names = "--versus-zookeeper",
            description = "Compare Latchkey, with a peer secret, with Apache ZooKeeper on whichever of its two"
                    + " transports is faster.")
    private boolean versusZookeeper;

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "N",
            description = "Number of servers of each kind: 1, 3, or 1,3 to run both. Default: 1.")
    private List<Integer> nodes = List.of(1);

    @Option(
            names = "--rounds",
            defaultValue = "12",
            paramLabel = "N",
            description = "Measured rounds per workload. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--seconds",
            defaultValue = "0.5",
            paramLabel = "S",
            description =
                    "Measured seconds per slice, at most 10, after a warm-up of a fifth of that. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description =
                    "Seconds of unmeasured load on each target for JIT compilation, 0 to 600, and a fifteenth of that"
                            + " before each workload. Default: 60 for servers that this tool starts, otherwise 15.")
    private @Nullable Double warmUp;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Data directory of started servers. Use a real disk to include the cost of fsync."
                    + " Default: the temporary directory.")
    private @Nullable Path dir;

    @Option(
            names = "--etcd",
            defaultValue = "etcd",
            paramLabel = "FILE",
            description = "The etcd executable. Default: ${DEFAULT-VALUE}, as found on the PATH.")
    private String etcd = "";

    @Option(names = "--jar", hidden = true, required = true)
    private Path jar = Path.of("latchkey.jar");

    @Option(names = "--jvm-options", hidden = true, required = true)
    private Path jvmOptions = Path.of("jvm.options");

    @Option(names = "--repository", hidden = true)
    private Path repository = Path.of("").toAbsolutePath();

    @CommandLine.Parameters(
            paramLabel = "SUITE",
            arity = "0..*",
            description = "writes, reads, mixed, watches, delivery, locks, waiting or all.")
    private List<String> suites = List.of();

    @CommandLine.Spec
    private CommandLine.Model.@Nullable CommandSpec spec;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new BenchMain())
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((mistake, args) -> {
                    CommandLine line = mistake.getCommandLine();
                    line.getErr().println("latchkey-bench: " + mistake.getMessage() + " (see --help)");
                    return line.getCommandSpec().exitCodeOnInvalidInput();
                })
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    line.getErr().println("latchkey-bench: " + printFailure(failure));
                    return line.getCommandSpec().exitCodeOnExecutionException();
                });
    }

    private static String printFailure(Exception failure) throws Exception {
        if (failure instanceof IOException || failure instanceof UncheckedIOException) {
            return String.valueOf(failure.getMessage());
        }
        throw failure;
    }

    @Override
    public Integer call() throws Exception {
        String first = versusZookeeper ? ServerProcessLauncher.WITH_SECRET : target;
        String second = versusZookeeper ? "zookeeper" : against;
        check(
                !versusZookeeper || (target == null && against == null),
                "--versus-zookeeper cannot be combined with --target or --against");
        if (first == null) {
            String word = suites.isEmpty() ? Suite.DELIVERY : suites.get(0).toLowerCase(Locale.ROOT);
            check(Suite.NAMES.contains(word), "unknown command or suite '" + word + "'");
            throw usage("--target or --versus-zookeeper is required");
        }
        check(rounds >= 1 && rounds <= 1_000, "--rounds must be between 1 and 1000, but is " + rounds);
        check(seconds >= 0.1 && seconds <= 10, "--seconds must be between 0.1 and 10, but is " + seconds);
        check(
                warmUp == null || (warmUp >= 0 && warmUp <= 600),
                "--warm-up must be between 0 and 600, but is " + warmUp);
        for (int n : nodes) {
            check(n == 1 || n == 3, "--nodes must be 1, 3 or 1,3, but is " + n);
        }
        List<Supplier<Workload>> workloads = workloads();
        checkSuites(first);
        if (second != null) {
            checkSuites(second);
        }
        if (first.equals(ServerProcessLauncher.ETCD) || ServerProcessLauncher.ETCD.equals(second)) {
            System.out.println(new EtcdServers(etcd).version());
        }
        if (ServerProcessLauncher.starts(first) || (second != null && ServerProcessLauncher.starts(second))) {
            for (int n : nodes) {
                measureIn(null, launcher -> measureStarted(launcher, first, second, n, workloads));
            }
        } else {
            measure(
                    ensemble(first),
                    second == null ? List.of() : List.of(ensemble(second)),
                    workloads,
                    warmUp(WARM_UP_SECONDS));
        }
        return 0;
    }

    /** Returns the root of the Git repository. */
    Path repository() {
        return repository;
    }

    private double warmUp(double otherwise) {
        return warmUp == null ? otherwise : warmUp;
    }

    private List<Supplier<Workload>> workloads() {
        check(!suites.isEmpty(), "a suite is required: " + String.join(", ", Suite.NAMES));
        List<Supplier<Workload>> workloads = new ArrayList<>();
        for (String suite : suites) {
            try {
                workloads.addAll(Suite.of(suite));
            } catch (IllegalArgumentException e) {
                throw usage(e.getMessage());
            }
        }
        return workloads;
    }

    private void checkSuites(String where) {
        List<String> known = ServerProcessLauncher.suites(where);
        check(
                suites.stream().allMatch(suite -> known.contains(suite.toLowerCase(Locale.ROOT))),
                "with " + where + ", the only suites are: " + String.join(", ", known));
        check(!where.equals(ServerProcessLauncher.REDIS) || nodes.equals(List.of(1)), "with redis, --nodes must be 1");
    }

    private BenchEnsemble ensemble(String addresses) {
        try {
            return BenchEnsemble.at(addresses);
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage());
        }
    }

    void check(boolean holds, String otherwise) {
        if (!holds) {
            throw usage(otherwise);
        }
    }

    private ParameterException usage(@Nullable String what) {
        if (spec == null) {
            throw new IllegalStateException(what);
        }
        return new ParameterException(spec.commandLine(), what);
    }

    private void measureStarted(
            ServerProcessLauncher launcher,
            String one,
            @Nullable String other,
            int n,
            List<Supplier<Workload>> workloads)
            throws IOException, InterruptedException {
        String first = other == null ? one : ServerProcessLauncher.counterpartOf(other, one);
        String second = other == null ? null : ServerProcessLauncher.counterpartOf(one, other);
        System.err.println("starting servers in " + launcher.dir() + " ...");
        try (BenchEnsemble a = ServerProcessLauncher.starts(first) ? launcher.start(first, "A", n) : ensemble(first);
                BenchEnsemble b = second == null
                        ? null
                        : ServerProcessLauncher.starts(second) ? launcher.start(second, "B", n) : ensemble(second);
                BenchEnsemble netty =
                        versusZookeeper ? launcher.start(ServerProcessLauncher.ZOOKEEPER_NETTY, "C", n) : null) {
            measure(
                    a,
                    Stream.of(b, netty).filter(Objects::nonNull).toList(),
                    workloads,
                    warmUp(WARM_UP_SECONDS_STARTED));
        }
    }

    /** Starts servers and prints the results. */
    interface Measurement {
        void run(ServerProcessLauncher launcher) throws Exception;
    }

    /**
     * Runs a measurement with the servers' data and logs in a new directory, which is kept on failure.
     *
     * @param where the parent directory, or null to use the option's value
     */
    void measureIn(@Nullable Path where, Measurement measurement) throws Exception {
        Path usual = dir == null ? Path.of(System.getProperty("java.io.tmpdir")) : dir;
        Path folder = where == null ? usual : where;
        check(Files.isDirectory(folder), "--dir " + folder + " is not a directory");
        Path data = Files.createTempDirectory(folder, "latchkey-bench");
        System.out.println(MachineInfo.describe(data));
        Path javaHome = Path.of(System.getProperty("java.home"));
        String classPath = System.getProperty("java.class.path");
        try {
            measurement.run(new ServerProcessLauncher(javaHome, classPath, jar, jvmOptions, etcd, data));
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " (data and logs are retained in " + data + ")", e);
        }
        deleteAll(data);
    }

    /** Deletes a directory recursively. */
    static void deleteAll(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path f : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(f);
            }
        }
    }

    private void measure(
            BenchEnsemble a, List<BenchEnsemble> others, List<Supplier<Workload>> workloads, double warmUpSeconds)
            throws IOException, InterruptedException {
        Comparison comparison = new Comparison(a, others, rounds, seconds, System.out);
        comparison.header();
        boolean isPlain = suites.stream()
                .noneMatch(suite -> Suite.DELIVERY.equalsIgnoreCase(suite) || Suite.WAITING.equalsIgnoreCase(suite));
        // Not every target supports other workloads.
        System.err.printf("warming up, %.0f s for each target ...%n", warmUpSeconds);
        comparison.warmUp(isPlain ? Suite.WARM_UP : workloads.get(0), warmUpSeconds);
        for (Supplier<Workload> w : workloads) {
            System.err.println("measuring " + w.get().name() + " ...");
            comparison.run(w, warmUpSeconds / WORKLOADS_PART);
        }
        System.out.println();
    }

    /** Describes the test environment: CPU, operating system, Java version and fsync latency. */
    private static final class MachineInfo {
        private static final int SYNCS = 200;
        private static final int BLOCK_BYTES = 4096;

        private MachineInfo() {}

        /**
         * @param dir the servers' data directory
         * @throws IOException if it is not writable
         */
        static String describe(Path dir) throws IOException {
            Histogram syncs = syncNanos(dir);
            return """
                    machine: %s, %d cores, %s %s
                    java: %s %s
                    disk: %s, appending %d B and syncing takes %.0f us (p50), %.0f us (p99)
                    JVM options: Latchkey's launcher and LATCHKEY_JAVA_OPTS; ZooKeeper: %s
                    """.formatted(
                            processor(),
                            Runtime.getRuntime().availableProcessors(),
                            System.getProperty("os.name"),
                            System.getProperty("os.version"),
                            System.getProperty("java.vendor"),
                            System.getProperty("java.version"),
                            Files.getFileStore(dir).type(),
                            BLOCK_BYTES,
                            syncs.getValueAtPercentile(50) / 1e3,
                            syncs.getValueAtPercentile(99) / 1e3,
                            String.join(" ", ServerProcessLauncher.ZOOKEEPER_JVM_OPTIONS));
        }

        private static Histogram syncNanos(Path dir) throws IOException {
            Histogram nanos = new Histogram(3);
            Path file = Files.createTempFile(dir, "sync", ".probe");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
                for (int i = 0; i < SYNCS; i++) {
                    long start = System.nanoTime();
                    channel.write(block.clear());
                    channel.force(false);
                    nanos.recordValue(System.nanoTime() - start);
                }
            } finally {
                Files.delete(file);
            }
            return nanos;
        }

        private static String processor() throws IOException {
            Path info = Path.of("/proc/cpuinfo");
            List<String> lines = Files.isReadable(info) ? Files.readAllLines(info) : List.of();
            return lines.stream()
                    .filter(l -> l.startsWith("model name"))
                    .map(l -> l.substring(l.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(System.getProperty("os.arch"));
        }
    }
}
