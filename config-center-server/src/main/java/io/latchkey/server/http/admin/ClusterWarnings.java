package io.latchkey.server.http.admin;

import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.lock.Deadlock;
import io.latchkey.server.lock.LockPauseRule;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.ReplicationLag;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.webhook.WebhookHealth;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.tree.DataTree;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The conditions that need an operator. Restarting this server would not resolve them. */
final class ClusterWarnings {
    private static final long LAG_MS_MAX = 5_000;

    /** By message, so that a warning from two sources, such as ports that share a certificate, is listed once. */
    private final Map<String, String> kinds = new LinkedHashMap<>();

    ClusterWarnings(HttpLoopContext loop, EngineStatus status, AuthenticatedCaller caller) {
        ClusterView cluster = loop.cluster();
        DataTree tree = loop.view().tree();
        add(loop.engine().isQuorumLost() ? ClusterInfo.QUORUM_LOST : "replication", status.waitsFor());
        add("replication", loop.engine().dataConflict());
        add("other", status.trouble());
        if (status.disk().low()) {
            add(
                    "disk-full",
                    "the disk is nearly full, so this server is read-only unless another voter has space; free disk space");
        }
        add("disk-stalled", hungDisk(status));
        add(
                "memory",
                cluster.status().capacity().alert(tree, cluster.membership().of(tree)));
        addAll("quota", NamespaceQuota.of(cluster.dataBytesMax(tree)).alerts(tree));
        addAll("memory", loop.dependencies().ledger().alerts());
        addAll("server-down", disconnectedServers(loop));
        addAll("replication", laggingServers(loop, status));
        addAll("clock", cluster.status().clockSkew().alerts());
        for (Deadlock deadlock : loop.locks().deadlocks().now()) {
            add(deadlock.certain() ? "deadlock" : "possible-deadlock", deadlock.summary());
        }
        add("other", LockPauseRule.warning(tree));
        addAll("other", loop.locks().sequences().warnings(caller::canRead));
        for (ServerTls port : loop.dependencies().certificates(loop.config()).values()) {
            add("certificate", port.alert());
        }
        addAll("access-token", new TokenHealth(loop, tree).alerts(caller));
        addAll("webhook", new WebhookHealth(tree).alerts(loop.wallClockMs()));
        loop.dependencies()
                .alerts()
                .kindsByMessage()
                .forEach((message, kind) -> add(kind.equals(ActiveAlerts.ROLLOUT) ? "rollout" : "other", message));
    }

    List<String> messages() {
        return List.copyOf(kinds.keySet());
    }

    List<ClusterInfo.Warning> withKinds() {
        return ApiJson.list(kinds.entrySet(), each -> new ClusterInfo.Warning(each.getValue(), each.getKey()));
    }

    private void add(String kind, @Nullable String message) {
        if (message != null) {
            kinds.putIfAbsent(message, kind);
        }
    }

    private void addAll(String kind, Collection<String> messages) {
        messages.forEach(message -> add(kind, message));
    }

    private static @Nullable String hungDisk(EngineStatus status) {
        if (!status.disk().hangs()) {
            return null;
        }
        return "disk stalled: a journal write has been in progress for "
                + status.disk().writingMs() / 1_000 + " s. "
                + (status.state().leading()
                        ? "Writes are blocked because there is no quorum without this server. "
                        : "Writes continue as long as a quorum of servers has working disks. ")
                + "Check the disk or volume of data.dir and data.logDir; the server resumes automatically when the"
                + " write completes";
    }

    /** Reports lagging servers. A stalled process keeps its links open for a while. */
    private static List<String> laggingServers(HttpLoopContext loop, EngineStatus status) {
        Map<Integer, ReplicationLag> lags = loop.cluster().status().lags(status);
        return lags == null
                ? List.of()
                : lags.entrySet().stream()
                        .filter(each -> each.getValue().ms() > LAG_MS_MAX)
                        .map(each -> "server " + each.getKey() + " has not acknowledged a write for "
                                + each.getValue().ms() / 1_000 + " s; check its process, disk and network")
                        .toList();
    }

    private static List<String> disconnectedServers(HttpLoopContext loop) {
        ClusterView cluster = loop.cluster();
        Set<Integer> connected = cluster.status().all().keySet();
        return cluster.membership().of(loop.view().tree()).ids().stream()
                .filter(id -> id != loop.view().state().serverId() && !connected.contains(id))
                .map(id -> "server " + id
                        + " is not connected; check that it is running, and see the log for the connection error")
                .toList();
    }
}
