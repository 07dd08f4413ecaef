package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.DLock;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.LossReason;
import io.latchkey.client.MultiLease;
import io.latchkey.client.MultiLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lock",
        description = {
            "Run a command under a distributed lock.",
            "",
            "Acquires the lock, runs COMMAND, and releases the lock when COMMAND exits. COMMAND receives the"
                    + " fencing token in $$LATCHKEY_FENCING_TOKEN and the lock name in $$LATCHKEY_LOCK (with --and, one"
                    + " name per line). If the lock is lost, COMMAND and its children are terminated.",
            ""
        },
        footer = {
            "  latchkey lock nightly-report -- ./report.sh --all",
            "  latchkey lock nightly-report --try -- ./report.sh   only if the lock is free",
            "  latchkey lock sync --try --min-hold 30s -- ./sync   once per cron tick",
            "  latchkey lock deploy --timeout 30s -- sh -c 'echo $LATCHKEY_FENCING_TOKEN'",
            "  latchkey lock catalog --shared -- ./export.sh       with a shared (read) lock",
            "  latchkey lock stock --and invoice -- ./book.sh      acquire both atomically",
            "  latchkey lock deploy --server db1:2182 --ca ca.crt -- ./deploy.sh",
            "",
            "Exit codes: COMMAND's own, or 1 cannot run COMMAND, 2 usage error, 5 no server reachable, 6 lock"
                    + " not acquired, 7 lock lost."
        })
public final class LockCommand extends ClientCommand {
    @Mixin
    private final LockedProcessOptions holding = new LockedProcessOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Lock name.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --.")
    private List<String> command = List.of();

    @Option(
            names = "--and",
            paramLabel = "NAME",
            description = "Additional lock, acquired atomically with NAME. Repeatable.")
    private List<String> others = List.of();

    @Option(names = "--shared", description = "Acquire a shared (read) lock. Not valid with --and.")
    private boolean shared;

    @Option(names = "--try", description = "Exit with code 6 instead of waiting if the lock is held.")
    private boolean onlyIfFree;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Maximum time to connect and acquire, such as 30s. Connecting is allowed at least 1s. Default: wait for the lock indefinitely.")
    private @Nullable Duration timeout;

    @Option(
            names = "--min-hold",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Keep the lock unavailable for this long after its grant, such as 30s, even if COMMAND exits earlier. Not valid with --and.")
    private Duration minHold = Duration.ZERO;

    @Override
    protected int run() throws InterruptedException {
        if (onlyIfFree && timeout != null) {
            throw usageError("--try and --timeout cannot be combined");
        }
        if (shared && !others.isEmpty()) {
            throw usageError("--shared and --and cannot be combined");
        }
        if (!minHold.isZero() && !others.isEmpty()) {
            throw usageError("--min-hold and --and cannot be combined");
        }
        names().forEach(LockedProcessOptions::checkName);
        long beginNanos = System.nanoTime();
        try (LockClient client = holding.connect(timeout == null ? Duration.ZERO : timeout, this::printNote);
                LockedProcessRunner runs = new LockedProcessRunner(client, holding, this::printNote)) {
            timeout = timeout == null ? null : rest(timeout, beginNanos);
            return runHolding(client, runs);
        } catch (LatchkeyException e) {
            throw LockFailures.unavailable(e, holding.usesTls());
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private static Duration rest(Duration all, long beginNanos) {
        Duration rest = all.minusNanos(System.nanoTime() - beginNanos);
        return rest.isNegative() ? Duration.ZERO : rest;
    }

    private int runHolding(LockClient client, LockedProcessRunner runs) throws InterruptedException {
        Optional<LockedProcessRunner.HeldResource> granted;
        try {
            granted = others.isEmpty() ? acquireOne(client) : acquireAll(client);
        } catch (LockUnavailableException e) {
            if (runs.terminating()) {
                return ExitCode.INTERRUPTED;
            } else if (client.state()
                    == ConnectionState.CONNECTED) { // A server is reachable, so the failure has another cause.
                throw LockFailures.notGranted(e);
            }
            throw e;
        }
        if (granted.isEmpty()) {
            printNote("another client holds " + what()
                    + (minHold.isZero() ? "" : ", or its minimum hold has not elapsed") + "; the command was not run");
            return ExitCode.NOT_GRANTED;
        }
        return runs.run(command, granted.get());
    }

    private Optional<LockedProcessRunner.HeldResource> acquireOne(LockClient client) throws InterruptedException {
        DLock lock = (shared ? client.readWriteLock(name).readLock() : client.lock(name)).throughOutages();
        Optional<LockLease> granted = lock.tryAcquire(AcquireOptions.waitForever()
                .withWaitAtMost(onlyIfFree ? Duration.ZERO : timeout)
                .withMinHold(minHold));
        return granted.map(lease -> held(lease.token(), lease.lost(), lease::releaseAsync));
    }

    private Optional<LockedProcessRunner.HeldResource> acquireAll(LockClient client) throws InterruptedException {
        MultiLock locks = client.all(names().toArray(String[]::new)).throughOutages();
        Optional<MultiLease> granted = onlyIfFree
                ? locks.tryAcquire()
                : timeout != null ? locks.tryAcquire(timeout) : Optional.of(locks.acquire());
        // One transaction created all entries, so they share a fencing token.
        return granted.map(lease -> held(lease.tokens().get(0), lease.lost(), lease::releaseAsync));
    }

    private LockedProcessRunner.HeldResource held(
            FencingToken token, CompletionStage<LossReason> lost, Supplier<CompletionStage<Boolean>> release) {
        Map<String, String> variables = Map.of(
                "LATCHKEY_LOCK", String.join("\n", names()), "LATCHKEY_FENCING_TOKEN", String.valueOf(token.zxid()));
        return new LockedProcessRunner.HeldResource(what(), variables, lost.toCompletableFuture(), release);
    }

    private List<String> names() {
        List<String> names = new ArrayList<>(List.of(name));
        names.addAll(others);
        return names;
    }

    private String what() {
        return others.isEmpty() ? "the lock " + name : "one of the locks " + String.join(", ", names());
    }
}
