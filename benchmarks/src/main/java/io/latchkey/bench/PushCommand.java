package io.latchkey.bench;

import io.latchkey.bench.ConfigRun.Pusher;
import io.latchkey.bench.ConfigSubscriber.ApolloSubscriber;
import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures how long a published value takes to reach one application, for each client that supports push. */
@Command(
        name = "push",
        usageHelpWidth = 110,
        description = {
            "Measures the time from publishing a value until one subscriber has it, on three Latchkey servers.",
            "The subscribers are lock-client, the Nacos and Apollo clients, and lock-client right after its server is",
            "killed. Each round publishes one value.",
            ""
        })
final class PushCommand extends MeasuringCommand {
    private static final int SERVERS = 3;
    private static final List<String> ADAPTERS = List.of("--http-enabled", "true", "--http-adapters", "nacos,apollo");

    @Mixin
    private final RoundOptions options = new RoundOptions();

    @Override
    void checkOptions() {
        options.check(this);
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        ConfigUser.NacosUser.configureProcess(launcher.dir());
        try (BenchEnsemble servers = launcher.startLatchkey("A", SERVERS, ADAPTERS)) {
            String httpUrl = ZooServers.httpUrl(servers.processes().get(0));
            System.out.println("| subscriber | median ms | worst ms |");
            System.out.println("| --- | ---: | ---: |");
            try (ConfigRun run = new ConfigRun(ConfigUser.LATCHKEY, servers)) {
                print("lock-client", run.pusher(1).run(options.warmUpSeconds(), options.rounds()));
            }
            BenchEnsemble http = BenchEnsemble.at(URI.create(httpUrl).getAuthority());
            try (ConfigRun run = new ConfigRun(ConfigUser.NACOS, http)) {
                print("Nacos client", run.pusher(1).run(options.laterWarmUpSeconds(), options.rounds()));
            }
            try (ConfigRun run = new ConfigRun(ConfigUser.LATCHKEY, servers)) {
                Pusher pusher = run.pusher(1, () -> new ApolloSubscriber(httpUrl + "/apollo", launcher.dir()));
                print("Apollo client", pusher.run(options.laterWarmUpSeconds(), options.rounds()));
            }
            print("lock-client, after its server is killed", afterKills(servers, options.rounds()));
        }
    }

    /** The subscriber knows only the followers, and the publisher only the leader, so that no election is measured. */
    static MeasurementSeries afterKills(BenchEnsemble servers, int rounds) throws Exception {
        ServerProcess leader = servers.awaitLeader();
        servers.awaitServing();
        List<ServerProcess> followers = servers.processes().stream()
                .filter(server -> !server.equals(leader))
                .toList();
        try (ConfigRun run = new ConfigRun(ConfigUser.LATCHKEY, addressesOf(List.of(leader)))) {
            Pusher pusher = run.pusher(1, () -> ConfigUser.LATCHKEY.open(addressesOf(followers)));
            List<Slice> slices = new ArrayList<>();
            while (slices.size() < rounds) {
                ServerProcess victim = serverOfSubscriber(followers);
                victim.kill();
                victim.awaitExit();
                slices.add(pusher.push());
                victim.restart();
                servers.awaitServing();
            }
            return new MeasurementSeries(slices);
        }
    }

    private static BenchEnsemble addressesOf(List<ServerProcess> servers) {
        return BenchEnsemble.at(String.join(
                ",",
                servers.stream()
                        .map(server -> server.address.getHostString() + ":" + server.address.getPort())
                        .toList()));
    }

    /** Compares the two followers, because a server may count the status request as a connection too. */
    private static ServerProcess serverOfSubscriber(List<ServerProcess> followers) throws IOException {
        int difference = connections(followers.get(0)) - connections(followers.get(1));
        if (difference == 0) {
            throw new IOException("cannot determine the subscriber's server: both followers have as many connections");
        }
        return followers.get(difference > 0 ? 0 : 1);
    }

    private static int connections(ServerProcess server) throws IOException {
        String count = server.statusValue("Connections: ");
        if (count.isEmpty()) {
            throw new IOException("the server at " + server.address + " is not serving");
        }
        return Integer.parseInt(count);
    }

    private static void print(String subscriber, MeasurementSeries series) {
        System.out.printf(
                Locale.ROOT, "| %s | %.1f | %.1f |%n", subscriber, series.micros(50) / 1e3, series.micros(100) / 1e3);
    }
}
