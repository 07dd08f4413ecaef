package io.latchkey.testing.faults;

import io.latchkey.client.LatchkeyException;
import io.latchkey.testing.faults.check.Analysis;
import io.latchkey.testing.faults.check.LossCheck;
import io.latchkey.testing.faults.check.Verdict;
import io.latchkey.testing.faults.cluster.Distribution;
import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.Crash;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.Write;
import io.latchkey.testing.faults.injection.Episode;
import io.latchkey.testing.faults.injection.FaultInjector;
import io.latchkey.testing.faults.injection.FaultKind;
import io.latchkey.testing.faults.workload.ReplicaAccess;
import io.latchkey.testing.faults.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One seed on a fresh cluster. The run alternates between faults and recovery. Recovery is defined by the progress of
 * every client, not by a fixed time, so a slow machine makes a run longer but does not change its verdict.
 */
final class FaultRun {
    private static final int POLL_MS = 50;

    private final List<Episode> plan;
    private final Duration timeout;
    private final PrintWriter out;
    private final History history = new History();
    private final ProcessCluster cluster;
    private final Workload workload;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** @param timeout the limit for startup, for each recovery, and for reading each replica */
    FaultRun(
            Distribution distribution,
            int servers,
            long seed,
            List<Episode> plan,
            Duration timeout,
            Path directory,
            PrintWriter out) {
        this.plan = plan;
        this.timeout = timeout;
        this.out = out;
        cluster = new ProcessCluster(distribution, servers, directory, history);
        workload = new Workload(history, seed);
    }

    History history() {
        return history;
    }

    List<Replica> replicas() {
        return replicas;
    }

    /** Runs the plan and checks the history. No server process or mount remains afterwards. */
    Analysis run() throws IOException, InterruptedException {
        Cleanup cleanup = new Cleanup(cluster::close);
        try (cleanup) {
            try (workload) {
                try {
                    start();
                } catch (IOException | TimeoutException | LatchkeyException e) {
                    return Analysis.notStarted(
                            "the cluster did not start: " + (cluster.hasCrashed() ? crash() : e.getMessage()));
                }
                injectFaults();
            }
            workload.failure().ifPresent(problems::add);
            readReplicas();
        }
        return Analysis.of(history, replicas, cluster.ids().size(), problems);
    }

    private void start() throws IOException, InterruptedException, TimeoutException {
        cluster.start(plan.stream()
                .flatMap(episode -> episode.steps().stream())
                .anyMatch(step -> step.fault().kind() == FaultKind.POWER));
        awaitRecovery();
        if (cluster.hasCrashed()) {
            throw new IOException(crash());
        }
        try (ReplicaAccess access = new ReplicaAccess(cluster, 1, timeout)) {
            access.createZnodes();
        }
        workload.start(cluster, timeout);
    }

    private String crash() {
        return history.all(Crash.class).getFirst().toString();
    }

    private void injectFaults() throws InterruptedException {
        FaultInjector injector = new FaultInjector(cluster, history, out);
        try {
            awaitRecovery();
            for (Episode episode : plan) {
                if (isAborted()) {
                    break;
                }
                injector.run(episode);
                awaitRecovery();
            }
            awaitLostLeases();
        } catch (IOException | TimeoutException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    private boolean isAborted() throws InterruptedException {
        if (Cleanup.isExiting()) {
            throw new InterruptedException();
        }
        return cluster.hasCrashed() || workload.failure().isPresent();
    }

    /** Waits until all servers serve and all clients make progress, or until the run is aborted. */
    private void awaitRecovery() throws InterruptedException, TimeoutException {
        long since = history.now();
        workload.resetProgress();
        while (!isAborted()) {
            List<String> stalled = new ArrayList<>(workload.stalledClients());
            cluster.ids().stream()
                    .filter(id -> !cluster.isServing(id, since))
                    .forEach(id -> stalled.add("server " + id));
            if (stalled.isEmpty() && cluster.leader().isPresent()) {
                return;
            }
            if (history.now() - since > timeout.toNanos()) {
                throw new TimeoutException("no progress within " + timeout.toSeconds() + " s without faults: "
                        + (stalled.isEmpty() ? "no leader" : String.join(", ", stalled)));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /** Extends a short run until the silent holders have lost enough leases for a verdict. */
    private void awaitLostLeases() throws InterruptedException, TimeoutException {
        long since = history.now();
        while (!isAborted() && LossCheck.check(history.all(LockHold.class)).verdict() == Verdict.UNKNOWN) {
            if (history.now() - since > timeout.toNanos()) {
                throw new TimeoutException(
                        "no progress within " + timeout.toSeconds() + " s without faults: silent lock holders");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    private void readReplicas() throws InterruptedException {
        List<Write> writes = history.all(Write.class);
        boolean readOnly = false;
        for (int server : cluster.ids()) {
            if (!cluster.isRunning(server)) {
                problems.add("cannot read the final state of server " + server + ": it is not running");
                continue;
            }
            try (ReplicaAccess access = new ReplicaAccess(cluster, server, timeout)) {
                if (!readOnly) {
                    access.rejectWrites();
                    readOnly = true;
                }
                replicas.add(access.read(writes));
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        cluster.hasCrashed();
    }
}
