package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Abdicate;
import io.latchkey.zab.core.Message.Ack;
import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.FollowerInfo;
import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.Message.Ping;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Phase 0, election: exchanges votes until a quorum supports the server with the most recent history. The result is
 * only advisory; phase 1 verifies that the leader is eligible.
 */
final class Looking extends NonFollowerState {
    private static final int REPEAT_TICKS = 4;

    private final Map<Integer, Notification> votes = new TreeMap<>(); // Votes of looking servers in this round.
    private final Map<Integer, Notification> settled = new TreeMap<>(); // From servers that have a leader.
    private Vote ownVote;
    private int ticks;
    private int quietTicks; // Since a quorum agreed with this server's vote.
    private int ticksWithoutQuorum; // While no quorum agrees with this server's vote.
    private boolean acceptsNonVoters;

    Looking(Zab zab) {
        this(zab, false);
    }

    private Looking(Zab zab, boolean acceptsNonVoters) {
        super(zab);
        ownVote = Vote.NO_CANDIDATE;
        this.acceptsNonVoters = acceptsNonVoters;
    }

    /**
     * Creates the state for a server whose elected candidate failed to lead it. The other servers may be using a later
     * configuration.
     */
    static Looking afterLostLeader(Zab zab) {
        return new Looking(zab, true);
    }

    @Override
    Role role() {
        return Role.LOOKING;
    }

    @Override
    Phase phase() {
        return Phase.ELECTION;
    }

    @Override
    int leader() {
        return -1;
    }

    @Override
    void enter() {
        zab.joinRound(zab.round() + 1);
        zab.joinEnsembleIfNew();
        vote(zab.ownVote());
        electIfUnanimous();
    }

    @Override
    void leave() {}

    @Override
    void onTick() {
        if (++ticks % REPEAT_TICKS == 0) {
            zab.broadcast(notification());
        }
        if (!zab.quorum().isQuorum(this::agrees)) {
            quietTicks = 0;
            reconsiderCandidate();
        } else if (++quietTicks > zab.config.electionQuietTicks()) {
            elect();
        }
    }

    @Override
    void onLabelled() {
        vote(zab.ownVote().compareTo(ownVote) > 0 ? zab.ownVote() : ownVote);
        electIfUnanimous();
    }

    @Override
    void onDiskStallChanged() {
        zab.startElection(); // Start a new round to invalidate the old vote.
    }

    /**
     * Abandons a candidate that takes too long to become leader. It may be unreachable for other servers, and a failed
     * candidate would hold this vote indefinitely. The new round contains only votes of live servers. If the candidate
     * is this server, its configuration may be stale, so it starts to consider votes of non-voters.
     */
    private void reconsiderCandidate() {
        if (ownVote.equals(Vote.NO_CANDIDATE) || ++ticksWithoutQuorum <= zab.config.discoveryLimitTicks()) {
            return;
        }
        if (ownVote.server() == zab.config.self()) {
            acceptsNonVoters = true;
        } else {
            zab.startElection();
        }
    }

    @Override
    void onLinkUp(int peer) {
        zab.out.send(peer, notification());
    }

    @Override
    void onLinkDown(int peer) {
        votes.remove(peer);
        settled.remove(peer);
        if (ownVote.server() == peer) {
            zab.startElection(); // Start a new round to invalidate the old vote.
        } else {
            electIfUnanimous();
        }
    }

    @Override
    boolean onPropose(byte[] bytes, int from, @Nullable QuorumConfig config) {
        return false;
    }

    @Override
    long nextZxid() {
        return Zxid.NONE;
    }

    @Override
    List<ZabStatus.LearnerStatus> learners() {
        return List.of();
    }

    @Override
    public void onNotification(int from, Notification n) {
        zab.onAcceptedEpoch(from, n.acceptedEpoch());
        zab.joinEnsembleIfNew();
        if (n.role() != Role.LOOKING) {
            settled.put(from, n);
            joinIfSettled(n.vote().server());
            return;
        }
        boolean hadLeader = settled.remove(from) != null;
        if (hadLeader && n.round() == zab.round() && n.vote().compareTo(ownVote) < 0) {
            zab.out.send(from, notification()); // It discarded this server's vote while it still had a leader.
        }
        onVote(from, n);
    }

