package io.latchkey.cli.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Chooses each step from the observed state only, so that an interrupted reconciliation can simply be repeated. */
record Planner(int replicas) {
    /** Returns whether a stopping server is being scaled away, rather than restarted or stopped with all others. */
    boolean isSurplus(int serverId) {
        return replicas > 0 && serverId > replicas;
    }

    /**
     * Returns the next step for a surplus server. Its pod stops in any case, so a majority of the remaining servers
     * is sufficient.
     *
     * @param cluster null if that server does not respond, in which case it is not part of a quorum
     */
    Step leave(int serverId, @Nullable Membership cluster) {
        if (cluster == null || (!cluster.changing() && !cluster.members().contains(serverId))) {
            return new Step.Done();
        }
        List<Integer> remaining = List.copyOf(cluster.members().headSet(replicas + 1));
        if (remaining.stream().filter(cluster.healthy()::contains).count() <= remaining.size() / 2) {
            return new Step.Wait("the remaining servers " + remaining + " would have no quorum");
        }
        return obstacle(cluster, List.of()).orElseGet(() -> new Step.SetMembers(cluster.version(), remaining));
    }

    /**
     * Returns the next step after the StatefulSet has changed.
     *
     * @param cluster null if no server responds
     */
    Step next(List<Pod> pods, @Nullable Membership cluster) {
        if (replicas == 0) {
            return new Step.Wait("the StatefulSet has no replicas");
        }
        // These pods are not part of a quorum, and the new template may be what they need to start.
        for (Pod pod : pods) {
            if (pod.outdated()
                    && !pod.ready()
                    && (cluster == null || !cluster.healthy().contains(pod.serverId()))) {
                return new Step.Evict(pod);
            }
        }
        List<Integer> ids = IntStream.rangeClosed(1, replicas).boxed().toList();
        for (int id : ids) {
            if (pods.stream().noneMatch(pod -> pod.serverId() == id && pod.ready())) {
                return new Step.Wait("the pod of server " + id + " is not ready");
            }
        }
        if (cluster == null) {
            return new Step.Wait("no server responds");
        }
        return obstacle(cluster, ids).orElseGet(() -> nextWhileHealthy(pods, cluster, ids));
    }

    private Step nextWhileHealthy(List<Pod> pods, Membership cluster, List<Integer> ids) {
        if (!cluster.isStored() || !ids.equals(List.copyOf(cluster.members()))) {
            return new Step.SetMembers(cluster.version(), ids);
        }
        // The leader is last, so that the leadership moves only once.
        Optional<Pod> next = pods.stream()
                .filter(Pod::outdated)
                .max(Comparator.comparingInt(pod -> pod.serverId() == cluster.leader() ? 0 : pod.serverId()));
        if (next.isEmpty()) {
            return new Step.Done();
        }
        return next.get().serverId() == cluster.leader() && replicas > 1
                ? new Step.TransferLeadership(cluster.leader())
                : new Step.Evict(next.get());
    }

    private static Optional<Step> obstacle(Membership cluster, List<Integer> required) {
        if (cluster.leader() == 0) {
            return Optional.of(new Step.Wait("the cluster has no leader"));
        } else if (cluster.changing()) {
            return Optional.of(new Step.Wait("a membership change is in progress"));
        }
        return required.stream()
                .filter(id -> !cluster.healthy().contains(id))
                .findFirst()
                .map(id -> new Step.Wait("server " + id + " is down or not up to date"));
    }
}
