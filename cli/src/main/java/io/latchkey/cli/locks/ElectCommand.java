package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.PrintingCommand;
import io.latchkey.cli.support.Table;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockInfo;
import io.latchkey.client.LossReason;
import io.latchkey.server.api.JsonField;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "elect",
        description = {
            "Run a command as the elected leader, or observe an election.",
            "",
            "Candidates are elected in FIFO order. Leadership ends when the command exits.",
            "",
            "COMMAND receives the election name in $$LATCHKEY_ELECTION, and the epoch, which increases with each"
                    + " leader, in $$LATCHKEY_EPOCH and $$LATCHKEY_FENCING_TOKEN.",
            ""
        },
        footer = {
            "  latchkey elect scheduler -- ./scheduler.sh",
            "  latchkey elect scheduler --rejoin -- ./run.sh   rejoin after losing leadership",
            "  latchkey elect scheduler -- sh -c 'exec ./write --epoch $LATCHKEY_EPOCH'",
            "  latchkey elect scheduler --observe              print the leader and each change",
            "  latchkey elect scheduler --observe -o json      one JSON object per line",
            "",
            "Exit codes: COMMAND's own, or 1 cannot run COMMAND, 2 usage error, 5 no server reachable, 7"
                    + " leadership lost (without --rejoin)."
        })
public final class ElectCommand extends PrintingCommand {
    private static final long PAUSE_MILLIS = 1_000;

    @Mixin
    private final LockedProcessOptions holding = new LockedProcessOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Election name.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --.")
    private List<String> command = List.of();

    @Option(
            names = "--rejoin",
            description = "Rejoin the election after losing leadership or the connection, instead of exiting.")
    private boolean rejoin;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Timeout for the initial connection, such as 60s. Default: half of --session, and at least 5s.")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--observe",
            description = "Print the leader and each change until interrupted, without joining the election.")
    private boolean observe;

    @Override
    protected int run() throws InterruptedException {
        if (observe && (rejoin || !command.isEmpty())) {
            throw usageError("--observe cannot be combined with a command or --rejoin");
        }
        if (!observe && command.isEmpty()) {
            throw usageError("specify a command after --, or use --observe to show the leader");
        }
        LockedProcessOptions.checkName(name);
        try (LockClient client = holding.connect(timeout, this::printNote);
                LockedProcessRunner runs = new LockedProcessRunner(client, holding, this::printNote)) {
            return observe ? observe(client, runs) : campaign(client, runs);
        } catch (LatchkeyException e) {
            throw LockFailures.unavailable(e, holding.usesTls());
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private int campaign(LockClient client, LockedProcessRunner runs) throws InterruptedException {
        while (true) {
            try (LeaderElection election = client.election(name).throughOutages()) {
                int exitCode = runs.run(
                        command, held(election.campaign().toCompletableFuture().get()));
                if (!rejoin || exitCode != ExitCode.LOST) {
                    return exitCode;
                }
            } catch (ExecutionException e) {
                if (runs.terminating()) {
                    return ExitCode.INTERRUPTED;
                }
                if (!rejoin || !(e.getCause() instanceof LatchkeyException failure)) {
                    throw LockFailures.unavailable(e.getCause() == null ? e : e.getCause(), holding.usesTls());
                }
                printNote(failure.getMessage() + "; rejoining the election");
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    private LockedProcessRunner.HeldResource held(Leadership leadership) {
        String epoch = String.valueOf(leadership.epoch().zxid());
        CompletableFuture<LossReason> lost = new CompletableFuture<>();
        leadership.onLost(lost::complete, Runnable::run);
        return new LockedProcessRunner.HeldResource(
                "the leadership of " + name,
                Map.of("LATCHKEY_ELECTION", name, "LATCHKEY_EPOCH", epoch, "LATCHKEY_FENCING_TOKEN", epoch),
                lost,
                leadership::resign);
    }

    /**
     * Prints the leader until the process is terminated. Queries it when the servers report a change, and repeatedly
     * while disconnected.
     */
    private int observe(LockClient client, LockedProcessRunner runs) throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        LeaderElection election = client.election(name);
        var unused = election.observe(leader -> changes.release(), Runnable::run);
        long shown = -1;
        boolean errorReported = false;
        while (true) {
            try {
                Optional<LockInfo.Entry> leader =
                        election.leader().toCompletableFuture().get();
                long epoch = leader.map(entry -> entry.token().zxid()).orElse(0L);
                if (epoch != shown) {
                    show(leader.orElse(null));
                    shown = epoch;
                }
                errorReported = false;
            } catch (ExecutionException e) {
                if (!errorReported && !runs.terminating()) {
                    printNote("cannot determine the leader: " + (e.getCause() == null ? e : e.getCause()).getMessage());
                }
                errorReported = true;
            }
            awaitChange(client, changes, errorReported);
        }
    }

    private static void awaitChange(LockClient client, Semaphore changes, boolean errorReported)
            throws InterruptedException {
        boolean due = false;
        while (!due) {
            due = changes.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    || errorReported
                    || client.state() != ConnectionState.CONNECTED;
        }
        changes.drainPermits();
    }

    /** The JSON output for a change of the leader. */
    private record Term(
            String election,
            @JsonField(writeNull = true) @Nullable Leader leader) {}

    private record Leader(String owner, String epoch, long sinceMs, String session) {
        static Leader of(LockInfo.Entry entry) {
            return new Leader(
                    entry.owner(),
                    String.valueOf(entry.token().zxid()),
                    entry.since().toEpochMilli(),
                    "0x" + Long.toHexString(entry.sessionId()));
        }
    }

    private void show(LockInfo.@Nullable Entry leader) {
        if (asJson()) {
            printJsonLine(new Term(name, leader == null ? null : Leader.of(leader)));
        } else if (leader == null) {
            out().println(Table.time(Instant.now().toEpochMilli()) + "  " + name + " has no leader");
        } else {
            out().println(Table.time(Instant.now().toEpochMilli()) + "  " + leader.owner() + " leads "
                    + name + ", epoch " + leader.token().zxid() + ", candidate since "
                    + Table.time(leader.since().toEpochMilli()));
        }
        flushOrExit();
    }
}
