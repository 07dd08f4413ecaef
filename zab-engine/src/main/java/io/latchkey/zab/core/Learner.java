package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.FollowerInfo;
import org.jspecify.annotations.Nullable;

/** The leader's view of one server, which may be the leader itself. */
final class Learner {
    /** The leader's session with itself. */
    static final long OWN_SESSION = 0;

    private static final long NO_SESSION = -1;
    private static final long NO_DISK = -1;
    private static final int NEVER_SEEN_TICKS = 1 << 30;

    final int id;
    private long followerSession = NO_SESSION;
    private long disk = NO_DISK;
    private boolean voter;
    private long acceptedEpoch;
    private boolean promised;
    private boolean alreadyPromised;
    private @Nullable AckEpoch epochAck;
    private boolean forwarding;
    private long sent;
    private long notifiedCommit;
    private long upToDateAt;
    private boolean upToDate;
    private long confirmedRound;
    private int quietTicks = NEVER_SEEN_TICKS;

    Learner(int id) {
        this.id = id;
    }

    long followerSession() {
        return followerSession;
    }

    boolean hasSession() {
        return followerSession != NO_SESSION;
    }

    boolean hasSession(long messageSession) {
        return followerSession == messageSession && hasSession();
    }

    void followerSession(FollowerInfo info, QuorumConfig quorum) {
        endSession();
        followerSession = info.followerSession();
        acceptedEpoch = info.acceptedEpoch();
        if (disk != info.disk()) {
            promised = false; // The promise was made by a disk that has been replaced.
            disk = info.disk();
        }
        updateVoterStatus(quorum);
        resetQuietTicks();
    }

    /** Recomputes whether the server is a voter in the given configuration. */
    void updateVoterStatus(QuorumConfig quorum) {
        voter = quorum.isVoter(id, disk);
    }

    /** Returns whether the server votes. Voters receive proposals immediately, others only after the commit. */
    boolean isVoter() {
        return voter;
    }

    /** Returns the last reported disk label, or a negative value if there is none. */
    long disk() {
        return disk;
    }

    /** Returns whether this is the given voter with the same disk. Only then do its messages count toward a quorum. */
    boolean matches(Member m) {
        return disk == m.disk();
    }

    void endSession() {
        followerSession = NO_SESSION;
        epochAck = null;
        forwarding = false;
        upToDate = false;
        notifiedCommit = Zxid.NONE;
        alreadyPromised = false;
        confirmedRound = 0;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    void ackEpoch(AckEpoch ack) {
        epochAck = ack;
        promised |= ack.promised();
        alreadyPromised = !promised;
    }

    @Nullable
    AckEpoch epochAck() {
        return epochAck;
    }

    boolean hasAckedEpoch() {
        return epochAck != null;
    }

    /** Returns whether the server has promised this epoch to this leader. The promise outlives the session. */
    boolean hasPromised() {
        return promised;
    }

    /**
     * Returns whether the server had already promised this epoch, possibly to another leader. It may then follow, but
     * its promise does not count for this leader.
     */
    boolean hadAlreadyPromised() {
        return alreadyPromised;
    }

    /** Returns whether the history has been sent and new proposals are being forwarded. */
    boolean isForwarding() {
        return forwarding;
    }

    /** @param due the zxid that the learner must have committed to be up to date */
    void startForwarding(long sentUpTo, long due) {
        forwarding = true;
        sent = sentUpTo;
        upToDateAt = due;
    }

    long upToDateAt() {
        return upToDateAt;
    }

    /** Returns the last zxid that the learner has or was sent. */
    long sent() {
        return sent;
    }

    void sent(long zxid) {
        sent = zxid;
    }

    /** Returns the zxid up to which the learner knows that its durable proposals are committed. */
    long notifiedCommit() {
        return notifiedCommit;
    }

    void notifiedCommit(long zxid) {
        notifiedCommit = zxid;
    }

    /** Returns the latest confirmation round in which the learner confirmed that it still follows. */
    long confirmedRound() {
        return confirmedRound;
    }

    void confirm(long round) {
        confirmedRound = Math.max(confirmedRound, round);
    }

    /** Returns whether the learner has acknowledged the epoch's history and receives commits. */
    boolean isUpToDate() {
        return upToDate;
    }

    void bringUpToDate() {
        upToDate = true;
    }

    void resetQuietTicks() {
        quietTicks = 0;
    }

    /** Counts a tick without a message from the learner. */
    void quietTick() {
        quietTicks = Math.min(quietTicks + 1, NEVER_SEEN_TICKS);
    }

    /** Returns the ticks since the last message, in this session or an earlier one. */
    int quietTicks() {
        return quietTicks;
    }
}
