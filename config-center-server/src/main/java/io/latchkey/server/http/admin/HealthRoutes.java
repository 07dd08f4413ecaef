package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.backup.Backup;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.NamespaceQuota;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.DeadlockRegistry.Deadlock;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.EngineMeterBinder;
import io.latchkey.server.monitoring.PrometheusTextWriter;
import io.latchkey.server.monitoring.ServerStatus.Lag;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.zkadmin.AdminCommands;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * For programs that start, stop and watch servers: tells whether the server is alive, whether it should get requests,
 * what people should look at, and figures; also by the commands of ZooKeeper's admin server, at the addresses where its
 * users look for them.
 */
public final class HealthRoutes {
    private static final String CERTIFICATES = "latchkey_certificate_expiry_seconds";

    private static final String NODES = "latchkey_namespace_nodes";
    private static final String BYTES = "latchkey_namespace_bytes";
    private static final String MEMORY = "latchkey_namespace_memory_ratio";
    private static final String ACCOUNT_BYTES = "latchkey_memory_account_bytes";
    private static final String ACCOUNT_LIMIT = "latchkey_memory_account_max_bytes";
    private static final String ACCOUNT_REJECTIONS = "latchkey_memory_account_rejections_total";
    private static final int NAMESPACES_MAX = 1_000;
    private static final long BEHIND_MS_MAX = 5_000;

    private static final String COMMANDS = "/commands";
    /** By both of their names: what they tell has paths of znodes, and so names of keys and locks. */
    private static final Set<String> WITH_PATHS = Set.of("dump", "watches", "wchc", "watches_by_path", "wchp");

    private static final List<Resource> ALL_PATHS =
            List.of(Resource.namespace(""), Resource.lock(""), Resource.path("/"));

    private final ReentrantLock lock = new ReentrantLock();
    private final HttpLoopContext loop;
    private @Nullable EngineMeterBinder meters;

