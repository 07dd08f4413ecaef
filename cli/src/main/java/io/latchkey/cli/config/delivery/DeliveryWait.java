package io.latchkey.cli.config.delivery;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.delivery.Delivery;
import io.latchkey.server.api.delivery.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --wait} and {@code --strict} options: waits for the server's verdict on a published change. */
public final class DeliveryWait {
    /** Long-poll timeout, short enough that the command does not overrun {@code --wait}. */
    private static final int POLL_MS = 200;

    private static final int LISTED_MAX = 10;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Wait up to TIME, for example 10s, until every running instance uses the change. Exit with "
                    + ExitCode.FAILED + " if one does not, or if there is none. The change stays published.")
    private @Nullable Duration timeout;

    @Option(
            names = "--strict",
            description = "With --wait: also fail if an instance has been offline for 30 s or more.")
    private boolean strict;

    /** Returns the time to wait, or null without {@code --wait}. */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** Reports invalid options. Call it before publishing. */
    public void validate() {
        if (strict && timeout == null) {
            throw new CliException(ExitCode.USAGE, "--strict requires --wait");
        }
    }

    /**
     * Prints the result of a successful command, and then waits for its changes. Without {@code --wait}, or after a
     * failure, it returns the result instead.
     */
    public CommandResult after(
            CommandResult result, Consumer<CommandResult> print, ApiClient client, List<AwaitedChange> changes)
            throws InterruptedException {
        if (timeout == null || result.exitCode() != ExitCode.OK) {
            return result;
        }
        print.accept(result);
        long deadline = System.nanoTime() + timeout.toNanos();
        int exitCode = ExitCode.OK;
        for (AwaitedChange change : changes) {
            CommandResult outcome = outcome(change, await(client, change, deadline));
            print.accept(outcome);
            exitCode = Math.max(exitCode, outcome.exitCode());
        }
        return CommandResult.NONE.with(exitCode);
    }

    private Delivery await(ApiClient client, AwaitedChange change, long deadline) throws InterruptedException {
        String path = change.target().namespaceApiPath() + "/delivery?";
        try {
            Delivery report = client.poll(path, change.query(), Duration.ZERO, Delivery.class);
            long left = deadline - System.nanoTime();
            while (left > 0 && mayStillSucceed(report.verdict())) {
                String next = path + DeliveryCommand.next(report, POLL_MS);
                report = client.awaitingNewToken(
                        Duration.ofNanos(left),
                        () -> client.poll(next, change.query(), Duration.ofMillis(POLL_MS), Delivery.class));
                left = deadline - System.nanoTime();
            }
            return report;
        } catch (CliException e) {
            throw new CliException(
                    e.exitCode(), "the change was published, but its delivery status is unknown: " + e.getMessage());
        }
    }

    private boolean mayStillSucceed(Verdict verdict) {
        return verdict == Verdict.PENDING
                || verdict == Verdict.UNCONFIRMED
                || (strict && verdict == Verdict.APPLIED_WHERE_CONNECTED);
    }

    private CommandResult outcome(AwaitedChange change, Delivery report) {
        List<String> notes = new ArrayList<>(DeliveryCommand.unreadWarnings(report));
        DeliveryCommand.anonymousNote(report).ifPresent(note -> notes.add("WARNING: " + note));
        Verdict verdict = report.verdict();
        int all = report.clients().size();
        String others = instancesWithout(report);
        String count = report.counts().applied() + " of " + all + (all == 1 ? " instance has " : " instances have ")
                + change.what() + (others.isEmpty() ? "" : ": " + others);
        if (verdict == Verdict.APPLIED || (verdict == Verdict.APPLIED_WHERE_CONNECTED && !strict)) {
            return new CommandResult(null, List.of(count), notes, ExitCode.OK);
        }
        notes.add("the change was published, but "
                + switch (verdict) {
                    case NO_INSTANCES ->
                        all > 0
                                ? "no instance is connected; " + count
                                : "no instance is subscribed to " + change.target()
                                        + "; check the name, or omit --wait if none is running";
                    case SUPERSEDED ->
                        "another change has replaced it; see: latchkey releases "
                                + KeyName.shellQuote(change.target().namespace());
                    default ->
                        others.isEmpty()
                                ? "instances may still be reconnecting after a restart or an outage of the server; run"
                                        + " the command again"
                                : count;
                });
        return new CommandResult(null, List.of(), notes, ExitCode.FAILED);
    }

    private static String instancesWithout(Delivery report) {
        List<String> lines = report.clients().stream()
                .filter(client -> !client.state().equals("applied"))
                .map(client -> DeliveryCommand.name(client) + ": " + DeliveryCommand.stateWithReason(client))
                .toList();
        return String.join("; ", lines.subList(0, Math.min(lines.size(), LISTED_MAX)))
                + (lines.size() > LISTED_MAX
                        ? "; and " + (lines.size() - LISTED_MAX) + " more; see 'latchkey delivery'"
                        : "");
    }
}