    private void onVote(int from, Notification n) {
        if (!zab.quorum().isVoter(from, n.disk())) {
            onVoteOfNonVoter(from, n);
            return;
        }
        if (n.round() < zab.round()) {
            zab.out.send(from, notification());
            return;
        }
        boolean better = n.vote().compareTo(ownVote) > 0;
        if (n.round() > zab.round()) {
            zab.joinRound(n.round());
            votes.clear();
            better = n.vote().compareTo(zab.ownVote()) > 0;
            vote(better && canFollow(n.vote()) ? n.vote() : zab.ownVote());
        } else if (better && canFollow(n.vote())) {
            vote(n.vote());
        }
        votes.put(from, n);
        electIfUnanimous();
    }

    /**
     * Handles the vote of a server that is not a voter in the local configuration. It is usually ignored, since that
     * server learns from the other votes. If its history is more recent, however, it may be a voter in a later
     * configuration and need this server's vote. That is granted only after a delay, because the later configuration
     * may never have been committed and may require servers that are down.
     */
    private void onVoteOfNonVoter(int from, Notification n) {
        int better = n.vote().compareTo(ownVote);
        boolean isNew = better > 0 || (better == 0 && n.round() > zab.round());
        if (!acceptsNonVoters || !isNew || n.vote().server() != from || !canFollow(n.vote())) {
            return;
        }
        if (n.round() < zab.round()) {
            zab.out.send(from, notification());
            return;
        }
        if (n.round() > zab.round()) {
            zab.joinRound(n.round());
            votes.clear();
        }
        vote(n.vote());
    }

    /**
     * Returns whether this server could follow the candidate, which it cannot if the candidate is unreachable or the
     * local disk has stalled.
     */
    private boolean canFollow(Vote vote) {
        return vote.server() == zab.config.self() || (zab.isLinked(vote.server()) && !zab.isDiskStalled());
    }

    private void vote(Vote vote) {
        ownVote = vote;
        quietTicks = 0;
        ticksWithoutQuorum = 0;
        votes.put(zab.config.self(), notification());
        zab.broadcast(notification());
    }

    private Notification notification() {
        return zab.notification(ownVote, Role.LOOKING);
    }

    private boolean agrees(Member voter) {
        Notification notification = votes.get(voter.id());
        return notification != null
                && notification.disk() == voter.disk()
                && notification.vote().equals(ownVote)
                && !ownVote.equals(Vote.NO_CANDIDATE);
    }

    /**
     * Ends the election immediately if a quorum agrees and no better vote is expected: every other voter has
     * disconnected, as a crashed leader has, and no unknown server may be a voter.
     */
    private void electIfUnanimous() {
        if (!acceptsNonVoters
                && zab.quorum().isQuorum(this::agrees)
                && zab.quorum().isUnanimous(voter -> agrees(voter) || zab.hasDisconnected(voter.id()))) {
            elect();
        }
    }

    private void elect() {
        zab.become(ownVote.server() == zab.config.self() ? new Leader(zab) : new Follower(zab, ownVote.server()));
    }

    /**
     * Joins an established leader if that leader confirms its role and has a quorum including this server. The quorum
     * is not required if this server cannot lead, if it voted for that leader (which counts by its own configuration),
     * or if it has been looking for so long that its configuration may be stale.
     */
    private void joinIfSettled(int leader) {
        Notification notification = settled.get(leader);
        if (notification == null || notification.role() != Role.LEADING || !canFollow(notification.vote())) {
            return;
        }
        boolean anyway = !zab.mayLead() || ownVote.server() == leader || ticks > zab.config.discoveryLimitTicks();
        if (anyway || zab.quorum().isQuorum(m -> m.id() == zab.config.self() || follows(m.id(), leader))) {
            zab.become(new Follower(zab, leader));
        }
    }

    private boolean follows(int voter, int leader) {
        Notification notification = settled.get(voter);
        return notification != null && notification.vote().server() == leader;
    }

    @Override
    public void onFollowerInfo(int from, FollowerInfo m) {
        ignore(m, "an election is in progress; the sender will retry");
    }

    @Override
    public void onAckEpoch(int from, AckEpoch m) {
        ignore(m, "addressed to a previous role");
    }

    @Override
    public void onAck(int from, Ack m) {
        ignore(m, "addressed to a previous role");
    }

    @Override
    public void onAbdicate(int from, Abdicate m) {
        ignore(m, "an election is already in progress");
    }

    @Override
    public void onPing(int from, Ping m) {
        ignore(m, "from a previous follower session");
    }
}
