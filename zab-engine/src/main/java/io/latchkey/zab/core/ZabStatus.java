package io.latchkey.zab.core;

import java.util.List;

/**
 * A server's state, for diagnostics and monitoring.
 *
 * @param leader the leader's id, or -1
 * @param ignored the number of messages that did not apply to the server's role
 * @param voting whether the server considers itself a voter; false for observers, non-members, and servers that lost
 *     their disk and are not yet readmitted
 * @param diskQuietTicks how long the current disk write has been pending, or 0 if there is none
 * @param config the latest configuration in the history, committed or not
 * @param learners on the leader, every other known server; otherwise empty
 */
public record ZabStatus(
        int self,
        Role role,
        Phase phase,
        int leader,
        long acceptedEpoch,
        long currentEpoch,
        long lastZxid,
        long committedZxid,
        long floorZxid,
        long ignored,
        boolean voting,
        int diskQuietTicks,
        QuorumConfig config,
        List<LearnerStatus> learners) {
    /**
     * @param voter whether its acks count toward a quorum
     * @param ackedZxid the last zxid that the leader knows to be durable there, or 0 if unknown
     */
    public record LearnerStatus(int id, boolean voter, boolean linked, boolean upToDate, long ackedZxid) {}
}
