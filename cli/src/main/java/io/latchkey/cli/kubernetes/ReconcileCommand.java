package io.latchkey.cli.kubernetes;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.NoContent;
import io.latchkey.server.api.cluster.MemberList;
import io.latchkey.server.api.cluster.MemberRequest;
import io.latchkey.server.api.cluster.MembersReplaceRequest;
import io.latchkey.server.api.cluster.TransferRequest;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            "The Helm chart runs this command. It makes servers 1 to N the members, and replaces outdated pods"
                    + " one at a time, the leader last. While any server is down, it waits indefinitely."
        },
        footer = {
            "  latchkey reconcile latchkey --watch /tmp/ready      in a Deployment",
            "  latchkey reconcile latchkey --leave 5               before server 5 stops"
        })
public final class ReconcileCommand extends AdminCommand {
    private static final String MEMBERS = "/cluster/members";
    private static final int PEER_PORT = 2888;
    private static final int IDLE_POLL_SECONDS = 5;
    private static final String UP_TO_DATE = "all servers are members and up to date";

    @Parameters(paramLabel = "STATEFULSET", description = "Name of the StatefulSet, in the namespace of this pod.")
    private String name = "";

    @Option(
            names = "--leave",
            paramLabel = "ID",
            description = "For a preStop hook: if ID is above N, remove the members above N as soon as the others"
                    + " have a quorum. Otherwise, do nothing.")
    private @Nullable Integer leaving;

    @Option(
            names = "--watch",
            paramLabel = "FILE",
            description = "Run until stopped. FILE exists while all servers are up to date, for a readiness probe.")
    private @Nullable Path readyFile;

    @Option(
            names = "--revision",
            paramLabel = "TEXT",
            description = "Act only while the StatefulSet's annotation latchkey.io/revision has this value.")
    private @Nullable String revision;

    private String lastProgress = "";
    private String connectionError = "";
    private long caModifiedMillis;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (leaving != null && readyFile != null) {
            throw usageError("--leave and --watch cannot be combined");
        } else if (!name.matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?")) {
            throw usageError("invalid StatefulSet name '" + name + "'; it must be a DNS label");
        }
        client(); // Fails for an unusable credential file, which a watch would otherwise take for an outage.
        StatefulSetClient set = new StatefulSetClient(context().environment(), name);
        if (readyFile != null) {
            watch(set, readyFile);
        } else if (leaving == null) {
            runUntilDone(set);
            report(UP_TO_DATE);
        } else if (new Planner(set.read().replicas())
                .isSurplus(leaving)) { // Not retried, so that it cannot delay a restart.
            runUntilDone(set);
        }
        return CommandResult.NONE;
    }

    private void runUntilDone(StatefulSetClient set) throws InterruptedException {
        for (Step step = advance(set); !(step instanceof Step.Done); step = advance(set)) {
            if (step instanceof Step.Wait wait) {
                report("waiting: " + wait.reason() + connectionError);
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private void watch(StatefulSetClient set, Path file) throws InterruptedException {
        while (true) {
            Step step = advance(set);
            boolean done = step instanceof Step.Done;
            if (done) {
                report(UP_TO_DATE);
            } else if (step instanceof Step.Wait wait) {
                report("waiting: " + wait.reason() + connectionError);
            }
            setReady(file, done);
            TimeUnit.SECONDS.sleep(done ? IDLE_POLL_SECONDS : 1);
        }
    }

    private static void setReady(Path file, boolean ready) {
        try {
            if (!ready) {
                Files.deleteIfExists(file);
            } else if (!Files.exists(file)) {
                Files.createFile(file);
            }
        } catch (IOException e) {
            throw new CliException("cannot update " + file + ": " + IoErrorMessages.describe(e));
        }
    }

    /** Observes the cluster and performs one step. */
    private Step advance(StatefulSetClient set) throws InterruptedException {
        try {
            connectionError = "";
            Step step = plan(set);
            perform(step, set);
            return step;
        } catch (CliException e) {
            // A watch also outlasts a missing StatefulSet or Role, because tools apply resources in any order.
            if (readyFile == null && e.exitCode() != ExitCode.UNAVAILABLE && e.exitCode() != ExitCode.CONFLICT) {
                throw e;
            }
            return new Step.Wait(String.valueOf(e.getMessage()));
        }
    }

    private Step plan(StatefulSetClient set) throws InterruptedException {
        StatefulSet desired = set.read();
        Planner planner = new Planner(desired.replicas());
        if (revision != null && !revision.equals(desired.revision())) {
            return new Step.Wait("the StatefulSet has revision '" + desired.revision()
                    + "', but this reconciler handles '" + revision + "'");
        } else if (leaving != null) {
            return planner.isSurplus(leaving) ? planner.leave(leaving, membership()) : new Step.Done();
        }
        List<Pod> pods = set.pods(desired, planner.replicas());
        Step step = planner.next(pods, membership());
        // The servers can take seconds to respond, and a pod from a newer template would look outdated.
        return set.read().equals(desired) ? step : new Step.Wait("the StatefulSet has changed");
    }

    private @Nullable Membership membership() throws InterruptedException {
        try {
            reloadChangedCa();
            return Membership.of(get(MEMBERS, MemberList.class));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            connectionError = " (" + e.getMessage() + ")";
            return null;
        }
    }

    private void reloadChangedCa() {
        Path ca = api().signIn().authority();
        long modifiedMillis = ca == null ? 0 : ca.toFile().lastModified();
        if (modifiedMillis != caModifiedMillis) {
            caModifiedMillis = modifiedMillis;
            discardClient();
        }
    }

    private void perform(Step step, StatefulSetClient set) throws InterruptedException {
        switch (step) {
            case Step.Evict(Pod pod) -> {
                set.evict(pod);
                report("evicted pod " + set.podName(pod.serverId()));
            }
            case Step.TransferLeadership(int from) -> {
                send("POST", "/cluster/leader", new TransferRequest(null), NoContent.class);
                report("transferred the leadership from server " + from);
            }
            case Step.SetMembers(int version, List<Integer> ids) -> {
                List<MemberRequest.WithId> members = ids.stream()
                        .map(id -> new MemberRequest.WithId(
                                id,
                                new MemberRequest(
                                        set.podName(id) + "." + name + "-servers:" + PEER_PORT, null, null, "")))
                        .toList();
                send(
                        "PUT",
                        MEMBERS,
                        Map.of("If-Match", "\"" + version + "\""),
                        new MembersReplaceRequest(members),
                        NoContent.class);
                report("set the members to " + ids);
            }
            case Step.Done _, Step.Wait _ -> {}
        }
    }

    private void report(String progress) {
        if (!progress.equals(lastProgress)) {
            printNote(progress);
            lastProgress = progress;
        }
    }
}
