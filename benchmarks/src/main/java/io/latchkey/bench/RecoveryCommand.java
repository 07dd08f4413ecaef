package io.latchkey.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long servers with a large data set take to serve again after kill -9, including JVM startup. */
@Command(
        name = "recovery",
        description = "Measures the time until one server or all servers are serving again after kill -9.")
final class RecoveryCommand extends ManagedClusterCommand {
    @Option(
            names = "--rounds",
            defaultValue = "5",
            paramLabel = "N",
            description = "Restarts of each kind. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    List<String> flags() {
        return List.of();
    }

    @Override
    void measure(BenchEnsemble ensemble) throws IOException, InterruptedException {
        System.out.println(described() + ", restarted after kill -9; seconds until all are serving\n");
        System.out.println("| restarted | median s | worst s | CPU s per server |");
        System.out.println("| --- | ---: | ---: | ---: |");
        List<ServerProcess> all = ensemble.processes();
        if (nodes() > 1) {
            restart(ensemble, "one of " + nodes(), all.subList(nodes() - 1, nodes()));
        }
        restart(ensemble, "all", all);
    }

    private void restart(BenchEnsemble ensemble, String what, List<ServerProcess> which)
            throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        double cpu = 0;
        for (int i = 0; i < rounds; i++) {
            which.forEach(ServerProcess::kill);
            for (ServerProcess server : which) {
                server.awaitExit();
            }
            long begin = System.nanoTime();
            for (ServerProcess server : which) {
                server.restart();
            }
            ensemble.awaitServing();
            seconds.add((System.nanoTime() - begin) / 1e9);
            for (ServerProcess server : which) {
                cpu += server.cpuSeconds() / which.size() / rounds;
            }
        }
        Collections.sort(seconds);
        System.out.printf(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %.2f |%n",
                what,
                seconds.get(rounds / 2),
                seconds.get(rounds - 1),
                cpu);
    }
}
