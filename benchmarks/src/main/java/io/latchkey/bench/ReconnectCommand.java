package io.latchkey.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how the clients of a failed server move to the other servers of a secured cluster. */
@Command(
        name = "reconnect",
        usageHelpWidth = 110,
        description = {
            "Kills the leader of three new, secured servers, and measures the time until the last of its clients has a",
            "session on another server. Each client has its own TLS connection, and each other server has 50 bystanders.",
            "The silence is the longest time for which a session was not renewed. Requires Linux and openssl.",
            "",
            "Exits with code 3 if a session is lost, or if there is more than the one election that replaces the leader.",
            ""
        })
final class ReconnectCommand extends MeasuringCommand {
    private static final int BYSTANDERS_PER_SERVER = 50;
    private static final long POLL_MS = 100;
    private static final int GIVE_UP_TIMEOUTS = 6;

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "1000",
            paramLabel = "N",
            description = "Numbers of clients, each measured on a new cluster. Default: ${DEFAULT-VALUE}.")
    private List<Integer> counts = List.of();

    @Option(
            names = "--kinds",
            split = ",",
            defaultValue = "JAVA,ZOOKEEPER,HTTP",
            paramLabel = "KIND",
            description = "Any of java (the Java client with a lock), zookeeper (an emulated ZooKeeper client) and http"
                    + " (an emulated Python client with a lease). Default: all.")
    private List<Fleet.Kind> kinds = List.of();

    @Option(
            names = "--timeout",
            defaultValue = "10",
            paramLabel = "S",
            description = "The session timeout in seconds, from 4 to 40. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds;

    @Option(names = "--freeze", description = "Pause the leader with SIGSTOP instead of killing it.")
    private boolean freeze;

    @Option(names = "--rsa", description = "Use 2048-bit RSA keys instead of ECDSA keys.")
    private boolean rsa;

    @Option(names = "--zookeeper", description = "Run ZooKeeper servers, with ZooKeeper clients only.")
    private boolean zooKeeper;

    @Option(
            names = "--commit",
            paramLabel = "COMMIT",
            description = "Run servers of this Git revision or built checkout.")
    private @Nullable String revision;

    @Option(
            names = "--idle",
            defaultValue = "5",
            paramLabel = "S",
            description = "Seconds between the start of the last client and the failure. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds;

    private boolean harmed;

    /** The outcome for the clients of the failed server. */
    private record Recovery(double seconds, long missing, double longestSilenceSeconds) {}

    @Override
    void checkOptions() {
        check(counts.stream().allMatch(count -> count > 0), "--clients must be positive, but is " + counts);
        check(idleSeconds >= 0, "--idle must not be negative, but is " + idleSeconds);
        check(timeoutSeconds >= 4 && timeoutSeconds <= 40, "--timeout must be from 4 to 40, but is " + timeoutSeconds);
        check(!zooKeeper || revision == null, "--commit selects a build of Latchkey, so it excludes --zookeeper");
    }

    @Override
    void measure(ServerProcessLauncher usual) throws IOException, InterruptedException, ExecutionException {
        ServerProcessLauncher launcher = revision == null ? usual : usual.with(build(revision));
        // Compiling for the failure would take more CPU time from the servers than the clients do.
        OptimizingCompiler.disable();
        System.out.println("| kind | clients | seconds | server CPU ms/client | client CPU ms/client | silence s"
                + " | lost | not back | bystanders lost | elections |");
        System.out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        int runs = 0;
        for (int count : counts) {
            for (Fleet.Kind kind : zooKeeper ? List.of(Fleet.Kind.ZOOKEEPER) : kinds) {
                try (Deployment cluster = start(launcher.in("run-" + runs++));
                        Fleet fleet = new Fleet(cluster, kind, timeoutSeconds * 1_000);
                        Fleet others = new Fleet(cluster, kind, timeoutSeconds * 1_000)) {
                    measure(cluster.servers(), fleet, others, kind, count);
                }
            }
        }
    }

    /** With its own default timeouts, ZooKeeper would need a whole session timeout to notice a frozen leader. */
    private Deployment start(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        Certificates tls = Certificates.create(launcher.dir(), rsa);
        BenchEnsemble.Timing timing =
                freeze ? BenchEnsemble.Timing.LATCHKEY_DEFAULT : BenchEnsemble.Timing.ZOOKEEPER_DEFAULT;
        return zooKeeper
                ? Deployment.zooKeeperWithTls(launcher, tls, timing)
                : Deployment.securedLatchkey(launcher, "latchkey", tls);
    }

    /** @param others runs the bystanders, which must not wait for the thread of the reconnecting clients */
    private void measure(BenchEnsemble servers, Fleet fleet, Fleet others, Fleet.Kind kind, int count)
            throws IOException, InterruptedException, ExecutionException {
        ServerProcess leader = servers.awaitLeader();
        List<ServerProcess> survivors = new ArrayList<>(servers.processes());
        survivors.remove(leader);
        long epoch = leader.zxid() >> Integer.SIZE;
        List<FleetClient> bystanders = new ArrayList<>();
        for (ServerProcess server : survivors) {
            bystanders.addAll(others.start(BYSTANDERS_PER_SERVER, server, List.of()));
        }
        // Real clients do not wait for each other. Otherwise the generator's one thread would be the bottleneck.
        for (ServerProcess server : servers.processes()) {
            server.lowerPriority();
        }
        long opening = System.nanoTime();
        List<FleetClient> clients = fleet.start(count, leader, survivors);
        System.err.printf(Locale.ROOT, "opened %,d sessions in %.1f s%n", count, secondsSince(opening));
        TimeUnit.SECONDS.sleep(idleSeconds);

        double serverCpu = -cpuSeconds(survivors);
        double clientCpu = -ownCpuSeconds();
        if (freeze) {
            leader.freeze();
        } else {
            leader.kill();
            leader.awaitExit();
        }
        Recovery recovery = awaitRecovery(clients);
        serverCpu += cpuSeconds(survivors);
        clientCpu += ownCpuSeconds();
        // A client learns only from its next renewal that the servers have expired its session.
        TimeUnit.MILLISECONDS.sleep(timeoutSeconds * 1_000L / 3);
        long lost = countLost(clients);
        long bystandersLost = countLost(bystanders);
        leader.kill();
        ServerProcess successor = servers.awaitLeader();
        fleet.start(1, successor, List.of()); // Only a transaction reveals the epoch.
        long elections = (successor.zxid() >> Integer.SIZE) - epoch;
        survivors.forEach(ServerProcess::kill);
        harmed |= lost + bystandersLost + recovery.missing() > 0 || elections > 1;
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %.1f | %.2f | %.2f | %.1f | %,d | %,d | %,d | %d |%n",
                kind.name().toLowerCase(Locale.ROOT),
                count,
                recovery.seconds(),
                serverCpu * 1e3 / count,
                clientCpu * 1e3 / count,
                recovery.longestSilenceSeconds(),
                lost,
                recovery.missing(),
                bystandersLost,
                elections);
    }

    /** Waits until every client has renewed or replaced its session, and reports the progress on standard error. */
    private Recovery awaitRecovery(List<FleetClient> clients) throws InterruptedException {
        long start = System.nanoTime();
        List<FleetClient> missing = new ArrayList<>(clients);
        double silence = 0;
        System.err.print("clients that are back, after each second:");
        int reported = 0;
        while (!missing.isEmpty() && secondsSince(start) < GIVE_UP_TIMEOUTS * timeoutSeconds) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            for (FleetClient client : missing) {
                silence = Math.max(silence, secondsSince(client.renewedNanos()));
            }
            missing.removeIf(client -> client.renewedNanos() - start > 0);
            for (; reported + 1 <= secondsSince(start); reported++) {
                System.err.print(" " + (clients.size() - missing.size()));
            }
        }
        System.err.println();
        return new Recovery(secondsSince(start), missing.size(), silence);
    }

    private static long countLost(List<FleetClient> clients) {
        return clients.stream().filter(FleetClient::hasLostSession).count();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static double cpuSeconds(List<ServerProcess> servers) {
        return servers.stream().mapToDouble(ServerProcess::cpuSeconds).sum();
    }

    private static double ownCpuSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1e3)
                .orElse(Double.NaN);
    }

    @Override
    int exitCode() {
        return harmed ? CompareCommand.REGRESSION : 0;
    }
}
