package io.latchkey.server.monitoring;

import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;

/**
 * A server's current status, and the few controls that monitoring commands have. Confined to the calling event loop, on
 * which asynchronous results also complete.
 */
public interface ServerReport {
    ServerState state();

    /** Returns whether the server has no leader but serves read-only clients. */
    boolean readOnlyMode();

    EngineStatus engine();

    /** Returns the tree as this server's clients see it. */
    DataTree tree();

    /** Returns the cluster members. */
    QuorumConfig members();

    /** Returns the members in the format of ZooKeeper's dynamic configuration. */
    String membersText();

    PortStats stats();

    /** Returns the current connections. */
    List<ClientStats> clients();

    /** Returns the settings by name, in display order. */
    Map<String, String> settings();

    /** Returns tree digests for some recent transactions, by zxid. */
    SortedMap<Long, Long> digests();

    TraceMask trace();

    /** Lists the watches. As in ZooKeeper, child watches are excluded. */
    Future<WatchList> watches();

    /** Runs slow work on another thread, so that it does not delay clients. */
    <T> Future<T> runInBackground(Callable<T> work);

    /** Resets the server's statistics. */
    Future<Void> resetStats();

    /** Resets the statistics of each connection. */
    Future<Void> resetClients();

    /**
     * The statistics of the client port.
     *
     * @param uptimeMs the time since the port opened
     * @param leadingMs the time since this server became the leader, or 0
     * @param outstanding the outstanding requests
     * @param rejected the connections that were rejected
     */
    record PortStats(
            long uptimeMs,
            long leadingMs,
            int connections,
            long outstanding,
            long rejected,
            PacketStats packets,
            WatchStats watches) {}

    /**
     * The counts since the last reset.
     *
     * @param received the sizes of packets from clients
     * @param sent the packets sent, including watch events
     * @param opened the session requests
     * @param closed the closed connections
     * @param responses the sizes of responses
     * @param eventBytes the total size of watch events
     * @param readMs the latency of reads
     * @param updateMs the latency of writes
     */
    record PacketStats(
            MinAvgMax received,
            long sent,
            long opened,
            long closed,
            MinAvgMax responses,
            long eventBytes,
            MinAvgMax readMs,
            MinAvgMax updateMs) {
        public static final PacketStats NONE =
                new PacketStats(MinAvgMax.NONE, 0, 0, 0, MinAvgMax.NONE, 0, MinAvgMax.NONE, MinAvgMax.NONE);

        public PacketStats with(PacketStats other) {
            return new PacketStats(
                    received.merge(other.received),
                    sent + other.sent,
                    opened + other.opened,
                    closed + other.closed,
                    responses.merge(other.responses),
                    eventBytes + other.eventBytes,
                    readMs.merge(other.readMs),
                    updateMs.merge(other.updateMs));
        }

        /** Returns the latency of all requests. */
        public MinAvgMax latencyMs() {
            return readMs.merge(updateMs);
        }
    }

    /**
     * @param all the number of connection and path pairs
     * @param ofNodes the same, excluding child watches
     * @param paths the watched paths, counted separately per event loop
     * @param watchers the connections with watches
     * @param fanOut the number of connections notified per event
     */
    record WatchStats(long all, long ofNodes, long paths, long watchers, WatchFanOut fanOut) {
        public static final WatchStats NONE = new WatchStats(0, 0, 0, 0, WatchFanOut.NONE);

        public WatchStats with(WatchStats other) {
            return new WatchStats(
                    all + other.all,
                    ofNodes + other.ofNodes,
                    paths + other.paths,
                    watchers + other.watchers,
                    fanOut.with(other.fanOut));
        }
    }

    /** The number of connections notified per event, by event type. */
    record WatchFanOut(MinAvgMax created, MinAvgMax deleted, MinAvgMax changed, MinAvgMax children) {
        static final WatchFanOut NONE = new WatchFanOut(MinAvgMax.NONE, MinAvgMax.NONE, MinAvgMax.NONE, MinAvgMax.NONE);

        WatchFanOut with(WatchFanOut other) {
            return new WatchFanOut(
                    created.merge(other.created),
                    deleted.merge(other.deleted),
                    changed.merge(other.changed),
                    children.merge(other.children));
        }
    }
}
