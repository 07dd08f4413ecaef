package io.latchkey.samples;

import io.latchkey.client.DBarrier;
import io.latchkey.client.LockClient;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Workers pause before their next step while the barrier is closed, for example during maintenance. */
@Command(
        name = "barrier",
        description = "Work in steps, and pause while a barrier is closed.",
        footer = {
            "  latchkey-sample barrier work     run in two terminals",
            "  latchkey-sample barrier close    pause both workers and any new worker",
            "  latchkey-sample barrier open     resume all workers"
        })
final class BarrierSample extends SampleCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private enum Role {
        work,
        close,
        open
    }

    @Parameters(
            paramLabel = "ROLE",
            description = "work, close or open. A closed barrier stays closed until it is opened.")
    private Role role = Role.work;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/upkeep",
            description = "Barrier name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "30",
            converter = SecondsConverter.class,
            description = "Number of seconds to work, excluding pauses. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options())) {
            DBarrier gate = client.barrier(name);
            switch (role) {
                case work -> work(gate);
                case close -> {
                    gate.set(); // The barrier stays closed after this process exits.
                    System.out.println("CLOSED.");
                }
                case open -> {
                    gate.remove();
                    System.out.println("OPEN.");
                }
            }
            return DONE;
        }
    }

    private void work(DBarrier gate) throws InterruptedException {
        for (long step = 1; step <= time.toSeconds(); step++) {
            pass(gate);
            System.out.println("step " + step);
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private static void pass(DBarrier gate) throws InterruptedException {
        boolean open = false;
        while (!open) {
            try {
                open = gate.await(TIMEOUT);
                if (!open) {
                    System.out.println("the barrier is closed; waiting ...");
                }
            } catch (ServiceUnavailableException e) {
                System.out.println("no server is reachable; waiting ...");
            }
        }
    }
}
