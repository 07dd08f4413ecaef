package io.latchkey.server.http.admin;

import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.api.cluster.ServerInfo.State;
import io.latchkey.server.api.cluster.ServerRole;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ReplicationLag;
import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's servers as seen by one of them. The leader knows what each has acknowledged; the others know only
 * what each reports about itself.
 */
final class ServerList {
    /** A server's part in replication. */
    private record Progress(
            ServerRole role, State state, @Nullable Long ackedZxid) {}

    private ServerList() {}

    /** Lists all members, and non-members that follow the leader and may be about to join. */
    static List<ServerInfo> of(EngineStatus status, QuorumConfig config, ClusterStatus cluster) {
        Map<Integer, ServerStatus> statuses = cluster.all();
        Map<Integer, ServerInfo.Disk> disks = new HashMap<>();
        statuses.forEach((id, peer) -> disks.put(id, new ServerInfo.Disk(peer.readOnly(), peer.diskHangs())));
        disks.put(
                status.state().serverId(),
                new ServerInfo.Disk(status.disk().low(), status.disk().hangs()));
        Map<Integer, ReplicationLag> lags = cluster.lags(status);
        List<ServerInfo> servers = new ArrayList<>();
        progress(status, config, statuses).forEach((id, progress) -> {
            Member member = config.member(id);
            ReplicationLag lag = lags == null ? null : lags.getOrDefault(id, ReplicationLag.NONE);
            servers.add(new ServerInfo(
                    id,
                    member == null
                            ? ServerInfo.Kind.NONE
                            : ServerInfo.Kind.valueOf(member.kind().name()),
                    progress.role(),
                    progress.state(),
                    progress.ackedZxid() == null ? null : ApiJson.zxid(progress.ackedZxid()),
                    member == null ? null : member.weight(),
                    member == null || member.address().isEmpty() ? null : addresses(MemberSpec.of(member)),
                    disks.get(id),
                    cluster.requiresSignIn(id),
                    lag == null ? null : new ServerInfo.Lag(lag.ms() / 1_000, lag.transactions())));
        });
        return servers;
    }

    private static Map<Integer, Progress> progress(
            EngineStatus status, QuorumConfig config, Map<Integer, ServerStatus> statuses) {
        Map<Integer, Progress> servers = new TreeMap<>();
        ServerState state = status.state();
        config.ids().forEach(id -> servers.put(id, new Progress(ServerRole.UNKNOWN, State.DOWN, null)));
        int leader = state.leader() > 0 ? state.leader() : newestLeader(statuses);
        statuses.forEach((id, peer) -> {
            // A peer's status can predate the last election.
            boolean deposed = peer.role() == Role.LEADING && id != leader;
            servers.put(
                    id,
                    new Progress(
                            deposed ? ServerRole.UNKNOWN : role(peer.role()),
                            state(peer.serving() && !deposed),
                            peer.diskHangs() ? null : peer.committedZxid()));
        });
        for (LearnerStatus learner : status.learners()) {
            int id = learner.serverId();
            if (learner.linked() && statuses.containsKey(id)) {
                servers.put(id, new Progress(ServerRole.FOLLOWING, state(learner.upToDate()), learner.ackedZxid()));
            } else if (config.member(id) != null) {
                servers.put(id, new Progress(ServerRole.UNKNOWN, State.DOWN, learner.ackedZxid()));
            }
        }
        servers.put(
                state.serverId(),
                new Progress(
                        role(state.role()),
                        state(state.serving()),
                        status.disk().hangs() ? null : status.lastZxid()));
        return servers;
    }

    /** Returns the peer that claims to lead in the highest epoch, or -1. */
    private static int newestLeader(Map<Integer, ServerStatus> statuses) {
        return statuses.entrySet().stream()
                .filter(peer -> peer.getValue().role() == Role.LEADING)
                .max(Comparator.comparingLong(peer -> peer.getValue().epoch()))
                .map(Map.Entry::getKey)
                .orElse(-1);
    }

    static ServerRole role(Role role) {
        return ServerRole.valueOf(role.name());
    }

    private static State state(boolean upToDate) {
        return upToDate ? State.UP : State.SYNCHRONIZING;
    }

    private static ServerInfo.Addresses addresses(MemberSpec member) {
        String clients = member.address().clients();
        return new ServerInfo.Addresses(member.peers().toString(), clients.isEmpty() ? null : clients);
    }
}
