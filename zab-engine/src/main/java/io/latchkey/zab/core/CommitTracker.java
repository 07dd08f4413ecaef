package io.latchkey.zab.core;

import java.util.Arrays;

/**
 * Tracks how much of the leader's history is durable on each server, and thus on a quorum. Non-voters are tracked
 * but not counted.
 */
final class CommitTracker {
    private static final long NOTHING = -1;

    private final long[] acked = new long[Member.ID_MAX + 1];
    private final long[] disks = new long[Member.ID_MAX + 1];
    private QuorumConfig quorum;
    private long commitPoint = NOTHING;

    CommitTracker(QuorumConfig quorum) {
        this.quorum = quorum;
        Arrays.fill(acked, NOTHING);
    }

    /** Switches to a new configuration. The commit point never moves back. */
    void changeTo(QuorumConfig next) {
        quorum = next;
    }

    /**
     * Records a cumulative ack and returns true if the commit point advanced.
     *
     * @param disk the label of the acknowledging disk
     */
    boolean ack(int server, long disk, long zxid) {
        if (disks[server] != disk) {
            forget(server);
            disks[server] = disk;
        }
        if (zxid <= acked[server]) {
            return false; // Acks are cumulative, so a late one adds nothing.
        }
        acked[server] = zxid;
        if (zxid <= commitPoint) {
            return false;
        }
        long reached = quorum.reachedByQuorum(m -> m.disk() == disks[m.id()] ? acked[m.id()] : NOTHING);
        if (reached <= commitPoint) {
            return false;
        }
        commitPoint = reached;
        return true;
    }

    /** Discards the acks of a lost server. The commit point never moves back. */
    void forget(int server) {
        acked[server] = NOTHING;
    }

    /** Returns the highest zxid that is durable on a quorum, or a negative value before the first ack. */
    long commitPoint() {
        return commitPoint;
    }

    /** Returns the server's last acknowledged zxid, or a negative value if there is none. */
    long acked(int server) {
        return acked[server];
    }
}
