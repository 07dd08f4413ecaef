package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.rollout.RolloutEvent;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Prints a rollout's progress until it pauses or ends, and decides its gates if there is a check.
 *
 * @param by recorded for the decisions at gates
 */
record RolloutFollower(
        ApiClient client, FollowOptions options, Attribution by, PrintWriter out, Consumer<String> notes) {
    private static final long POLL_MS = 500;

    /** The rollout survives an outage, so the command outlasts one too. */
    private static final long OUTAGE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** How long to wait for the instances to confirm a rollback before naming them. */
    private static final int CONFIRMATION_POLLS = 6;

    /** Reports a rollout that the command has just created. */
    CommandResult reportNew(Rollout created, boolean follow) throws InterruptedException {
        RolloutReport.unmatchedExclusions(created).forEach(notes);
        out.println(RolloutReport.heading(created));
        RolloutReport.reach(created.status().reach()).forEach(out::println);
        out.flush();
        List<String> keys = created.keys();
        if (!keys.isEmpty()) { // A user who may not read the keys sees neither instances nor schedules.
            RolloutReport.reachWarning(created.status().reach(), created.plan()).forEach(notes);
            warnAboutSchedules(created, keys);
        }
        // The retry of a cancelled release can be due immediately.
        Instant at = created.plan().at();
        return progress(
                created,
                follow
                        && (at == null
                                || at.toEpochMilli()
                                        <= created.status().events().getFirst().timeMs()));
    }

    private void warnAboutSchedules(Rollout created, List<String> keys) throws InterruptedException {
        if (created.plan().at() != null) {
            return;
        }
        for (Rollout other : Rollout.active(client, KeyName.parsePrefix(created.namespace()))) {
            if (!other.hasStarted() && !Collections.disjoint(keys, other.keys())) {
                notes.accept("WARNING: " + other.name()
                        + " is scheduled for the same keys, and is cancelled if this rollout completes");
            }
        }
    }

    CommandResult report(Rollout rollout, boolean follow) throws InterruptedException {
        out.println(RolloutReport.heading(rollout));
        return progress(rollout, follow);
    }

    private CommandResult progress(Rollout first, boolean follow) throws InterruptedException {
        Rollout rollout = first;
        RolloutReport report = new RolloutReport();
        EvidenceReport evidence = new EvidenceReport();
        printNews(rollout, report, evidence);
        if (rollout.isActive()) {
            RolloutReport.blindSpots(rollout).forEach(notes);
        }
        while (follow && continuesAutomatically(rollout) && !options.hasTimedOut()) {
            rollout = isAtCheckedGate(rollout) ? decideGate(rollout) : poll(rollout);
            printNews(rollout, report, evidence);
        }
        for (int i = 0;
                follow
                        && i < CONFIRMATION_POLLS
                        && !rollout.status().mayStillHaveValue().isEmpty();
                i++) {
            rollout = poll(rollout);
        }
        List<String> lines = new ArrayList<>(RolloutReport.current(rollout));
        lines.addAll(RolloutReport.advice(rollout));
        if (follow && continuesAutomatically(rollout)) {
            notes.accept(options.timeoutOption() + " has elapsed, and " + rollout.name()
                    + " has not ended; follow it with: latchkey rollout status " + rollout.arguments()
                    + " --follow --timeout TIME");
            return new CommandResult(rollout.status(), lines).with(ExitCode.ROLLOUT_PAUSED);
        } else if (follow && rollout.isPaused() && rollout.outcome().awaiting()) {
            notes.accept("to keep following a pause that ends automatically, add --timeout TIME");
        }
        return new CommandResult(rollout.status(), lines).with(RolloutReport.exitCode(rollout));
    }

    private void printNews(Rollout rollout, RolloutReport report, EvidenceReport evidence) {
        evidence.changes(rollout.status()).forEach(out::println);
        report.progress(rollout).forEach(out::println);
        out.flush();
        evidence.warnings(rollout.status()).forEach(notes);
    }

    private boolean continuesAutomatically(Rollout rollout) {
        return rollout.isActive()
                && (!rollout.isPaused()
                        || isAtCheckedGate(rollout)
                        || (options.hasTimeout() && rollout.outcome().awaiting()));
    }

    private boolean isAtCheckedGate(Rollout rollout) {
        return options.check().isGiven()
                && rollout.isPaused()
                && rollout.outcome().cause() == RolloutEvent.Cause.GATE;
    }

    /** A passed check applies only to the pause that it saw. A failed one aborts whatever has happened since. */
    private Rollout decideGate(Rollout rollout) throws InterruptedException {
        int exitCode = options.check().run(rollout, notes);
        Attribution decision = by.withComment(exitCode == 0 ? "the check passed" : "the check exited with " + exitCode);
        int version = rollout.summary().version();
        try {
            // The delay before the request lets a signal that has killed the check also end this process.
            return withRetries(
                    rollout,
                    () -> exitCode == 0
                            ? rollout.control(client, "resume", decision, version)
                            : rollout.control(client, "abort", decision, null));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.CONFLICT) {
                throw e;
            }
        }
        Rollout now = poll(rollout);
        if (exitCode != 0 && RolloutReport.exitCode(now) == ExitCode.OK) {
            throw new CliException("the check exited with " + exitCode + ", but " + now.name() + " is already "
                    + now.summary().state());
        } else if (now.summary().version() == version) {
            throw new CliException(
                    ExitCode.ROLLOUT_PAUSED,
                    "the server rejected the result of the check; " + now.name() + " waits at its gate");
        }
        return now;
    }

    private Rollout poll(Rollout rollout) throws InterruptedException {
        return withRetries(rollout, () -> rollout.reload(client));
    }

    private Rollout withRetries(Rollout rollout, ApiClient.Query<Rollout> call) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            try {
                return client.awaitingNewToken(ApiClient.TOKEN_WAIT, call);
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                } else if (options.hasTimeout() ? options.hasTimedOut() : System.nanoTime() - start > OUTAGE_NANOS) {
                    throw new CliException(
                            e.exitCode(),
                            e.getMessage()
                                    + ". The rollout continues when the cluster recovers; run 'latchkey rollout"
                                    + " status " + rollout.arguments() + " --follow'");
                }
            }
        }
    }
}
