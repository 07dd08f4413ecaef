package io.latchkey.samples;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.ServiceUnavailableException;
import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code bin/latchkey-sample} command line, with one subcommand per sample. */
@Command(
        name = "latchkey-sample",
        subcommands = {
            LockSample.class,
            ReadWriteLockSample.class,
            MultiLockSample.class,
            SemaphoreSample.class,
            LeaderSample.class,
            LeaderLatchSample.class,
            CounterSample.class,
            LatchSample.class,
            BarrierSample.class,
            DoubleBarrierSample.class,
            GroupSample.class,
            LiveConfigSample.class,
            RolloutSample.class,
            GuardSample.class,
            FenceSample.class
        },
        synopsisSubcommandLabel = "SAMPLE",
        description = {"Sample programs for Latchkey. Run them in several terminals, or copy their source.", ""},
        footer = {
            "",
            "Run 'latchkey-sample SAMPLE --help' for options and suggested experiments.",
            "Exit codes: 0 success, 1 no server reachable or lock lost, 2 usage error."
        })
public final class Samples {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;
    private static final long SHUTDOWN_SECONDS = 5;

    @CommandLine.Option(
            names = {"-h", "--help"},
            order = 102, // After the options of SampleCommand.
            usageHelp = true,
            scope = CommandLine.ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // Only picocli uses this field, through its annotation.
    private boolean helpRequested;

    private Samples() {}

    /** Runs one sample. */
    public static void main(String[] arguments) {
        CountDownLatch ended = new CountDownLatch(1);
        Thread sample = Thread.currentThread();
        // Ctrl-C interrupts the sample, so that it releases its locks instead of letting the session expire.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(sample, ended), "ctrl-c"));
        int exitCode = commandLine().execute(arguments);
        ended.countDown();
        System.exit(exitCode);
    }

    private static void interrupt(Thread sample, CountDownLatch ended) {
        sample.interrupt();
        try {
            if (!ended.await(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("exiting without closing the session; it will expire");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the command line with all samples. */
    public static CommandLine commandLine() {
        return new CommandLine(new Samples())
                .setExpandAtFiles(false)
                .setUsageHelpWidth(110)
                .setExecutionExceptionHandler((failure, command, parsed) -> reportFailure(failure, command));
    }

    /** Prints only the message, without a stack trace, if it is self-explanatory. */
    private static int reportFailure(Exception failure, CommandLine command) throws Exception {
        PrintWriter err = command.getErr();
        switch (failure) {
            case InterruptedException _ -> {
                err.println("interrupted; the session is closed."); // So no lock is still held.
                return DONE;
            }
            case IllegalArgumentException _ -> {
                err.println(failure.getMessage());
                err.println("Run '" + command.getCommandSpec().qualifiedName() + " --help' for details.");
                return USAGE_ERROR;
            }
            case LeaseLostException _ -> err.println("LOST: " + failure.getMessage());
            case ServiceUnavailableException _, LockUnavailableException _ -> {
                err.println(failure.getMessage());
                err.println("Is a server running? Start one with: bin/latchkey dev");
            }
            case LatchkeyException _ -> err.println(failure.getMessage());
            default -> throw failure;
        }
        return FAILED;
    }
}
