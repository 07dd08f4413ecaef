package io.latchkey.testing.rehearsal.application;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs the {@link Workload} with the Java client. Its arguments are its dedicated lock and the servers. */
public final class PlainApplication {
    private PlainApplication() {}

    public static void main(String[] args) throws InterruptedException {
        ClientOptions options = ClientOptions.builder(args[1])
                .tls(Path.of(System.getenv("LATCHKEY_CA")))
                .build();
        LockClient locks = LockClient.connect(options);
        ConfigClient config = ConfigClient.connect(options);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            locks.close();
            config.close();
        }));

        ConfigView view = config.view("orders").ready(Duration.ofSeconds(10));
        Workload.repeat("orders", () -> Workload.read(() -> pool(view.snapshot()), view.state()));
        Workload.publish(config, args[0]);
        for (String name : List.of(Workload.SHARED_LOCK, args[0])) {
            Workload.repeat(name, () -> {
                try (LockLease lease = locks.lock(name).acquire()) {
                    Workload.hold(name, lease.token(), lease::isValid);
                }
            });
        }
        Workload.repeat(Workload.ELECTION, () -> {
            try (LeaderElection election = locks.election(Workload.ELECTION)) {
                Leadership term = election.campaign().toCompletableFuture().get();
                Workload.hold(Workload.ELECTION, term.epoch(), term::isValid);
            }
        });
    }

    private static String pool(Map<String, String> values) {
        return values.getOrDefault("pool.max-size", "10") + "/" + values.getOrDefault("pool.timeout", "5s");
    }
}
