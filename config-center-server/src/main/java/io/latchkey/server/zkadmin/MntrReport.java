package io.latchkey.server.zkadmin;

import com.sun.management.UnixOperatingSystemMXBean;
import io.latchkey.server.monitoring.MinAvgMax;
import io.latchkey.server.monitoring.PacketStats;
import io.latchkey.server.monitoring.PortStats;
import io.latchkey.server.monitoring.ServerMode;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.monitoring.WatchStats;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.Measurements;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The output of {@code mntr} and the AdminServer's {@code monitor} command, with ZooKeeper's names and semantics.
 * Metrics that do not apply to this server are omitted and are listed in the manual.
 */
final class MntrReport {
    private final Map<String, Object> values = new LinkedHashMap<>();

    private MntrReport() {}

    static Future<Map<String, Object>> of(ServerReport report) {
        return report.runInBackground(MntrReport::openFiles).map(openFiles -> of(report, openFiles));
    }

    private static Map<String, Object> of(ServerReport report, Map<String, Object> openFiles) {
        MntrReport monitor = new MntrReport();
        ServerMode standing = new ServerMode(report);
        monitor.put("version", FourLetterWords.VERSION);
        monitor.put("server_state", standing.mode());
        PortStats stats = report.stats();
        monitor.clients(stats);
        monitor.tree(report.tree(), stats.watches());
        monitor.values.putAll(openFiles);
        monitor.traffic(stats);
        monitor.disk(report.engine().syncNanos());
        monitor.ensemble(standing, stats, report);
        monitor.latchkeyMetrics(report.engine(), report.tree());
        return monitor.values;
    }

    private void put(String name, Object value) {
        values.put(name, value);
    }

    private void clients(PortStats stats) {
        MinAvgMax latency = stats.packets().latencyMs();
        put("avg_latency", latency.average());
        put("max_latency", latency.max());
        put("min_latency", latency.min());
        put("packets_received", stats.packets().received().count());
        put("packets_sent", stats.packets().sent());
        put("num_alive_connections", stats.connections());
        put("outstanding_requests", stats.outstanding());
        put("uptime", stats.uptimeMs());
    }

    private void tree(DataTree tree, WatchStats watches) {
        put("znode_count", tree.nodeCount() - HiddenDefaultNodes.count(tree));
        put("watch_count", watches.all());
        put("ephemerals_count", tree.ephemeralCount());
        put("approximate_data_size", tree.dataBytes());
        put("global_sessions", tree.sessions().size());
        put("local_sessions", 0); // All sessions are global.
    }

    private void traffic(PortStats stats) {
        PacketStats packets = stats.packets();
        boolean none = packets.responses().count() == 0;
        put("max_client_response_size", none ? -1 : packets.responses().max());
        put("min_client_response_size", none ? -1 : packets.responses().min());
        put("bytes_received_count", (long) packets.received().sum());
        put("response_bytes", (long) packets.responses().sum());
        put("watch_bytes", packets.eventBytes());
        put("connection_request_count", packets.opened());
        put("connection_drop_count", packets.closed());
        put("connection_rejected", stats.rejected());
        spread("readlatency", packets.readMs());
        spread("updatelatency", packets.updateMs());
        ServerReport.WatchFanOut notified = stats.watches().fanOut();
        spread("node_created_watch_count", notified.created());
        spread("node_deleted_watch_count", notified.deleted());
        spread("node_changed_watch_count", notified.changed());
        spread("node_children_watch_count", notified.children());
    }

    private void spread(String name, MinAvgMax spread) {
        put("avg_" + name, spread.average());
        put("min_" + name, spread.min());
        put("max_" + name, spread.max());
        put("cnt_" + name, spread.count());
        put("sum_" + name, Math.round(spread.sum()));
    }

    private void disk(Measurements syncNanos) {
        long ms = TimeUnit.MILLISECONDS.toNanos(1);
        double sumMs = (double) syncNanos.sum() / ms;
        spread("fsynctime", new MinAvgMax(syncNanos.count(), sumMs, syncNanos.min() / ms, syncNanos.max() / ms));
    }

    private void ensemble(ServerMode standing, PortStats stats, ServerReport report) {
        if (standing.isStandalone()) {
            return;
        }
        put("peer_state", standing.peerState());
        put("quorum_size", standing.voters());
        if (standing.leading()) {
            put("learners", standing.learners());
            put("synced_followers", standing.syncedFollowers());
            put("synced_non_voting_followers", standing.syncedWithoutVote());
            put("synced_observers", standing.syncedObservers());
            put("leader_uptime", stats.leadingMs());
            Measurements bytes = report.engine().proposalBytes();
            if (bytes.count() > 0) {
                put("last_proposal_size", bytes.last());
                put("max_proposal_size", bytes.max());
                put("min_proposal_size", bytes.min());
            }
        } else if (standing.observing()) {
            put("observer_master_id", report.state().leader());
        }
    }

    /** Adds the metrics that ZooKeeper does not have. */
    private void latchkeyMetrics(EngineStatus engine, DataTree tree) {
        put("proposal_count", engine.proposalBytes().count());
        put("digest_mismatches_count", engine.past().divergences());
        put("last_zxid", tree.zxid());
        put("pending_submissions", engine.pending());
        put("journal_bytes", engine.journalBytes());
        // Otherwise free space has not been measured yet, or the data is in memory.
        if (engine.disk().freeBytes() < Long.MAX_VALUE) {
            put("disk_free_bytes", engine.disk().freeBytes());
        }
        put("read_only", engine.disk().low() ? 1 : 0);
        put("divergences", engine.past().divergences());
    }

    /** Returns the open and maximum file descriptor counts, where the OS reports them. */
    private static Map<String, Object> openFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? Map.of(
                        "open_file_descriptor_count", unix.getOpenFileDescriptorCount(),
                        "max_file_descriptor_count", unix.getMaxFileDescriptorCount())
                : Map.of();
    }
}
