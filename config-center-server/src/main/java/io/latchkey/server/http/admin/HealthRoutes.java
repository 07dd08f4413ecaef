package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.access.PortTls;
import io.latchkey.server.access.Target;
import io.latchkey.server.access.Verb;
import io.latchkey.server.config.NamespaceRoom;
import io.latchkey.server.data.Backup;
import io.latchkey.server.http.request.ApiRequest;
import io.latchkey.server.http.request.Endpoint;
import io.latchkey.server.http.request.HttpLoop;
import io.latchkey.server.http.request.Need;
import io.latchkey.server.http.request.Problem;
import io.latchkey.server.http.request.Reply;
import io.latchkey.server.http.request.Visitor;
import io.latchkey.server.lock.Deadlocks.Deadlock;
import io.latchkey.server.loop.Attention;
import io.latchkey.server.loop.MemoryAccount;
import io.latchkey.server.loop.WorkerPool;
import io.latchkey.server.ops.AdminCommands;
import io.latchkey.server.ops.ClusterView;
import io.latchkey.server.ops.MetricText;
import io.latchkey.server.ops.ServerMeters;
import io.latchkey.server.ops.ServerStatus.Lag;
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

    private static final List<Target> ALL_PATHS = List.of(Target.namespace(""), Target.lock(""), Target.path("/"));

    private final ReentrantLock lock = new ReentrantLock();
    private final HttpLoop loop;
    private @Nullable ServerMeters meters;

    public HealthRoutes(HttpLoop loop) {
        this.loop = loop;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, "/livez", Need.NOTHING, this::live).asEssential(),
                Endpoint.of(GET, "/readyz", Need.NOTHING, this::ready, "verbose")
                        .asEssential(),
                Endpoint.of(GET, "/healthz", Need.NOTHING, this::ready, "verbose")
                        .asEssential(),
                Endpoint.of(GET, "/metrics", Need.ensemble(Verb.READ), this::metrics)
                        .asEssential(),
                Endpoint.of(GET, COMMANDS, Need.ensemble(Verb.READ), this::listCommands),
                Endpoint.of(
                        GET,
                        COMMANDS + "/{command}",
                        Need.ensemble(Verb.ADMINISTER),
                        this::runCommand,
                        AdminCommands.TRACE_MASK));
    }

    /** Answers even when the server does not serve, since that is when the figures are needed most. */
    private void metrics(ApiRequest request) {
        MetricText text = new MetricText();
        DataTree tree = loop.latest();
        ClusterView cluster = loop.cluster();
        EngineStatus status = loop.engine().status();
        ServerState state = status.state();
        var disk = status.disk();
        text.gauge("latchkey_serving", "1 if this server serves clients.", state.serving())
                .gauge("latchkey_leading", "1 if this server leads.", state.role() == Role.LEADING)
                .gauge("latchkey_read_only", "1 if the disk is too full for writes.", disk.low())
                .gauge(
                        "latchkey_disk_write_seconds",
                        "For how long the present write to the journal has been under way; 0 if there is none.",
                        disk.writingMs() / 1_000)
                .gauge(
                        "latchkey_disk_hangs",
                        "1 if that is so long that other servers stop counting on this one.",
                        disk.hangs())
                .gauge("latchkey_epoch", "Epoch of the leader.", state.epoch())
                .gauge("latchkey_pending", "Writes taken and not yet committed.", status.pending())
                .gauge("latchkey_journal_bytes", "Disk space of the journal.", status.journalBytes())
                .gauge("latchkey_sessions", "Open sessions.", tree.sessions().size())
                .gauge(
                        "latchkey_connections",
                        "Client connections to this server.",
                        loop.dependencies().clients().get().size())
                .counter(
                        "latchkey_client_refusals_total",
                        "Connections and requests of clients that were refused; the log says why.",
                        loop.dependencies().refusals().getAsLong())
                .gauge("latchkey_znodes", "Znodes in the tree.", tree.nodeCount())
                .gauge("latchkey_ephemerals", "Ephemeral znodes in the tree.", tree.ephemeralCount())
                .gauge("latchkey_data_bytes", "Bytes of paths and data in the tree.", tree.dataBytes())
                .gauge("latchkey_memory_data_bytes", "What the tree takes in memory, about.", tree.memoryBytes())
                .gauge(
                        "latchkey_memory_data_max_bytes",
                        "What it may take: as much as the smallest heap of the servers has room for.",
                        cluster.dataBytesMax(tree))
                .gauge(
                        "latchkey_memory_full",
                        "1 if writes that add data are refused for want of memory.",
                        cluster.status()
                                .room()
                                .isFull(tree, cluster.membership().of(tree)));
        // otherwise nobody has measured it yet, or the data are in memory
        if (disk.freeBytes() < Long.MAX_VALUE) {
            text.gauge("latchkey_disk_free_bytes", "Free space beside the journal.", disk.freeBytes());
        }
        Lag own = cluster.status().lag(status);
        text.gauge(
                        "latchkey_behind_seconds",
                        "For how long this server has lacked something that is committed; 0 without a leader to tell it.",
                        own.ms() / 1_000)
                .gauge(
                        "latchkey_behind_transactions",
                        "Committed transactions that this server does not have on its disk.",
                        own.transactions());
        text.gauge(
                "latchkey_clock_difference_seconds",
                "The greatest difference between this server's clock and another server's.",
                TimeUnit.MILLISECONDS.toSeconds(cluster.status().clocks().differenceMs()));
        Attention attention = loop.dependencies().attention();
        text.gauge(
                        "latchkey_attention",
                        "What a person should look at, in number; /readyz?verbose names each.",
                        attention(loop, status).size())
                .gauge(
                        "latchkey_audit_file_failing",
                        "1 if the audit trail can't be written to http.auditFile.",
                        attention.has(Attention.AUDIT_FILE))
                .gauge(
                        "latchkey_audit_syslog_failing",
                        "1 if the audit trail can't be sent to http.auditSyslog.",
                        attention.has(Attention.AUDIT_SYSLOG))
                .gauge(
                        "latchkey_data_set_aside",
                        "1 if there is damaged data that this server has set aside.",
                        attention.has(Attention.DAMAGED))
                .gauge(
                        "latchkey_last_backup_timestamp_seconds",
                        "When a backup was last taken, of any server, in seconds since 1970; 0 if none was.",
                        TimeUnit.MILLISECONDS.toSeconds(Backup.lastMs(tree)));
        PortTls tls = loop.config().tls();
        if (tls != null) {
            text.gauge(
                    "latchkey_http_certificate_expiry_seconds",
                    "When the certificate of the HTTP port ends, in seconds since 1970.",
                    tls.expires().getEpochSecond());
        }
        Map<String, PortTls> certificates = loop.dependencies().certificates(loop.config());
        if (!certificates.isEmpty()) {
            text.head(CERTIFICATES, "When the certificate of a port ends, in seconds since 1970.", "gauge");
            certificates.forEach((port, its) -> text.sample(
                    CERTIFICATES, Map.of("port", port), its.expires().getEpochSecond()));
        }
        NamespaceRoom room = NamespaceRoom.of(cluster.dataBytesMax(tree));
        writeNamespaces(text, tree, request.visitor(), room);
        writeAccounts(text, loop.dependencies().ledger().accounts());
        loop.locks()
                .figures()
                .seen(request.visitor()::reads)
                .write(text, loop.locks().deadlocks());
        request.answer(WorkerPool.MONITORING
                .run(request.context().vertx(), () -> text + meters().text())
                .map(all -> new Reply(200, Map.of("Content-Type", MetricText.CONTENT_TYPE), Buffer.buffer(all))));
    }

    private static void writeAccounts(MetricText text, List<MemoryAccount> accounts) {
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
    private static void writeNamespaces(MetricText text, DataTree tree, Visitor visitor, NamespaceRoom room) {
        SortedMap<String, NamespaceUse> uses = new TreeMap<>();
        tree.namespaceUses().entrySet().stream()
                .filter(entry -> entry.getValue().nodes() > 0 && visitor.seesSomeOf(Target.namespace(entry.getKey())))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().memoryBytes()))
                .limit(NAMESPACES_MAX)
                .forEach(entry -> uses.put(entry.getKey(), entry.getValue()));
        text.head(NODES, "Keys and folders of a namespace.", "gauge");
        uses.forEach((name, use) -> text.sample(NODES, namespaceLabels(name), use.nodes() - 1));
        text.head(BYTES, "Bytes of the values of a namespace.", "gauge");
        uses.forEach((name, use) -> text.sample(BYTES, namespaceLabels(name), use.bytes()));
        text.head(
                MEMORY,
                "What a namespace without a limit of its own takes of the memory that it may take; 1 is all of it.",
                "gauge");
        for (String name : uses.keySet()) {
            if (!NamespaceRoom.hasExplicitLimit(tree, name)) {
                text.sample(MEMORY, namespaceLabels(name), room.used(tree, name));
            }
        }
    }

    /** Prometheus on Kubernetes overwrites {@code namespace} with the pod's, so the name is exported under two labels. */
    private static Map<String, String> namespaceLabels(String name) {
        return new TreeMap<>(Map.of("config_namespace", name, "namespace", name));
    }

    /** Created on first use, because that is slow. */
    private ServerMeters meters() {
        lock.lock();
        try {
            ServerMeters made = meters;
            if (made == null) {
                made = new ServerMeters(loop.engine());
                meters = made;
            }
            return made;
        } finally {
            lock.unlock();
        }
    }

    private void live(ApiRequest request) {
        request.answer(Reply.ok(new JsonObject().put("live", true)));
    }

    /** What a person should look at. A restart of this server would not help. */
    static JsonArray attention(HttpLoop loop, EngineStatus status) {
        ClusterView cluster = loop.cluster();
        DataTree tree = loop.view().tree();
        Set<String> attention = new LinkedHashSet<>();
        Stream.of(
                        status.waitsFor(),
                        status.trouble(),
                        status.disk().low() ? "the disk is nearly full: clients can only read here. Make room" : null,
                        hungDisk(status),
                        cluster.status()
                                .room()
                                .attention(tree, cluster.membership().of(tree)))
                .filter(Objects::nonNull)
                .forEach(attention::add);
        attention.addAll(NamespaceRoom.of(cluster.dataBytesMax(tree)).attention(tree));
        attention.addAll(loop.dependencies().ledger().attention());
        attention.addAll(unconnected(loop));
        attention.addAll(behind(loop, status));
        attention.addAll(cluster.status().clocks().attention());
        for (Deadlock deadlock : loop.locks().deadlocks().now()) {
            attention.add(deadlock.summary());
        }
        for (PortTls port : loop.dependencies().certificates(loop.config()).values()) {
            Stream.ofNullable(port.attention()).forEach(attention::add); // ports may share one
        }
        attention.addAll(loop.dependencies().attention().now());
        return new JsonArray(List.copyOf(attention));
    }

    private static @Nullable String hungDisk(EngineStatus status) {
        if (!status.disk().hangs()) {
            return null;
        }
        return "the disk hangs: a write to the journal has been under way for "
                + status.disk().writingMs() / 1_000 + " s. "
                + (status.state().leading()
                        ? "Clients' writes wait for it, as there is no majority of servers without this one. "
                        : "Clients can write as long as the disks of a majority of the servers work. ")
                + "Look at the disk or volume of data.dir and data.logDir; this server goes on by itself when it does";
    }

    /** A process that stands still keeps its links for a while. */
    private static List<String> behind(HttpLoop loop, EngineStatus status) {
        Map<Integer, Lag> lags = loop.cluster().status().lags(status);
        return lags == null
                ? List.of()
                : lags.entrySet().stream()
                        .filter(each -> each.getValue().ms() > BEHIND_MS_MAX)
                        .map(each -> "server " + each.getKey() + " has acknowledged nothing for "
                                + each.getValue().ms() / 1_000
                                + " s: see whether its process, its disk or its network stands still")
                        .toList();
    }

    private static List<String> unconnected(HttpLoop loop) {
        ClusterView cluster = loop.cluster();
        Set<Integer> connected = cluster.status().all().keySet();
        return cluster.membership().of(loop.view().tree()).ids().stream()
                .filter(id -> id != loop.view().state().serverId() && !connected.contains(id))
                .map(id -> "server " + id + " is not connected to this one: see whether it runs; the log says why it"
                        + " can't be reached")
                .toList();
    }

    private void ready(ApiRequest request) {
        loop.latest();
        ServerState state = loop.view().state();
        JsonObject json = new JsonObject().put("ready", state.serving());
        if (request.query("verbose") != null && request.visitor().may(Verb.READ, Target.ENSEMBLE)) {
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
        request.answer(new Reply(state.serving() ? 200 : 503, Map.of(), json));
    }

    /** Links for a browser. */
    private void listCommands(ApiRequest request) {
        String links = AdminCommands.names().stream()
                .map(name -> "<a href=\"" + COMMANDS + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining());
        request.answer(new Reply(200, Map.of("Content-Type", "text/html; charset=utf-8"), Buffer.buffer(links)));
    }

    /**
     * Some commands reset figures or set what is traced. So a page of another site must not make a browser run them.
     */
    private void runCommand(ApiRequest request) {
        String site = request.header("Sec-Fetch-Site");
        if ("cross-site".equals(site) || "same-site".equals(site)) {
            throw Problem.forbidden(
                    "a page of another server can't run commands here: enter this address in the browser, or use curl");
        }
        if (WITH_PATHS.contains(request.command())) {
            ALL_PATHS.forEach(target -> request.require(Verb.READ, target));
        }
        loop.latest();
        request.answer(AdminCommands.run(
                        request.command(),
                        request.query(AdminCommands.TRACE_MASK),
                        loop.dependencies().report().apply(loop.view()))
                .map(Reply::ok));
    }
}