    public HealthRoutes(HttpLoopContext loop) {
        this.loop = loop;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, "/livez", RequiredPermission.NOTHING, this::live)
                        .asEssential(),
                Endpoint.of(GET, "/readyz", RequiredPermission.NOTHING, this::ready, "verbose")
                        .asEssential(),
                Endpoint.of(GET, "/healthz", RequiredPermission.NOTHING, this::ready, "verbose")
                        .asEssential(),
                Endpoint.of(GET, "/metrics", RequiredPermission.ensemble(Action.READ), this::metrics)
                        .asEssential(),
                Endpoint.of(GET, COMMANDS, RequiredPermission.ensemble(Action.READ), this::listCommands),
                Endpoint.of(
                        GET,
                        COMMANDS + "/{command}",
                        RequiredPermission.ensemble(Action.ADMINISTER),
                        this::runCommand,
                        AdminCommands.TRACE_MASK));
    }

    /** Answers even when the server does not serve, since that is when the figures are needed most. */
    private void metrics(ApiRequest request) {
        PrometheusTextWriter text = new PrometheusTextWriter();
        DataTree tree = loop.latest();
        ClusterView cluster = loop.cluster();
        EngineStatus status = loop.engine().status();
        ServerState state = status.state();
        var disk = status.disk();
        text.gauge("latchkey_serving", "1 if this server is serving clients.", state.serving())
                .gauge("latchkey_leading", "1 if this server is the leader.", state.role() == Role.LEADING)
                .gauge(
                        "latchkey_read_only",
                        "1 if this server rejects writes because its disk is nearly full.",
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
                .gauge(
                        "latchkey_connections",
                        "Client connections to this server.",
                        loop.dependencies().clients().get().size())
                .counter(
                        "latchkey_client_refusals_total",
                        "Rejected client connections and requests. The log contains the reasons.",
                        loop.dependencies().refusals().getAsLong())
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
                        "1 if writes that add data are rejected because the data limit is reached.",
                        cluster.status()
                                .room()
                                .isFull(tree, cluster.membership().of(tree)));
        // otherwise nobody has measured it yet, or the data are in memory
        if (disk.freeBytes() < Long.MAX_VALUE) {
            text.gauge(
                    "latchkey_disk_free_bytes", "Free space on the journal's file system, in bytes.", disk.freeBytes());
        }
        Lag own = cluster.status().lag(status);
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
                TimeUnit.MILLISECONDS.toSeconds(cluster.status().clocks().differenceMs()));
        ActiveAlerts attention = loop.dependencies().attention();
        text.gauge(
                        "latchkey_attention",
                        "Number of active warnings. /readyz?verbose lists them.",
                        attention(loop, status).size())
                .gauge(
                        "latchkey_audit_file_failing",
                        "1 if the audit log cannot be written to http.auditFile.",
                        attention.has(ActiveAlerts.AUDIT_FILE))
                .gauge(
                        "latchkey_audit_syslog_failing",
                        "1 if the audit log cannot be sent to http.auditSyslog.",
                        attention.has(ActiveAlerts.AUDIT_SYSLOG))
                .gauge(
                        "latchkey_data_set_aside",
                        "1 if this server has quarantined corrupt data.",
                        attention.has(ActiveAlerts.DAMAGED))
                .gauge(
                        "latchkey_last_backup_timestamp_seconds",
                        "Unix time of the most recent backup from any server, or 0 if there is none.",
                        TimeUnit.MILLISECONDS.toSeconds(Backup.lastMs(tree)));
        ServerTls tls = loop.config().tls();
        if (tls != null) {
            text.gauge(
                    "latchkey_http_certificate_expiry_seconds",
                    "Unix time at which the certificate of the HTTP port expires.",
                    tls.expires().getEpochSecond());
        }
        Map<String, ServerTls> certificates = loop.dependencies().certificates(loop.config());
        if (!certificates.isEmpty()) {
            text.head(CERTIFICATES, "Unix time at which the certificate of a port expires.", "gauge");
            certificates.forEach((port, its) -> text.sample(
                    CERTIFICATES, Map.of("port", port), its.expires().getEpochSecond()));
        }
        NamespaceQuota room = NamespaceQuota.of(cluster.dataBytesMax(tree));
        writeNamespaces(text, tree, request.visitor(), room);
        writeAccounts(text, loop.dependencies().ledger().accounts());
        loop.locks()
                .figures()
                .seen(request.visitor()::reads)
                .write(text, loop.locks().deadlocks());
        request.answer(WorkerPool.MONITORING
                .run(request.context().vertx(), () -> text + meters().text())
                .map(all -> new ApiResponse(
                        200, Map.of("Content-Type", PrometheusTextWriter.CONTENT_TYPE), Buffer.buffer(all))));
    }

    private static void writeAccounts(PrometheusTextWriter text, List<MemoryAccount> accounts) {
        text.head(
                ACCOUNT_BYTES, "Memory that clients use on this server in addition to the data, by account.", "gauge");
        accounts.forEach(each -> text.sample(ACCOUNT_BYTES, Map.of("account", each.name()), each.used()));
        text.head(ACCOUNT_LIMIT, "Limit of a memory account.", "gauge");
        accounts.forEach(each -> text.sample(ACCOUNT_LIMIT, Map.of("account", each.name()), each.limit()));
        text.head(
                ACCOUNT_REJECTIONS,
                "Requests rejected and connections closed because a memory account was full.",
                "counter");
        accounts.forEach(each -> text.sample(ACCOUNT_REJECTIONS, Map.of("account", each.name()), each.rejections()));
    }

    /** Of those that take most memory, if there are very many. */
    private static void writeNamespaces(
            PrometheusTextWriter text, DataTree tree, AuthenticatedCaller visitor, NamespaceQuota room) {
        SortedMap<String, NamespaceUse> uses = new TreeMap<>();
        tree.namespaceUses().entrySet().stream()
                .filter(entry -> entry.getValue().nodes() > 0 && visitor.seesSomeOf(Resource.namespace(entry.getKey())))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().memoryBytes()))
                .limit(NAMESPACES_MAX)
                .forEach(entry -> uses.put(entry.getKey(), entry.getValue()));
        text.head(NODES, "Number of keys and key prefixes in a namespace.", "gauge");
        uses.forEach((name, use) -> text.sample(NODES, namespaceLabels(name), use.nodes() - 1));
        text.head(BYTES, "Total size of the values in a namespace, in bytes.", "gauge");
        uses.forEach((name, use) -> text.sample(BYTES, namespaceLabels(name), use.bytes()));
        text.head(
                MEMORY,
                "Fraction of the default memory limit used by a namespace that has no explicit limit.",
                "gauge");
        for (String name : uses.keySet()) {
            if (!NamespaceQuota.hasExplicitLimit(tree, name)) {
                text.sample(MEMORY, namespaceLabels(name), room.used(tree, name));
            }
        }
    }

    /** Prometheus on Kubernetes overwrites {@code namespace} with the pod's, so the name is exported under two labels. */
    private static Map<String, String> namespaceLabels(String name) {
        return new TreeMap<>(Map.of("config_namespace", name, "namespace", name));
    }

    /** Created on first use, because that is slow. */
    private EngineMeterBinder meters() {
        lock.lock();
        try {
            EngineMeterBinder made = meters;
            if (made == null) {
                made = new EngineMeterBinder(loop.engine());
                meters = made;
            }
            return made;
        } finally {
            lock.unlock();
        }
    }

    private void live(ApiRequest request) {
        request.answer(ApiResponse.ok(new JsonObject().put("live", true)));
    }

    /** What a person should look at. A restart of this server would not help. */
    static JsonArray attention(HttpLoopContext loop, EngineStatus status) {
        ClusterView cluster = loop.cluster();
        DataTree tree = loop.view().tree();
        Set<String> attention = new LinkedHashSet<>();
        Stream.of(
                        status.waitsFor(),
                        status.trouble(),
                        status.disk().low()
                                ? "the disk is nearly full, so this server is read-only; free disk space"
                                : null,
                        hungDisk(status),
                        cluster.status()
                                .room()
                                .attention(tree, cluster.membership().of(tree)))
                .filter(Objects::nonNull)
                .forEach(attention::add);
        attention.addAll(NamespaceQuota.of(cluster.dataBytesMax(tree)).attention(tree));
        attention.addAll(loop.dependencies().ledger().attention());
        attention.addAll(unconnected(loop));
        attention.addAll(behind(loop, status));
        attention.addAll(cluster.status().clocks().attention());
        for (Deadlock deadlock : loop.locks().deadlocks().now()) {
            attention.add(deadlock.summary());
        }
        for (ServerTls port : loop.dependencies().certificates(loop.config()).values()) {
            Stream.ofNullable(port.attention()).forEach(attention::add); // ports may share one
        }
        attention.addAll(loop.dependencies().attention().now());
        return new JsonArray(List.copyOf(attention));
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

    /** A process that stands still keeps its links for a while. */
    private static List<String> behind(HttpLoopContext loop, EngineStatus status) {
        Map<Integer, Lag> lags = loop.cluster().status().lags(status);
        return lags == null
                ? List.of()
                : lags.entrySet().stream()
                        .filter(each -> each.getValue().ms() > BEHIND_MS_MAX)
                        .map(each -> "server " + each.getKey() + " has not acknowledged a write for "
                                + each.getValue().ms() / 1_000 + " s; check its process, disk and network")
                        .toList();
    }

    private static List<String> unconnected(HttpLoopContext loop) {
        ClusterView cluster = loop.cluster();
        Set<Integer> connected = cluster.status().all().keySet();
        return cluster.membership().of(loop.view().tree()).ids().stream()
                .filter(id -> id != loop.view().state().serverId() && !connected.contains(id))
                .map(id -> "server " + id
                        + " is not connected; check that it is running, and see the log for the connection error")
                .toList();
    }

    private void ready(ApiRequest request) {
        loop.latest();
        ServerState state = loop.view().state();
        JsonObject json = new JsonObject().put("ready", state.serving());
        if (request.query("verbose") != null && request.visitor().may(Action.READ, Resource.ENSEMBLE)) {
            EngineStatus status = loop.engine().status();
            json.put("readOnly", status.disk().low())
                    .put("diskFreeBytes", status.disk().freeBytes())
                    .put("diskHangs", status.disk().hangs())
                    .put("serverId", state.serverId())
                    .put("role", state.role().name())
                    .put("phase", state.phase().name())
                    .put("leader", state.leader())
                    .put("lastDivergence", status.past().lastDivergence())
                    .put("attention", attention(loop, status));
        }
        request.answer(new ApiResponse(state.serving() ? 200 : 503, Map.of(), json));
    }

    /** Links for a browser. */
    private void listCommands(ApiRequest request) {
        String links = AdminCommands.names().stream()
                .map(name -> "<a href=\"" + COMMANDS + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining());
        request.answer(new ApiResponse(200, Map.of("Content-Type", "text/html; charset=utf-8"), Buffer.buffer(links)));
    }

    /**
     * Some commands reset figures or set what is traced. So a page of another site must not make a browser run them.
     */
    private void runCommand(ApiRequest request) {
        String site = request.header("Sec-Fetch-Site");
        if ("cross-site".equals(site) || "same-site".equals(site)) {
            throw ProblemException.forbidden(
                    "cross-site requests cannot run admin commands; open this URL directly, or use curl");
        }
        if (WITH_PATHS.contains(request.command())) {
            ALL_PATHS.forEach(target -> request.require(Action.READ, target));
        }
        loop.latest();
        request.answer(AdminCommands.run(
                        request.command(),
                        request.query(AdminCommands.TRACE_MASK),
                        loop.dependencies().report().apply(loop.view()))
                .map(ApiResponse::ok));
    }
}
