package io.latchkey.samples;

import io.latchkey.client.DLatch;
import io.latchkey.client.LockClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Waits until several other processes have counted down a latch. */
@Command(
        name = "latch",
        description = "Wait until other processes have counted a latch down to zero.",
        footer = {
            "  latchkey-sample latch wait --count 2    sets the count to 2 and waits",
            "  latchkey-sample latch done              run twice in another terminal to open the latch."
        })
final class LatchSample extends SampleCommand {
    private static final int NOT_OPEN = 1;

    private enum Role {
        wait,
        done
    }

    @Parameters(paramLabel = "ROLE", description = "wait (until the latch opens) or done (count down by 1).")
    private Role role = Role.wait;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/ready",
            description = "Latch name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "3",
            description = "Initial count, if the latch is not already set. Default: ${DEFAULT-VALUE}.")
    private long count;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            converter = SecondsConverter.class,
            description = "Number of seconds to wait. Default: ${DEFAULT-VALUE}.")
    private Duration longest = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options())) {
            DLatch ready = client.latch(name);
            if (role == Role.wait) {
                return await(ready);
            }
            long left = ready.countDown();
            System.out.println("counted down; " + (left == 0 ? "the latch is OPEN" : left + " remaining"));
            return DONE;
        }
    }

    private int await(DLatch ready) throws InterruptedException {
        boolean set = ready.trySetCount(count); // If several processes start concurrently, only one sets the count.
        System.out.println("waiting for " + ready.getCount()
                + (set ? " (count set by this process) ..." : " (count set earlier) ..."));
        if (ready.await(longest)) { // The wait survives server restarts.
            System.out.println("OPEN: the count has reached zero.");
            return DONE;
        }
        System.out.println("timed out with a count of " + ready.getCount() + ".");
        return NOT_OPEN;
    }
}
