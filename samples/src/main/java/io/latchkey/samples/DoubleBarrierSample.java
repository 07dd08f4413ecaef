package io.latchkey.samples;

import io.latchkey.client.Attendance;
import io.latchkey.client.DDoubleBarrier;
import io.latchkey.client.LockClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts working once enough members have arrived, and exits when all have finished. */
@Command(
        name = "double-barrier",
        description = "Start and finish work together with other processes.",
        footer = {
            "  latchkey-sample double-barrier                 waits for a second process",
            "  latchkey-sample double-barrier --seconds 10    both start; the faster one waits for the other to"
                    + " finish."
        })
final class DoubleBarrierSample extends SampleCommand {
    private static final int TIME_IS_UP = 1;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/shift",
            description = "Barrier name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "2",
            description =
                    "Number of members required to start; must be the same in all processes. Default: ${DEFAULT-VALUE}.")
    private int members;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "5",
            converter = SecondsConverter.class,
            description = "Number of seconds to work. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Option(
            names = "--wait",
            paramLabel = "N",
            defaultValue = "60",
            converter = SecondsConverter.class,
            description = "Number of seconds to wait for the other members when entering and leaving. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Duration longest = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (LockClient client = LockClient.connect(options())) {
            DDoubleBarrier shift = client.doubleBarrier(name, members);
            System.out.println("connected; waiting for " + shift.members() + " members ...");
            Optional<Attendance> entered = shift.enter(longest);
            if (entered.isEmpty()) {
                System.out.println("timed out before enough members arrived.");
                return TIME_IS_UP;
            }
            try (Attendance me =
                    entered.get()) { // Leaves even if the work fails, so that other members do not wait for it.
                System.out.println("ENTERED: all members have arrived. Working ...");
                int outcome = work(me.lost(), time);
                return outcome == DONE ? leave(me) : outcome;
            }
        }
    }

    private int leave(Attendance me) throws InterruptedException {
        System.out.println("done; waiting for the other members to finish ...");
        boolean together = me.leave(longest);
        System.out.println(
                together ? "LEFT: all members have finished." : "timed out while other members are still working.");
        return together ? DONE : TIME_IS_UP;
    }
}
