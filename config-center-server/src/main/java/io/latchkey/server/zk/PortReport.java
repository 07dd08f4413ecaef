package io.latchkey.server.zk;

import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.monitoring.ClientStats;
import io.latchkey.server.monitoring.PacketStats;
import io.latchkey.server.monitoring.PortStats;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.TraceMask;
import io.latchkey.server.monitoring.WatchList;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.zk.stats.ClientConnection;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** The client port's report, as seen from one of its event loops. */
final class PortReport implements ServerReport {
    private final Vertx vertx;
    private final ZkServer server;
    private final LocalTreeView view;
    private final List<ZkLoop> loops;

    PortReport(Vertx vertx, ZkServer server, LocalTreeView view, List<ZkLoop> loops) {
        this.vertx = vertx;
        this.server = server;
        this.view = view;
        this.loops = loops;
    }

    @Override
    public ServerState state() {
        return view.state();
    }

    @Override
    public boolean readOnlyMode() {
        return !view.state().serving() && ReadOnlyMode.isAvailable(server);
    }

    @Override
    public EngineStatus engine() {
        return server.engine.status();
    }

    @Override
    public DataTree tree() {
        return view.tree();
    }

    @Override
    public QuorumConfig members() {
        return server.reconfigurations.membership.of(view.tree());
    }

    @Override
    public String membersText() {
        byte[] text = server.reconfigurations.membership.zooKeeperText(view.tree());
        return new String(text, StandardCharsets.UTF_8);
    }

    @Override
    public PortStats stats() {
        PacketStats packets = PacketStats.NONE;
        WatchStats watches = WatchStats.NONE;
        for (ZkLoop loop : loops) {
            packets = packets.with(loop.traffic.packets());
            watches = watches.with(loop.watches.stats());
        }
        List<ClientConnection> clients = server.connections();
        return new PortStats(
                server.uptimeMs(),
                server.leadingMs(),
                clients.size(),
                clients.stream().mapToLong(ClientConnection::queued).sum(),
                server.admission.rejected(),
                packets,
                watches);
    }

    @Override
    public List<ClientStats> clients() {
        return server.connections.stream().map(ZkConnection::stats).toList();
    }

    @Override
    public SortedMap<Long, Long> digests() {
        return server.digests.all();
    }

    @Override
    public TraceMask trace() {
        return server.trace;
    }

    @Override
    public Future<WatchList> watches() {
        return queryAllLoops(loop -> loop.watches.list()).map(WatchList::of);
    }

    @Override
    public Future<Void> resetStats() {
        return queryAllLoops(loop -> {
                    loop.traffic.reset();
                    loop.watches.resetFanOut();
                    return loop;
                })
                .mapEmpty();
    }

    @Override
    public Future<Void> resetClients() {
        return queryAllLoops(loop -> {
                    loop.resetClients();
                    return loop;
                })
                .mapEmpty();
    }

    /** Queries every event loop on its own thread, because its state is confined to it. */
    private <T> Future<List<T>> queryAllLoops(Function<ZkLoop, T> question) {
        List<Future<T>> responses = loops.stream()
                .map(loop -> loop.callOnLoop(() -> question.apply(loop)))
                .toList();
        return view.onThisLoop(Future.all(responses))
                .map(all -> responses.stream().map(Future::result).toList());
    }

    @Override
    public <T> Future<T> runInBackground(Callable<T> work) {
        return view.onThisLoop(WorkerPool.MONITORING.run(vertx, work));
    }

    /** Formats a port, reporting an absent one as ZooKeeper does. */
    private static String port(int actual) {
        return Integer.toString(actual == 0 ? -1 : actual);
    }

    @Override
    public Map<String, String> settings() {
        ZkConfig config = server.config;
        Map<String, String> more = new TreeMap<>(config.settings());
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("clientPort", port(server.port()));
        settings.put("secureClientPort", port(server.tlsPort()));
        String dataDir = more.remove("dataDir");
        String logDir = more.remove("dataLogDir");
        if (dataDir != null) {
            settings.put("dataDir", dataDir);
            settings.put("dataLogDir", logDir == null ? dataDir : logDir);
        }
        settings.put("tickTime", Integer.toString(config.tickMs()));
        settings.put("maxClientCnxns", Integer.toString(config.maxClientCnxns()));
        settings.put("minSessionTimeout", Integer.toString(config.minSessionTimeoutMs()));
        settings.put("maxSessionTimeout", Integer.toString(config.maxSessionTimeoutMs()));
        settings.put("clientPortListenBacklog", Integer.toString(ZkLoop.BACKLOG));
        settings.put("serverId", Integer.toString(config.serverId()));
        settings.put("clientPortAddress", config.address());
        settings.putAll(more);
        return settings;
    }
}
