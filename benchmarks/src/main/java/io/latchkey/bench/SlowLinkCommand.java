package io.latchkey.bench;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the cold start of a fleet, and its recovery from an outage, over a link of limited bandwidth. */
@Command(
        name = "slow-link",
        usageHelpWidth = 110,
        description = {
            "Measures how long Java clients on a shared slow link take to load a namespace and to recover from an outage.",
            "The clients have default settings, start at the same time and hold one lock each. One short value changes",
            "during the outage.",
            ""
        })
final class SlowLinkCommand extends MeasuringCommand {
    private static final String NAMESPACE = "bench";

    @Option(
            names = "--clients",
            defaultValue = "20",
            paramLabel = "N",
            description = "Number of clients. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--keys",
            defaultValue = "100",
            paramLabel = "N",
            description = "Number of keys. Default: ${DEFAULT-VALUE}.")
    private int keys;

    @Option(
            names = "--size",
            defaultValue = "10000",
            paramLabel = "BYTES",
            description = "Bytes per value. Default: ${DEFAULT-VALUE}.")
    private int size;

    @Option(
            names = "--mbits",
            defaultValue = "10",
            paramLabel = "RATE",
            description = "Bandwidth of the link, in Mbit/s. Default: ${DEFAULT-VALUE}.")
    private double mbits;

    @Option(
            names = "--outage",
            defaultValue = "12",
            paramLabel = "SECONDS",
            description = "Length of the outage. Default: ${DEFAULT-VALUE}.")
    private int outageSeconds;

    @Override
    void checkOptions() {
        check(
                clients > 0 && keys > 0 && size > 0 && mbits > 0 && outageSeconds > 0,
                "--clients, --keys, --size, --mbits and --outage must be positive");
    }

    private double bytesPerSecond() {
        return mbits * 1e6 / Byte.SIZE;
    }

    private double transferSeconds() {
        return (double) clients * keys * size / bytesPerSecond();
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws Exception {
        try (BenchEnsemble server = launcher.startLatchkey("A", 1, List.of());
                ConfigClient publisher = ConfigClient.connect(server.connectString());
                ThrottledRelay link = new ThrottledRelay(server.processes().get(0).address, bytesPerSecond())) {
            for (int i = 0; i < keys; i++) {
                publisher
                        .publish(NAMESPACE + "/key" + i, "x".repeat(size))
                        .toCompletableFuture()
                        .get();
            }
            List<LockClient> fleet = new ArrayList<>();
            try {
                while (fleet.size() < clients) {
                    fleet.add(LockClient.connect(link.address()));
                }
                measureFleet(fleet, publisher, link);
            } finally {
                fleet.forEach(LockClient::close);
            }
        }
    }

    private void measureFleet(List<LockClient> fleet, ConfigClient publisher, ThrottledRelay link) throws Exception {
        List<LockLease> leases = new ArrayList<>();
        for (LockClient client : fleet) {
            leases.add(client.lock("bench/" + leases.size()).acquire());
        }
        System.out.println("| phase | seconds until the last client is current | kB transferred |");
        System.out.println("| --- | ---: | ---: |");
        long start = System.nanoTime();
        List<ConfigView> views = fleet.stream()
                .map(client -> ConfigClient.sharing(client).view(NAMESPACE))
                .toList();
        report("cold start", start, link, () -> views.stream().allMatch(view -> view.state() == ConfigView.State.LIVE));
        long lost = leases.stream().filter(lease -> !lease.isValid()).count();

        link.fail();
        publisher.publish(NAMESPACE + "/flag", "on").toCompletableFuture().get();
        TimeUnit.SECONDS.sleep(outageSeconds);
        link.repair();
        report(
                "recovery",
                System.nanoTime(),
                link,
                () -> views.stream().allMatch(view -> view.getString("flag", "").equals("on")));
        System.out.printf(
                Locale.ROOT,
                "%nThe link carries all values in %.1f s. Locks lost during the cold start: %d of %d.%n",
                transferSeconds(),
                lost,
                clients);
    }

    private void report(String phase, long startNanos, ThrottledRelay link, BooleanSupplier done)
            throws IOException, InterruptedException {
        long limitSeconds = 60 + (long) (4 * transferSeconds());
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(limitSeconds)) {
                throw new IOException("the " + phase + " did not complete within " + limitSeconds + " s");
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %,d |%n",
                phase,
                (System.nanoTime() - startNanos) / 1e9,
                link.takeCarriedBytes() / 1_000);
    }
}
