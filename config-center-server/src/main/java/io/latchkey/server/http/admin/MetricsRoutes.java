package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.backup.Backup;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.EngineMeterBinder;
import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.server.monitoring.ReplicationLag;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.webhook.WebhookHealth;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import io.vertx.core.buffer.Buffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The Prometheus endpoint. */
public final class MetricsRoutes {
    private static final int NAMESPACES_MAX = 1_000;

    /** Each name occurs eight times in a scrape, which is never rejected for lack of memory. */
    private static final int NAMESPACE_CHARACTERS_MAX = 100_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final HttpLoopContext loop;
    private final BiConsumer<MetricsReport, DataTree> treeMetrics;
    private @Nullable EngineMeterBinder meters;

    /** @param treeMetrics adds further metrics; called on a worker thread */
    public MetricsRoutes(HttpLoopContext loop, BiConsumer<MetricsReport, DataTree> treeMetrics) {
        this.treeMetrics = treeMetrics;
        this.loop = loop;
    }

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(GET, "/metrics", RequiredPermission.cluster(Action.READ), this::metrics)
                .asEssential());
    }

    /** Responds even when the server is not serving, which is when metrics matter most. */
    private void metrics(ApiRequest request) {
        MetricsReport text = new MetricsReport();
        DataTree tree = loop.latest();
        ClusterView cluster = loop.cluster();
        EngineStatus status = loop.engine().status();
        ServerState state = status.state();
        var disk = status.disk();
        var clients = loop.dependencies().clients().get();
        long rejections = loop.dependencies().rejections().getAsLong();
        text.gauge("latchkey_serving", "1 if this server is serving clients.", state.serving())
                .gauge("latchkey_leading", "1 if this server is the leader.", state.role() == Role.LEADING)
                .gauge(
                        "latchkey_read_only",
                        "1 if this server's disk is nearly full. It rejects writes unless another voter has space.",
                        disk.low())
                .gauge(
                        "latchkey_disk_write_seconds",
                        "Duration of the journal write in progress, or 0 if there is none.",
                        disk.writingMs() / 1_000)
                .gauge(
                        "latchkey_disk_hangs",
                        "1 if a journal write has stalled for so long that the quorum no longer relies on this server.",
                        disk.hangs())
                .gauge("latchkey_epoch", "Epoch of the current leader.", state.epoch())
                .gauge("latchkey_pending", "Writes accepted but not yet committed.", status.pending())
                .gauge("latchkey_journal_bytes", "Size of the journal on disk, in bytes.", status.journalBytes())
                .gauge("latchkey_sessions", "Open sessions.", tree.sessions().size())
                .gauge("latchkey_connections", "Client connections to this server.", clients.size())
                .counter(
                        "latchkey_client_rejections_total",
                        "Rejected client connections and requests. The log contains the reasons.",
                        rejections)
                .gauge("latchkey_znodes", "Number of znodes.", tree.nodeCount())
                .gauge("latchkey_ephemerals", "Number of ephemeral znodes.", tree.ephemeralCount())
                .gauge("latchkey_data_bytes", "Total size of znode paths and data, in bytes.", tree.dataBytes())
                .gauge(
                        "latchkey_memory_data_bytes",
                        "Estimated heap used by the data tree, in bytes.",
                        tree.memoryBytes())
                .gauge(
                        "latchkey_memory_data_max_bytes",
                        "Data limit in bytes, derived from the smallest heap in the cluster.",
                        cluster.dataBytesMax(tree))
                .gauge(
                        "latchkey_memory_full",
                        "1 if the data has reached its limit, so that consumers are rejected once they have used their allowance.",
                        cluster.status()
                                .capacity()
                                .isFull(tree, cluster.membership().of(tree)));
        // Otherwise free space has not been measured yet, or the data is in memory.
        if (disk.freeBytes() < Long.MAX_VALUE) {
            text.gauge(
                    "latchkey_disk_free_bytes", "Free space on the journal's file system, in bytes.", disk.freeBytes());
            text.gauges(
                            "latchkey_disk_usage_ratio",
                            "Used fraction of the fullest data disk, where 1 means that only data.freeBytesMin is left.")
                    .add(Map.of(), disk.usage());
        }
        writeMembers(text, tree, state.serverId());
        writeDenials(text);
        ReplicationLag own = cluster.status().lag(status);
        text.gauge(
                        "latchkey_behind_seconds",
                        "Time by which this server lags behind the committed log, or 0 if it has no leader.",
                        own.ms() / 1_000)
                .gauge(
                        "latchkey_behind_transactions",
                        "Committed transactions that are not yet on this server's disk.",
                        own.transactions());
        text.gauge(
                "latchkey_clock_difference_seconds",
                "Largest clock skew between this server and another server.",
                TimeUnit.MILLISECONDS.toSeconds(cluster.status().clockSkew().maxSkewMs()));
        ActiveAlerts attention = loop.dependencies().alerts();
        text.gauge(
                        "latchkey_attention",
                        "Number of active warnings. /readyz?verbose lists them.",
                        new ClusterWarnings(loop, status, request.caller())
                                .messages()
                                .size())
                .gauge(
                        "latchkey_audit_file_failing",
                        "1 if the audit log cannot be written to http.auditFile.",
                        attention.isActive(ActiveAlerts.AUDIT_FILE))
                .gauge(
                        "latchkey_audit_syslog_failing",
                        "1 if the audit log cannot be sent to http.auditSyslog.",
                        attention.isActive(ActiveAlerts.AUDIT_SYSLOG))
                .gauge(
                        "latchkey_data_quarantined",
                        "1 if this server has quarantined corrupt data.",
                        attention.isActive(ActiveAlerts.DAMAGED))
                .gauge(
                        "latchkey_data_conflict",
                        "1 if the data of a connected server conflicts with that of this server.",
                        loop.engine().dataConflict() != null)
                .gauge(
                        "latchkey_quorum_lost",
                        "1 if so many servers have lost their data that no leader can be elected.",
                        loop.engine().isQuorumLost())
                .gauge(
                        "latchkey_last_backup_timestamp_seconds",
                        "Unix time of the most recent backup from any server, or 0 if there is none.",
                        TimeUnit.MILLISECONDS.toSeconds(Backup.lastBackupMs(tree)));
        ServerTls tls = loop.config().tls();
        if (tls != null) {
            text.gauge(
                    "latchkey_http_certificate_expiry_seconds",
                    "Unix time at which the certificate of the HTTP port expires.",
                    tls.expires().getEpochSecond());
        }
        Map<String, ServerTls> certificates = loop.dependencies().certificates(loop.config());
        if (!certificates.isEmpty()) {
            MetricsReport.Series certificatesSeries = text.gauges(
                    "latchkey_certificate_expiry_seconds", "Unix time at which the certificate of a port expires.");
            certificates.forEach((port, its) ->
                    certificatesSeries.add(Map.of("port", port), its.expires().getEpochSecond()));
        }
        NamespaceQuota quota = NamespaceQuota.of(cluster.dataBytesMax(tree));
        writeNamespaces(text, tree, request.caller(), quota);
        new TokenHealth(loop, tree).write(text);
        new WebhookHealth(tree).write(text);
        writeAccounts(text, loop.dependencies().ledger().accounts());
        loop.locks()
                .stats()
                .visibleTo(request.caller()::canRead)
                .write(text, loop.locks().deadlocks());
        request.respond(WorkerPool.MONITORING
                .run(request.context().vertx(), () -> {
                    treeMetrics.accept(text, tree);
                    return text.text() + meters().scrape();
                })
                .map(all ->
                        new ApiResponse(200, Map.of("Content-Type", MetricsReport.CONTENT_TYPE), Buffer.buffer(all))));
    }

    /** Prometheus may have no target for a missing member, so the other members report it. */
    private void writeMembers(MetricsReport text, DataTree tree, int ownId) {
        Set<Integer> connected = loop.cluster().status().all().keySet();
        MetricsReport.Series members = text.gauges(
                "latchkey_member_connected",
                "1 if this server is connected to the other member whose ID is in the label member.");
        for (int id : loop.cluster().membership().of(tree).ids()) {
            if (id != ownId) {
                members.add(Map.of("member", String.valueOf(id)), connected.contains(id) ? 1 : 0);
            }
        }
    }

    private void writeDenials(MetricsReport text) {
        text.counter(
                "latchkey_permission_denials_total",
                "HTTP API requests, and writes and lock requests on the client port, that lacked a permission.",
                loop.passwords().permissionDenials().sum());
        text.gauge(
                "latchkey_subscriptions_withheld",
                "Client port subscriptions that receive no values, because they lack a permission or the cluster has lost their keys.",
                loop.dependencies().deliveries().withheld().get());
    }

    private static void writeAccounts(MetricsReport text, List<MemoryAccount> accounts) {
        MetricsReport.Series accountBytesSeries = text.gauges(
                "latchkey_memory_account_bytes",
                "Memory that clients use on this server in addition to the data, by account.");
        accounts.forEach(each -> accountBytesSeries.add(Map.of("account", each.name()), each.used()));
        MetricsReport.Series accountLimitSeries =
                text.gauges("latchkey_memory_account_max_bytes", "Limit of a memory account.");
        accounts.forEach(each -> accountLimitSeries.add(Map.of("account", each.name()), each.limit()));
        MetricsReport.Series accountRejectionsSeries = text.counters(
                "latchkey_memory_account_rejections_total",
                "Requests rejected and connections closed because a memory account was full.");
        accounts.forEach(each -> accountRejectionsSeries.add(Map.of("account", each.name()), each.rejections()));
    }

    /** Writes per-namespace metrics, limited to the largest namespaces if there are very many or their names are long. */
    private static void writeNamespaces(
            MetricsReport text, DataTree tree, AuthenticatedCaller caller, NamespaceQuota quota) {
        List<Map.Entry<String, NamespaceUse>> largest = tree.namespaceUses().entrySet().stream()
                .filter(entry ->
                        entry.getValue().nodes() > 0 && caller.canReadAnyUnder(Resource.namespace(entry.getKey())))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().memoryBytes()))
                .limit(NAMESPACES_MAX)
                .toList();
        SortedMap<String, NamespaceUse> uses = new TreeMap<>();
        int characters = 0;
        for (Map.Entry<String, NamespaceUse> entry : largest) {
            characters += entry.getKey().length();
            if (characters > NAMESPACE_CHARACTERS_MAX) {
                break;
            }
            uses.put(entry.getKey(), entry.getValue());
        }
        MetricsReport.Series keysSeries =
                text.gauges("latchkey_namespace_keys", "Number of keys and key prefixes in a namespace.");
        uses.forEach((name, use) -> keysSeries.add(namespaceLabels(name), use.nodes() - 1));
        MetricsReport.Series bytesSeries =
                text.gauges("latchkey_namespace_bytes", "Total size of the values in a namespace, in bytes.");
        uses.forEach((name, use) -> bytesSeries.add(namespaceLabels(name), use.bytes()));
        MetricsReport.Series memorySeries = text.gauges(
                "latchkey_namespace_memory_ratio",
                "Fraction of the default memory limit used by a namespace that has no explicit limit.");
        for (String name : uses.keySet()) {
            if (!NamespaceQuota.hasExplicitLimit(tree, name)) {
                memorySeries.add(namespaceLabels(name), quota.usedFraction(tree, name));
            }
        }
        // The alert must also work for a scraper that may read neither values nor namespace names.
        tree.namespaceUses().keySet().stream()
                .filter(name -> !caller.canReadAnyUnder(Resource.namespace(name))
                        && !NamespaceQuota.hasExplicitLimit(tree, name))
                .mapToDouble(name -> quota.usedFraction(tree, name))
                .max()
                .ifPresent(fullest -> memorySeries.add(namespaceLabels("(unreadable)"), fullest));
    }

    /** Prometheus on Kubernetes overwrites {@code namespace} with the pod's, so the name is exported under two labels. */
    private static Map<String, String> namespaceLabels(String name) {
        return Map.of("config_namespace", name, "namespace", name);
    }

    /** Created on first use, because that is slow. */
    private EngineMeterBinder meters() {
        lock.lock();
        try {
            EngineMeterBinder created = meters;
            if (created == null) {
                created = new EngineMeterBinder(loop.engine());
                meters = created;
            }
            return created;
        } finally {
            lock.unlock();
        }
    }
}
