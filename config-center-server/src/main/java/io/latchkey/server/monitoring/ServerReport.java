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
