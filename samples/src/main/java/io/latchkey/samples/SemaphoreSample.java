package io.latchkey.samples;

import io.latchkey.client.DSemaphore;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Acquires one of two permits, holds it for a while and releases it. */
@Command(
        name = "semaphore",
        description = "Acquire one of two permits, hold it, and release it.",
        footer = "  latchkey-sample semaphore     run in three terminals; the third waits for the first.")
final class SemaphoreSample extends SampleCommand {
    private static final int PERMITS = 2;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/pool",
            description = "Semaphore name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Number of seconds to hold the permit. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (LockClient client = LockClient.connect(options())) {
            DSemaphore pool = client.semaphore(name, PERMITS);
            System.out.println("connected; " + pool.availablePermits() + " of " + pool.max()
                    + " permits are available; acquiring one ...");
            int outcome;
            try (LockLease lease = pool.acquire()) {
                System.out.println(
                        "permit acquired for " + time.toSeconds() + " s; " + pool.availablePermits() + " available.");
                outcome = work(lease.lost(), time);
            }
            if (outcome == DONE) {
                System.out.println("permit released.");
            }
            return outcome;
        }
    }
}
