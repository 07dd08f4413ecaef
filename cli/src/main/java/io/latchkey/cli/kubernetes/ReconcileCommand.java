package io.latchkey.cli.kubernetes;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reconcile",
        description = {
            "Update a Kubernetes StatefulSet without losing the quorum.",
            "The Helm chart runs this command as a Job. It makes servers 1 to N the members, and replaces outdated pods"
                    + " one at a time, the leader last. While any server is down, it waits indefinitely."
        },
        footer = {
            "  latchkey reconcile latchkey --replicas 3 --prepare  before the StatefulSet changes",
            "  latchkey reconcile latchkey --replicas 3            after it has changed"
        })
public final class ReconcileCommand extends AdminCommand {
    private static final String MEMBERS = "/cluster/members";
    private static final int PEER_PORT = 2888;
    private static final int SERVER_ID_MAX = 254;
    private static final Duration PREPARE_TIMEOUT = Duration.ofSeconds(60);

    @Parameters(paramLabel = "STATEFULSET", description = "Name of the StatefulSet, in the namespace of this pod.")
    private String name = "";

    @Option(names = "--replicas", paramLabel = "N", required = true, description = "Number of servers.")
    private int replicas;

    @Option(
            names = "--prepare",
            description =
                    "Only remove the members above N, so that their pods can be deleted. Fails if that is not safe"
                            + " within 60 seconds.")
    private boolean prepare;

    private String lastProgress = "";
    private String connectionError = "";

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (replicas < 1 || replicas > SERVER_ID_MAX) {
            throw usageError("--replicas must be from 1 to " + SERVER_ID_MAX + ", but is " + replicas);
        } else if (!name.matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?")) {
            throw usageError("invalid StatefulSet name '" + name + "'; it must be a DNS label");
        }
        StatefulSetClient set = new StatefulSetClient(context().environment(), name);
        long start = System.nanoTime();
        for (Step step = advance(set); !(step instanceof Step.Done); step = advance(set)) {
            if (step instanceof Step.Wait wait) {
                if (prepare && System.nanoTime() - start > PREPARE_TIMEOUT.toNanos()) {
                    throw new CliException(
                            "cannot change the number of servers to " + replicas + ": " + wait.reason()
                                    + ". Repair the cluster with the current number, check it with 'latchkey status', and retry."
                                    + " If it was installed with the wrong number, uninstall it, which keeps the data, and install it again");
                }
                report("waiting: " + wait.reason() + connectionError);
            }
            TimeUnit.SECONDS.sleep(1);
        }
        report(prepare ? "the StatefulSet can be updated" : "all servers are members and up to date");
        return CommandResult.NONE;
    }

    /** Observes the cluster and performs one step. */
    private Step advance(StatefulSetClient set) throws InterruptedException {
        Planner planner = new Planner(replicas);
        try {
            if (prepare && set.replicas() == replicas) {
                return new Step.Done(); // Requires no server, because the update may be the fix for an outage.
            }
            Step step = prepare ? planner.prepare(membership()) : planner.next(set.pods(replicas), membership());
            perform(step, set);
            return step;
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE && e.exitCode() != ExitCode.CONFLICT) {
                throw e;
            }
            return new Step.Wait(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Membership membership() throws InterruptedException {
        try {
            connectionError = "";
            return Membership.parse(queryNode(MEMBERS));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            connectionError = " (" + e.getMessage() + ")";
            return null;
        }
    }

    private void perform(Step step, StatefulSetClient set) throws InterruptedException {
        if (step instanceof Step.Evict evict) {
            set.evict(evict.pod());
            report("evicted pod " + set.podName(evict.pod().serverId()));
        } else if (step instanceof Step.TransferLeadership transfer) {
            send("POST", "/cluster/leader", Map.of());
            report("transferred the leadership from server " + transfer.from());
        } else if (step instanceof Step.SetMembers change) {
            List<Map<String, Object>> members = change.ids().stream()
                    .map(id -> Map.<String, Object>of(
                            "serverId", id, "address", set.podName(id) + "." + name + "-servers:" + PEER_PORT))
                    .toList();
            send("PUT", MEMBERS, Map.of("If-Match", "\"" + change.version() + "\""), Map.of("members", members));
            report("set the members to " + change.ids());
        }
    }

    private void report(String progress) {
        if (!progress.equals(lastProgress)) {
            printNote(progress);
            lastProgress = progress;
        }
    }
}
