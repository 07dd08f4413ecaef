package io.latchkey.samples;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Holds a lock for a limited time and writes with its guard until the servers reject a write. */
@Command(
        name = "guard",
        description = "Write under a lock guard until the lock expires and the server rejects the write.",
        footer = {
            "  latchkey-sample guard     run in two terminals and pause the first (Ctrl-Z) while it writes. The"
                    + " second",
            "                            acquires the lock two seconds after the first session expires.",
            "                            Then resume the first (fg)."
        })
final class GuardSample extends SampleCommand {
    private static final Duration LOCK_DELAY = Duration.ofSeconds(2);
    private static final String KEY = "samples/report.progress";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/report",
            description = "Lock name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Maximum number of seconds to hold the lock. Default: ${DEFAULT-VALUE}.")
    private Duration longest = Duration.ZERO;

    @Override
    public Integer call() throws Exception {
        AcquireOptions options =
                AcquireOptions.waitForever().withMaxHold(longest).withLockDelay(LOCK_DELAY);
        try (LockClient client = LockClient.connect(options());
                ConfigClient config = ConfigClient.sharing(client)) {
            System.out.println("connected; acquiring lock " + name + " ...");
            try (LockLease lease = client.lock(name).tryAcquire(options).orElseThrow()) {
                System.out.println("lock acquired for at most " + longest.toSeconds() + " s.");
                write(lease, config);
            }
            return DONE;
        }
    }

    private static void write(LockLease lease, ConfigClient config) throws Exception {
        BlockingQueue<LossReason> losses = new ArrayBlockingQueue<>(1);
        lease.onLost(losses::add, Runnable::run);
        for (int step = 1; ; step++) {
            try {
                config.publish(KEY, "step " + step, lease.guard())
                        .toCompletableFuture()
                        .get();
                System.out.println("  written: step " + step);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof LeaseLostException refused) {
                    System.out.println("REJECTED by the server: " + refused.getMessage());
                    return;
                }
                throw e;
            }
            LossReason lost = losses.poll(1, TimeUnit.SECONDS);
            if (lost != null) {
                System.out.println("LOST: " + lost + "; ignoring the loss to demonstrate the guard ...");
            }
        }
    }
}
