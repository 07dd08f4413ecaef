package io.latchkey.cli.server;

import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.compat.CompatProtocol;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.SettingVariables;
import io.latchkey.zab.platform.Platform;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "dev",
        description = "Run a local server or cluster for development.%nData is retained between runs.",
        sortOptions = false,
        footer = {
            "  latchkey dev              one server, http://localhost:8080",
            "  latchkey dev --servers 3  three servers, for testing failover",
            "  latchkey dev --client-port 2191 --http-port 8090",
            "  latchkey dev --adapters nacos,apollo",
            "",
            "Ctrl-C stops all servers."
        })
public final class DevCommand extends ClientCommand {
    @Option(names = "--servers", paramLabel = "N", description = "Number of servers, 1 to 7. Default: 1.")
    private int nodes = 1;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Directory for data and logs. Default: .latchkey in the enclosing project, or in your home directory"
                            + " if the project is not writable.")
    private @Nullable Path dataDir;

    @Option(
            names = "--client-port",
            paramLabel = "PORT",
            defaultValue = "2181",
            description = "Client port of the first server; further servers use consecutive ports. Default: 2181.")
    private int clientPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "8080",
            description = "HTTP port of the first server; further servers use consecutive ports. Default: 8080.")
    private int httpPort;

    @Option(
            names = "--adapters",
            paramLabel = "NAME",
            split = ",",
            converter = AdapterConverter.class,
            description = "Also serve the clients of these configuration centers: spring-cloud-config, apollo, nacos.")
    private List<CompatProtocol> adapters = List.of();

    @Override
    protected int run() throws InterruptedException {
        try {
            for (Setting<?> setting :
                    SettingVariables.read(context().environment()).keySet()) {
                printNote("WARNING: ignoring " + setting.variable() + ", which applies only to 'latchkey server'");
            }
        } catch (ConfigException e) {
            ConfigCommand.printProblems(this, e);
            return ExitCode.USAGE;
        }
        DevData data = DevData.of(context().workingDirectory(), home(), dataDir);
        List<String> unused = data.unused(nodes); // Check before the current directory is created.
        DevClusterSpec plan = DevClusterSpec.of(nodes, data.dir(), clientPort, httpPort);
        plan.prepare(adapters);
        DevCluster ensemble = new DevCluster(plan);
        context().onShutdown().accept(ensemble::stop);
        printNote(nodes == 1 ? "starting 1 server ..." : "starting " + nodes + " servers ...");
        if (!ensemble.start()) {
            ensemble.stop();
            return ExitCode.FAILED;
        }
        print(plan, unused);
        ensemble.supervise();
        return ExitCode.FAILED;
    }

    private @Nullable Path home() {
        Map<String, String> environment = context().environment();
        String home = environment.getOrDefault("HOME", environment.getOrDefault("USERPROFILE", ""));
        return home.isEmpty() ? null : Path.of(home);
    }

    /** Returns the setting that points that center's client at the node. */
    private static String setting(CompatProtocol protocol, DevNode node) {
        return switch (protocol) {
            case SPRING_CLOUD_CONFIG -> "spring.config.import=configserver:" + node.http() + "/spring";
            case APOLLO -> "apollo.meta=" + node.http() + "/apollo";
            case NACOS -> "serverAddr=" + DevNode.HOST + ":" + node.httpPort();
        };
    }

    private void print(DevClusterSpec plan, List<String> unused) {
        PrintWriter out = out();
        String program = context().environment().getOrDefault("LATCHKEY_PROGRAM", "latchkey");
        Table table = new Table("NODE", "MODE", "CLIENTS", "ADMIN UI AND HTTP API", "LOG");
        for (DevNode node : plan.nodes()) {
            String mode = DevNode.mode(node.clientPort());
            table.row(
                    Integer.toString(node.id()),
                    mode == null ? "" : mode,
                    node.client(),
                    node.http(),
                    node.logFile().toString());
        }
        out.println();
        table.print(out);
        out.println("data: " + plan.home() + " (retained; delete it to start with empty data)");
        unused.forEach(other -> out.println("unused data: " + other));
        adapters.stream()
                .distinct()
                .forEach(protocol -> out.println(protocol.externalName() + " clients: "
                        + setting(protocol, plan.nodes().get(0))));
        out.println();
        out.println("Try these in another terminal:");
        String api = plan.nodes().stream()
                .map(node -> "localhost:" + node.httpPort())
                .collect(Collectors.joining(","));
        String option = httpPort == 8080 && nodes == 1 ? "" : " --api " + api;
        String server =
                clientPort == 2181 ? "" : " --server " + plan.nodes().get(0).client();
        out.println("  " + program + " status" + option);
        out.println("  " + program + " put app/greeting hello" + (httpPort == 8080 ? "" : option) + "   then open "
                + plan.nodes().get(0).http());
        out.println("  " + program + " lock nightly-job" + server + " -- "
                + (Platform.current().hasShell() ? "sleep" : "timeout") + " 10   run it twice concurrently");
        out.println();
        out.println("Ctrl-C stops " + (nodes == 1 ? "the server." : "all servers."));
        out.flush();
    }

    /** Parses a configuration center's name, as in the setting {@code http.adapters}. */
    private static final class AdapterConverter implements ITypeConverter<CompatProtocol> {
        @Override
        public CompatProtocol convert(String word) {
            return Stream.of(CompatProtocol.values())
                    .filter(protocol -> protocol.externalName().equals(word.strip()))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "must be one of " + CompatProtocol.allNames() + ", not '" + word + "'"));
        }
    }

    /**
     * The data location of {@code dev}, with one directory per cluster size.
     *
     * @param defaultDir the default directory: in the project root, or in the working directory outside a project, or in the
     *     home directory if that is not writable
     * @param candidates the directories that earlier runs may have used, including {@code dir}
     */
    record DevData(Path dir, Path defaultDir, Set<Path> candidates) {
        private static final String NAME = ".latchkey";

        /**
         * @param home the user's home directory, or null
         * @param wanted null for the default
         */
        static DevData of(Path workingDirectory, @Nullable Path home, @Nullable Path wanted) {
            Set<Path> candidates = new LinkedHashSet<>();
            Path project = null;
            for (Path at = workingDirectory; at != null; at = at.getParent()) {
                candidates.add(at.resolve(NAME));
                if (project == null && Files.exists(at.resolve(".git"))) {
                    project = at;
                }
            }
            Path defaultDir = defaultDir(project == null ? workingDirectory : project, home);
            if (wanted == null) {
                return new DevData(defaultDir, defaultDir, candidates);
            }
            Path dir = workingDirectory.resolve(wanted).normalize();
            return new DevData(dir, defaultDir, Set.of(dir));
        }

        private static Path defaultDir(Path here, @Nullable Path home) {
            boolean readOnly = !Files.isWritable(here) && !Files.isDirectory(here.resolve(NAME));
            return (readOnly && home != null ? home : here).resolve(NAME);
        }

        /** Lists the data of earlier runs that is not used now, each with the command that would use it. */
        List<String> unused(int nodes) {
            List<String> unused = new ArrayList<>();
            for (Path other : candidates) {
                for (int n = 1; n <= DevClusterSpec.NODES_MAX; n++) {
                    Path home = DevClusterSpec.home(other, n);
                    if (Files.isDirectory(home) && !(other.equals(dir) && n == nodes)) {
                        unused.add(home + "; to use it: latchkey dev" + (n == 1 ? "" : " --servers " + n)
                                + (other.equals(defaultDir) ? "" : " --data-dir " + other));
                    }
                }
            }
            return unused;
        }
    }

    /**
     * Supervises the processes of a {@link DevClusterSpec}: starts them, restarts them after a crash, and stops them
     * together.
     */
    private final class DevCluster {
        private static final long START_NANOS_MAX = TimeUnit.SECONDS.toNanos(120);
        /** A process that exits sooner than this is not restarted, because it would only fail again. */
        private static final long LIFE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

        private static final int STOP_SECONDS = 6;
        private static final int POLL_MS = 50;
        private static final long HEAP_BYTES = 512 << 20;

        private final DevClusterSpec plan;
        private final BlockingQueue<DevNode> ends;
        private final Map<DevNode, Running> running = new ConcurrentSkipListMap<>(Comparator.comparingInt(DevNode::id));
        private final ReentrantLock lock = new ReentrantLock();
        private volatile boolean stopping;

        DevCluster(DevClusterSpec plan) {
            this.plan = plan;
            this.ends = new ArrayBlockingQueue<>(plan.nodes().size());
        }

        private record Running(Process process, long sinceNanos) {}

        /** Starts all nodes and waits until they serve. Returns false if one exits or on a timeout. */
        boolean start() throws InterruptedException {
            plan.nodes().forEach(this::start);
            long giveUp = System.nanoTime() + START_NANOS_MAX;
            List<DevNode> waiting = new ArrayList<>(plan.nodes());
            while (!waiting.isEmpty()) {
                waiting.removeIf(node -> DevNode.mode(node.clientPort()) != null);
                DevNode dead = waiting.isEmpty() ? null : ends.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (dead != null) {
                    printNote(exitDetails(dead));
                    return false;
                }
                if (!waiting.isEmpty() && System.nanoTime() > giveUp) {
                    DevNode late = waiting.get(0);
                    printNote("server " + late.id() + " is not ready after "
                            + TimeUnit.NANOSECONDS.toSeconds(START_NANOS_MAX) + " s; see " + late.logFile());
                    return false;
                }
            }
            return true;
        }

        private void start(DevNode node) {
            lock.lock();
            try {
                if (stopping) {
                    return;
                }
                List<String> command = new ArrayList<>(context().relaunch().get());
                command.add(1, defaultHeapOption()); // The user's JVM options come later and take precedence.
                command.addAll(List.of("server", "--config", node.configFile().toString()));
                command.addAll(List.of("--end-with", Long.toString(ServerArguments.STANDARD_INPUT)));
                ProcessBuilder builder = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(node.logFile().toFile()));
                // Settings meant for one node cannot apply to all of them.
                builder.environment().keySet().removeIf(name -> name.startsWith("LATCHKEY_"));
                Process process = builder.start();
                running.put(node, new Running(process, System.nanoTime()));
                var _ = Background.exitOf(process).thenRun(() -> ends.offer(node));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot start server " + node.id() + ": " + e.getMessage(), e);
            } finally {
                lock.unlock();
            }
        }

        /** The servers inherit this JVM's {@code -Xms}, and would not start with a lower maximum. */
        private static String defaultHeapOption() {
            long initialBytes =
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getInit();
            return "-Xmx" + Math.max(HEAP_BYTES, initialBytes);
        }

        /** Restarts nodes that exit, unless they ran only briefly. Returns when no node is left. */
        void supervise() throws InterruptedException {
            while (running.values().stream().anyMatch(r -> r.process().isAlive()) || !ends.isEmpty()) {
                DevNode dead = ends.take();
                Running was = running.get(dead);
                if (was == null || stopping) {
                    return;
                }
                if (System.nanoTime() - was.sinceNanos() < LIFE_NANOS_MIN) {
                    printNote(exitDetails(dead) + "; not restarting it");
                } else {
                    printNote(exitDetails(dead) + "; restarting it");
                    start(dead);
                }
            }
        }

        private String exitDetails(DevNode node) {
            Running was = running.get(node);
            String code = was == null ? "" : " with exit code " + was.process().exitValue();
            String words = lastError(node);
            return "server " + node.id() + " exited" + code + (words == null ? "" : ": " + words) + "; see "
                    + node.logFile();
        }

        /** Returns the node's last log line at level ERROR. */
        private static @Nullable String lastError(DevNode node) {
            try {
                List<String> lines = Files.readAllLines(node.logFile(), StandardCharsets.UTF_8);
                for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - 20); i--) {
                    int level = lines.get(i).indexOf(" ERROR ");
                    if (level >= 0) {
                        return lines.get(i)
                                .substring(level + " ERROR ".length())
                                .strip();
                    }
                }
                return null;
            } catch (IOException e) {
                return "cannot read its log: " + e;
            }
        }

        /** Requests termination with a signal or, where there are none, by closing standard input. */
        private static void requestTermination(Process process) {
            if (process.supportsNormalTermination()) {
                process.destroy();
                return;
            }
            try {
                process.getOutputStream().close();
            } catch (IOException e) {
                process.destroyForcibly();
            }
        }

        /**
         * Stops all nodes and waits for them to exit. Thread-safe. It is harmless if Ctrl-C has already reached them.
         */
        void stop() {
            lock.lock();
            try {
                stopping = true; // No further node is started.
            } finally {
                lock.unlock();
            }
            List<Process> processes =
                    running.values().stream().map(Running::process).toList();
            processes.forEach(DevCluster::requestTermination);
            long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
            for (Process process : processes) {
                try {
                    if (!process.waitFor(giveUp - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                        process.destroyForcibly();
                    }
                } catch (InterruptedException e) {
                    process.destroyForcibly();
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
