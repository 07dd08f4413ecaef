package io.latchkey.samples;

import io.latchkey.client.DCounter;
import io.latchkey.client.LockClient;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Draws unique numbers from a distributed counter. */
@Command(
        name = "counter",
        description = "Increment a distributed counter twice per second.",
        footer = {
            "  latchkey-sample counter     run in two terminals; each number is returned only once.",
            "  Restart the server while it runs: counting resumes without losing a number."
        })
final class CounterSample extends SampleCommand {
    private static final int PAUSE_MILLIS = 500;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/ticket",
            description = "Counter name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Number of seconds to run, excluding outages. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options())) {
            DCounter tickets = client.counter(name);
            System.out.println("connected; the current value of " + name + " is " + tickets.get());
            for (long drawn = 0; drawn * PAUSE_MILLIS < time.toMillis(); drawn++) {
                draw(tickets);
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            return DONE;
        }
    }

    private static void draw(DCounter tickets) throws InterruptedException {
        try {
            System.out.println("my number: " + tickets.increment());
        } catch (ServiceUnavailableException e) {
            System.out.println("increment failed; the counter is unchanged: " + e.getMessage());
        } catch (OutcomeUnknownException e) {
            System.out.println("outcome unknown; a number may have been skipped: " + e.getMessage());
        }
    }
}
