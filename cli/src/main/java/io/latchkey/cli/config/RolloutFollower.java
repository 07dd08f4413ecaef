package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Prints a rollout's progress until it pauses or ends, and decides its gates if there is a check.
 *
 * @param author recorded for the decisions at gates
 */
record RolloutFollower(
        ApiClient client, GateCheckOption check, String author, PrintWriter out, Consumer<String> notes) {
    private static final long POLL_MS = 500;

    /** The rollout survives an outage, so the command outlasts one too. */
    private static final long OUTAGE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** How long to wait for the instances to confirm a rollback before naming them. */
    private static final int CONFIRMATION_POLLS = 6;

    /** Reports a rollout that the command has just created. */
    CommandResult reportNew(JsonNode created, boolean follow) throws InterruptedException {
        ForceOption.printWarnings(created, notes);
        RolloutReport.unmatchedExclusions(created).forEach(notes);
        out.println(RolloutReport.heading(created));
        RolloutReport.reach(created).forEach(out::println);
        out.flush();
        List<String> keys = Table.texts(created.path("keys"), "key");
        if (!keys.isEmpty()) { // A user who may not read the keys sees neither instances nor schedules.
            RolloutReport.reachWarning(created).forEach(notes);
            warnAboutSchedules(created, keys);
        }
        return progress(created, follow && !created.has("at"));
    }

    private void warnAboutSchedules(JsonNode created, List<String> keys) throws InterruptedException {
        if (created.has("at")) {
            return;
        }
        for (JsonNode other : ActiveRollout.withSchedules(
                client, KeyName.parsePrefix(created.path("namespace").asText()))) {
            if (!other.has("gray") && !Collections.disjoint(keys, Table.texts(other.path("keys"), "key"))) {
                notes.accept("WARNING: " + RolloutReport.name(other)
                        + " is scheduled for the same keys, and is cancelled if this rollout completes");
            }
        }
    }

    CommandResult report(JsonNode rollout, boolean follow) throws InterruptedException {
        out.println(RolloutReport.heading(rollout));
        return progress(rollout, follow);
    }

    private CommandResult progress(JsonNode first, boolean follow) throws InterruptedException {
        JsonNode rollout = first;
        RolloutReport report = new RolloutReport();
        report.progress(rollout).forEach(out::println);
        out.flush();
        if (rollout.path("active").asBoolean()) {
            RolloutReport.blindSpots(rollout).forEach(notes);
        }
        while (follow && rollout.path("active").asBoolean() && (!rollout.has("outcome") || isAtCheckedGate(rollout))) {
            rollout = isAtCheckedGate(rollout) ? decideGate(rollout) : poll(rollout);
            report.progress(rollout).forEach(out::println);
            out.flush();
        }
        for (int i = 0;
                follow
                        && i < CONFIRMATION_POLLS
                        && !rollout.path("mayStillHaveValue").isEmpty();
                i++) {
            rollout = poll(rollout);
        }
        List<String> lines = new ArrayList<>(RolloutReport.current(rollout));
        lines.addAll(RolloutReport.advice(rollout));
        return new CommandResult(rollout, lines).with(RolloutReport.exitCode(rollout));
    }

    private boolean isAtCheckedGate(JsonNode rollout) {
        return check.isGiven() && rollout.at("/outcome/cause").asText().equals("gate");
    }

    /** A passed check applies only to the pause that it saw. A failed one aborts whatever has happened since. */
    private JsonNode decideGate(JsonNode rollout) throws InterruptedException {
        int exitCode = check.run(rollout, notes);
        ObjectNode body = ReleaseOptions.body(
                author, exitCode == 0 ? "the check passed" : "the check exited with " + exitCode, false);
        if (exitCode == 0) {
            body.set("version", rollout.path("version"));
        }
        String path = RolloutReport.apiPath(rollout) + (exitCode == 0 ? "/resume" : "/abort");
        try {
            // The delay before the request lets a signal that has killed the check also end this process.
            return withRetries(rollout, () -> client.sendJson("POST", path, body));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.CONFLICT) {
                throw e;
            }
        }
        JsonNode now = poll(rollout);
        if (exitCode != 0 && RolloutReport.exitCode(now) == ExitCode.OK) {
            throw new CliException("the check exited with " + exitCode + ", but " + RolloutReport.name(now)
                    + " is already " + now.path("state").asText());
        } else if (now.path("version").equals(rollout.path("version"))) {
            throw new CliException(
                    ExitCode.ROLLOUT_PAUSED,
                    "the server rejected the result of the check; " + RolloutReport.name(now) + " waits at its gate");
        }
        return now;
    }

    private JsonNode poll(JsonNode rollout) throws InterruptedException {
        return withRetries(rollout, () -> client.get(RolloutReport.apiPath(rollout) + "?consistency=linearizable"));
    }

    private JsonNode withRetries(JsonNode rollout, ApiClient.Query<JsonNode> call) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            try {
                return client.awaitingNewToken(ApiClient.TOKEN_WAIT, call);
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                } else if (System.nanoTime() - start > OUTAGE_NANOS) {
                    throw new CliException(
                            e.exitCode(),
                            e.getMessage()
                                    + ". The rollout continues when the cluster recovers; run 'latchkey rollout"
                                    + " status " + RolloutReport.arguments(rollout) + " --follow'");
                }
            }
        }
    }
}
