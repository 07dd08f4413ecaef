package io.latchkey.samples;

import io.latchkey.client.LockClient;
import io.latchkey.client.MultiLease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Acquires several locks atomically, as for a transfer between two accounts. */
@Command(
        name = "multilock",
        description = "Acquire several locks atomically, hold them, and release them.",
        footer = {
            "  latchkey-sample multilock",
            "  latchkey-sample multilock samples/account/9 samples/account/7   waits; the order cannot cause a"
                    + " deadlock.",
            "  latchkey-sample lock --name samples/account/7                   also waits; each is an ordinary"
                    + " lock."
        })
final class MultiLockSample extends SampleCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description = "Lock names. Default: samples/account/7 and samples/account/9.")
    private List<String> names = List.of("samples/account/7", "samples/account/9");

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Number of seconds to hold the locks. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (LockClient client = LockClient.connect(options())) {
            System.out.println("connected; acquiring " + String.join(", ", names) + " ...");
            int outcome;
            try (MultiLease lease = client.all(names.toArray(String[]::new)).acquire()) {
                System.out.println("all locks acquired. Fencing tokens, one per lock:");
                names.forEach(name -> System.out.println("  " + lease.token(name)));
                outcome = work(lease.lost(), time); // If one lock is lost, the others are released.
            }
            if (outcome == DONE) {
                System.out.println("released.");
            }
            return outcome;
        }
    }
}
