package io.latchkey.testing.faults.injection;

import io.latchkey.testing.faults.cluster.Network;
import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.FaultSpan;
import io.latchkey.testing.faults.history.History;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Applies episodes to a cluster, and records them in the history. */
public final class FaultInjector {
    /** Shorter than the peer heartbeat timeout and than any lease. */
    private static final int FLAP_STALL_MS = 400;

    private static final int FLAP_PAUSE_MS = 600;

    private record Injected(Fault fault, List<Integer> servers, String detail, long time) {}

    private final ProcessCluster cluster;
    private final History history;
    private final PrintWriter out;

    public FaultInjector(ProcessCluster cluster, History history, PrintWriter out) {
        this.cluster = cluster;
        this.history = history;
        this.out = out;
    }

    /** Injects the faults, waits for their durations, and repairs the cluster. Does not wait for its recovery. */
    public void run(Episode episode) throws IOException, InterruptedException {
        List<Injected> injected = new ArrayList<>();
        for (Episode.Step step : episode.steps()) {
            Injected one = inject(step.fault(), new Random(step.seed()));
            injected.add(one);
            out.printf("  %9s  %s: %s%n", History.format(one.time), one.fault, one.detail);
            waitUntil(history.now() + step.duration().toNanos(), injected);
        }
        long end = history.now();
        for (Injected one : injected) {
            history.add(new FaultSpan(
                    one.fault.toString(), one.fault.kind().toString(), one.servers, one.detail, one.time, end));
        }
        cluster.repair();
    }

    /** Keeps a flapping fault in effect while it waits. The other faults need no further action. */
    private void waitUntil(long end, List<Injected> injected) throws InterruptedException {
        List<Integer> flapping = injected.stream()
                .filter(one -> one.fault == Fault.FLAP_MINORITY)
                .flatMap(one -> one.servers.stream())
                .toList();
        List<Integer> others =
                cluster.ids().stream().filter(id -> !flapping.contains(id)).toList();
        while (!flapping.isEmpty() && history.now() < end) {
            cluster.network().partition(flapping, others, Network.Mode.BLACK_HOLE);
            sleep(FLAP_STALL_MS, end);
            cluster.network().partition(flapping, others, Network.Mode.RESET);
            cluster.network().heal();
            sleep(FLAP_PAUSE_MS, end);
        }
        TimeUnit.NANOSECONDS.sleep(end - history.now());
    }

    private void sleep(int millis, long latestEnd) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(Math.min(TimeUnit.MILLISECONDS.toNanos(millis), latestEnd - history.now()));
    }

    private Injected inject(Fault fault, Random random) throws IOException, InterruptedException {
        List<Integer> shuffled = new ArrayList<>(cluster.ids());
        Collections.shuffle(shuffled, random);
        int minority = shuffled.size() / 2;
        List<Integer> targets = sorted(
                switch (fault) {
                    // An earlier fault of the episode may have left the cluster without a leader.
                    case KILL_LEADER, PAUSE_LEADER, ISOLATE_LEADER, POWER_LEADER ->
                        List.of(cluster.leader().orElse(shuffled.getFirst()));
                    case KILL_MINORITY, PAUSE_MINORITY, ISOLATE_MINORITY, BRIDGE, FLAP_MINORITY ->
                        shuffled.subList(0, minority);
                    case KILL_MAJORITY -> shuffled.subList(0, minority + 1);
                    case KILL_ALL, POWER_ALL -> shuffled;
                });
        long time = history.now();
        String detail = names(targets);
        switch (fault.kind()) {
            case KILL -> cluster.kill(targets);
            case PAUSE -> cluster.pause(targets);
            case POWER -> cluster.losePower(targets);
            case PARTITION -> {
                if (fault != Fault.FLAP_MINORITY) {
                    detail += partition(fault, targets, shuffled, random);
                }
            }
        }
        return new Injected(fault, targets, detail, time);
    }

    /** Returns a description of the other side and of the mode. */
    private String partition(Fault fault, List<Integer> targets, List<Integer> shuffled, Random random) {
        List<Integer> others = new ArrayList<>(shuffled);
        others.removeAll(targets);
        if (fault == Fault.BRIDGE) {
            others.removeFirst();
        }
        boolean reset = random.nextInt(3) == 0;
        cluster.network().partition(targets, others, reset ? Network.Mode.RESET : Network.Mode.BLACK_HOLE);
        return " from " + names(sorted(others)) + (reset ? " (connections reset)" : " (black hole)");
    }

    private static List<Integer> sorted(List<Integer> servers) {
        return servers.stream().sorted().toList();
    }

    private static String names(List<Integer> servers) {
        return (servers.size() == 1 ? "server " : "servers ")
                + servers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
