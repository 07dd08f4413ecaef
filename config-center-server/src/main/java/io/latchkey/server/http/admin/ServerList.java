package io.latchkey.server.http.admin;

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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's servers as seen by one of them. The leader knows what each has acknowledged; the others know only
 * what each reports about itself.
 */
final class ServerList {
    private static final String UP = "up";
    private static final String SYNCHRONIZING = "synchronizing";
    private static final String DOWN = "down";
    private static final String UNKNOWN = "UNKNOWN";
    private static final String NO_MEMBER = "NONE";

    private final QuorumConfig config;
    private final Map<Integer, JsonObject> servers = new TreeMap<>();

    private ServerList(QuorumConfig config) {
        this.config = config;
    }

    /** Lists all members, and non-members that follow the leader and may be about to join. */
    static JsonArray of(EngineStatus status, QuorumConfig config, ClusterStatus cluster) {
        Map<Integer, ServerStatus> statuses = cluster.all();
        ServerList list = new ServerList(config);
        ServerState state = status.state();
        config.ids().forEach(id -> list.put(id, UNKNOWN, DOWN, null));
        int leader = state.leader() > 0 ? state.leader() : newestLeader(statuses);
        statuses.forEach((id, peer) -> {
            // A peer's status can predate the last election.
            boolean deposed = peer.role() == Role.LEADING && id != leader;
            list.put(
                    id,
                    deposed ? UNKNOWN : peer.role().name(),
                    peer.serving() && !deposed ? UP : SYNCHRONIZING,
                    peer.diskHangs() ? null : peer.committedZxid());
        });
        for (LearnerStatus learner : status.learners()) {
            int id = learner.serverId();
            if (learner.linked() && statuses.containsKey(id)) {
                list.put(id, "FOLLOWING", learner.upToDate() ? UP : SYNCHRONIZING, learner.ackedZxid());
            } else if (config.member(id) != null) {
                list.put(id, UNKNOWN, DOWN, learner.ackedZxid());
            }
        }
        list.put(
                state.serverId(),
                state.role().name(),
                state.serving() ? UP : SYNCHRONIZING,
                status.disk().hangs() ? null : status.lastZxid());
        statuses.forEach(
                (id, serverStatus) -> list.addDiskStatus(id, serverStatus.readOnly(), serverStatus.diskHangs()));
        list.addDiskStatus(state.serverId(), status.disk().low(), status.disk().hangs());
        list.servers.forEach((id, server) -> server.put("signInRequired", cluster.requiresSignIn(id)));
        Map<Integer, ReplicationLag> lags = cluster.lags(status);
        if (lags != null) {
            list.servers.forEach((id, server) -> addLag(server, lags.getOrDefault(id, ReplicationLag.NONE)));
        }
        JsonArray array = new JsonArray();
        list.servers.values().forEach(array::add);
        return array;
    }

    /** Returns the peer that claims to lead in the highest epoch, or -1. */
    private static int newestLeader(Map<Integer, ServerStatus> statuses) {
        return statuses.entrySet().stream()
                .filter(peer -> peer.getValue().role() == Role.LEADING)
                .max(Comparator.comparingLong(peer -> peer.getValue().epoch()))
                .map(Map.Entry::getKey)
                .orElse(-1);
    }

    static JsonObject addLag(JsonObject server, ReplicationLag lag) {
        return server.put("behindSeconds", lag.ms() / 1_000).put("behindTransactions", lag.transactions());
    }

    private void addDiskStatus(int id, boolean readOnly, boolean hangs) {
        JsonObject server = servers.get(id);
        if (server != null) {
            server.put("readOnly", readOnly).put("diskHangs", hangs);
        }
    }

    private void put(int id, String role, String state, @Nullable Long ackedZxid) {
        Member member = config.member(id);
        JsonObject json = new JsonObject()
                .put("serverId", id)
                .put("kind", member == null ? NO_MEMBER : member.kind().name())
                .put("role", role)
                .put("state", state)
                .put("ackedZxid", ackedZxid == null ? null : ApiJson.zxid(ackedZxid));
        if (member != null) {
            json.put("weight", member.weight());
            if (!member.address().isEmpty()) {
                MemberSpec entry = MemberSpec.of(member);
                json.put("address", entry.peers().toString());
                json.put(
                        "clients",
                        entry.address().clients().isEmpty()
                                ? null
                                : entry.address().clients());
            }
        }
        servers.put(id, json);
    }
}
