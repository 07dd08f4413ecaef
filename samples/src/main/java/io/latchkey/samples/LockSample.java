package io.latchkey.samples;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Acquires a lock, prints its fencing token, holds it for a while and releases it. */
@Command(
        name = "lock",
        description = "Acquire a lock, print its fencing token, hold it, and release it.",
        footer = {
            "  latchkey-sample lock     run in two terminals; the second waits for the first.",
            "  Stop the server while the lock is held: the holder is notified before another client can acquire"
                    + " it."
        })
final class LockSample extends SampleCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/door",
            description = "Lock name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Number of seconds to hold the lock. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options())) {
            System.out.println("connected; acquiring lock " + name + " ...");
            int outcome;
            try (LockLease lease = client.lock(name).acquire()) {
                System.out.println(
                        "lock acquired. Fencing token: " + lease.token()
                                + "\n  (send it with every write; the resource rejects tokens lower than the highest it has seen)");
                outcome = hold(lease);
            }
            if (outcome == DONE) {
                System.out.println("released.");
            }
            return outcome;
        }
    }

    private int hold(LockLease lease) throws InterruptedException {
        BlockingQueue<LossReason> losses = new ArrayBlockingQueue<>(1);
        lease.onLost(losses::add, Runnable::run);
        for (long second = 0; second < time.toSeconds(); second++) {
            System.out.println("  working; without a connection, the lease would stay valid for another "
                    + lease.remaining().toMillis() + " ms");
            LossReason lost = losses.poll(1, TimeUnit.SECONDS);
            if (lost != null) {
                System.out.println(
                        "LOST: " + lost + "; stopping immediately because another client may hold the lock.");
                return LOST;
            }
        }
        return DONE;
    }
}
