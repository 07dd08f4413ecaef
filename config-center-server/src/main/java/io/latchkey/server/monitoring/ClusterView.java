package io.latchkey.server.monitoring;

import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.peer.VertxPeerTransport;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * One server's knowledge of the cluster outside its engine.
 *
 * @param membership the members
 * @param status the status of the peers
 * @param sessions the clients connected to other servers
 * @param editors the users editing keys on any server
 * @param renewals the lease renewals on any server
 * @param syncGossip waits for the gossip that is pending on other servers; see {@link VertxPeerTransport#syncGossip}
 */
public record ClusterView(
        ClusterMembers membership,
        ClusterStatus status,
        RemotePresenceTable sessions,
        EditPresenceTracker editors,
        LeaseRenewals renewals,
        Supplier<Future<Void>> syncGossip) {
    /** Returns the data limit for this tree's members; see {@link ClusterCapacity}. */
    public long dataBytesMax(DataTree tree) {
        return status.capacity().bytesMax(membership.of(tree));
    }

    /** Explains to a client why the leader has rejected its lock or lease. */
    public String dataLimitAdvice(DataTree tree) {
        return "the cluster has reached its data limit of " + dataBytesMax(tree) / 1_000_000
                + " MB; release unused locks and leases, run 'latchkey memory' to see what to free, or increase the heap"
                + " (-Xmx in jvm.options)";
    }
}
