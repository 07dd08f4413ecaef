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
 * What a server can tell about itself now, and the few things that such a command can change. Belongs to the event loop
 * that asks; results that take longer also complete there.
 */
public interface ServerReport {
    ServerState state();

    /** Whether the server has no leader, but serves clients that only read. */
    boolean readOnlyMode();

    EngineStatus engine();

    /** The tree, as clients of this server see it. */
    DataTree tree();

    /** All servers of the ensemble. */
    QuorumConfig members();

    /** All servers of the ensemble, in the text of ZooKeeper's dynamic configuration. */
    String membersText();

    Figures figures();

    /** The present connections. */
    List<ClientStats> clients();

    /** Settings by name, in the order in which they are shown. */
    Map<String, String> settings();

    /** Digests of the tree at some of the last transactions, by zxid. */
    SortedMap<Long, Long> digests();

    TraceMask trace();

    /** Who watches which nodes. Watches of child lists alone are not in it, as with ZooKeeper. */
    Future<WatchList> watches();

    /** Runs long work on another thread, so that clients need not wait for it. */
    <T> Future<T> aside(Callable<T> work);

    /** Resets the figures of the server. */
    Future<Void> resetFigures();

    /** Resets the figures of each connection. */
    Future<Void> resetClients();

    /**
     * Figures of the client port.
     *
     * @param uptimeMs since it was opened
     * @param leadingMs since this server began to lead; 0 if it doesn't lead
     * @param outstanding requests that wait for their answer
     * @param refused connections that were closed at once
     */
    record Figures(
            long uptimeMs,
            long leadingMs,
            int connections,
            long outstanding,
            long refused,
            Packets packets,
            Watches watches) {}

    /**
     * What was counted since the last reset.
     *
     * @param received bytes of packets from clients
     * @param sent packets to clients, watch events among them
     * @param opened how often a client has asked for a session
     * @param closed connections that have ended
     * @param answers bytes of answers
     * @param eventBytes of watch events
     * @param readMs from receipt to answer, for requests that change nothing
     * @param updateMs the same for the others
     */
    record Packets(
            MinAvgMax received,
            long sent,
            long opened,
            long closed,
            MinAvgMax answers,
            long eventBytes,
            MinAvgMax readMs,
            MinAvgMax updateMs) {
        public static final Packets NONE =
                new Packets(MinAvgMax.NONE, 0, 0, 0, MinAvgMax.NONE, 0, MinAvgMax.NONE, MinAvgMax.NONE);

        public Packets with(Packets other) {
            return new Packets(
                    received.with(other.received),
                    sent + other.sent,
                    opened + other.opened,
                    closed + other.closed,
                    answers.with(other.answers),
                    eventBytes + other.eventBytes,
                    readMs.with(other.readMs),
                    updateMs.with(other.updateMs));
        }

        /** The latency of all requests together. */
        public MinAvgMax latencyMs() {
            return readMs.with(updateMs);
        }
    }

    /**
     * @param all pairs of connection and path
     * @param ofNodes the same without watches of child lists
     * @param paths whose nodes are watched, counted on each event loop for itself
     * @param watchers connections that watch nodes
     * @param told how many connections were told of the same event
     */
    record Watches(long all, long ofNodes, long paths, long watchers, Told told) {
        public static final Watches NONE = new Watches(0, 0, 0, 0, Told.NONE);

        public Watches with(Watches other) {
            return new Watches(
                    all + other.all,
                    ofNodes + other.ofNodes,
                    paths + other.paths,
                    watchers + other.watchers,
                    told.with(other.told));
        }
    }

    /** How many connections were told of the same event, for each kind of event. */
    record Told(MinAvgMax created, MinAvgMax deleted, MinAvgMax changed, MinAvgMax children) {
        static final Told NONE = new Told(MinAvgMax.NONE, MinAvgMax.NONE, MinAvgMax.NONE, MinAvgMax.NONE);

        Told with(Told other) {
            return new Told(
                    created.with(other.created),
                    deleted.with(other.deleted),
                    changed.with(other.changed),
                    children.with(other.children));
        }
    }
}
