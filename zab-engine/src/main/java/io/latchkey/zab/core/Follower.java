package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Abdicate;
import io.latchkey.zab.core.Message.Ack;
import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.Commit;
import io.latchkey.zab.core.Message.CommitIfDurable;
import io.latchkey.zab.core.Message.FollowerInfo;
import io.latchkey.zab.core.Message.LeaderInfo;
import io.latchkey.zab.core.Message.NewLeader;
import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.Message.Ping;
import io.latchkey.zab.core.Message.Propose;
import io.latchkey.zab.core.Message.Snap;
import io.latchkey.zab.core.Message.Trunc;
import io.latchkey.zab.core.Message.UpToDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Phases 1 to 3 on a follower: one follower session with one leader, from FOLLOWERINFO until either side ends it. */
final class Follower extends RoleState {
    private static final int REPEAT_TICKS = 2;
    private static final int SUCCESSOR_LIMIT_TICKS = 10;

    private final int leader;
    private final long followerSession;
    private Phase phase = Phase.DISCOVERY;
    private int ticks;
    private int quietTicks;
    private boolean synced; // NEWLEADER was received, so proposals are now acknowledged.
    private long durable; // The last zxid acknowledged in this session.
    private long durableAtLeader; // Durable on the leader, with which this server forms a quorum.
    private final boolean isSuccessor; // The leader is a designated successor and may not know yet that it leads.

    Follower(Zab zab, int leader) {
        this(zab, leader, false);
    }

    private Follower(Zab zab, int leader, boolean named) {
        super(zab);
        this.leader = leader;
        this.isSuccessor = named;
        followerSession = zab.newFollowerSession();
    }

    /** Creates a follower of the successor designated by the previous leader. */
    static Follower ofSuccessor(Zab zab, int successor) {
        return new Follower(zab, successor, true);
    }

    @Override
    Role role() {
        return Role.FOLLOWING;
    }

    @Override
    Phase phase() {
        return phase;
    }

    @Override
    int leader() {
        return leader;
    }

    @Override
    void enter() {
        if (zab.isLinked(leader)) {
            sendFollowerInfo();
        } else {
            zab.startElection();
        }
    }

    @Override
    void leave() {}

    @Override
    void onTick() {
        ticks++;
        if (++quietTicks > leaderLimitTicks()) {
            zab.become(phase == Phase.DISCOVERY ? Looking.afterLostLeader(zab) : new Looking(zab));
        } else if (phase == Phase.DISCOVERY && ticks % REPEAT_TICKS == 0) {
            sendFollowerInfo(); // It may not have known yet that it leads.
        }
    }

    private int leaderLimitTicks() {
        return switch (phase) {
            case ELECTION, DISCOVERY -> zab.config.discoveryLimitTicks();
            case SYNCHRONIZATION -> zab.config.initLimitTicks();
            case BROADCAST -> zab.config.syncLimitTicks();
        };
    }

    @Override
    void onLabelled() {
        zab.startElection(); // This session started with the old disk label.
    }

    @Override
    void onLinkUp(int peer) {
        notifyLeader(peer);
    }

    @Override
    void onLinkDown(int peer) {
        if (peer == leader) {
            zab.startElection();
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
        if (n.role() == Role.LOOKING) {
            notifyLeader(from);
        }
        if (from != leader || (phase == Phase.DISCOVERY && n.role() == Role.LOOKING)) {
            return; // During discovery, it may not have counted the votes that elected it yet.
        }
        if (n.role() == Role.FOLLOWING && leaderMayNotKnowYet()) {
            return;
        }
        if (n.role() != Role.LEADING) {
            zab.startElection();
        } else if (phase == Phase.DISCOVERY) {
            sendFollowerInfo();
        }
    }

    private void notifyLeader(int peer) {
        zab.out.send(peer, zab.notification(new Vote(zab.epochs.current(), Zxid.NONE, leader), Role.FOLLOWING));
    }

    @Override
    public void onFollowerInfo(int from, FollowerInfo m) {
        zab.out.send(from, new Abdicate(m.followerSession())); // This server is not a leader.
    }

    @Override
    public void onAckEpoch(int from, AckEpoch m) {
        ignore(m, "addressed to a previous role");
    }

    /** Sends this server's own ack, now that the write is durable. */
    @Override
    public void onAck(int from, Ack m) {
        if (from != zab.config.self()) {
            ignore(m, "addressed to a previous role");
            return;
        }
        durable = m.zxid();
        zab.out.send(leader, m);
        commitQuorumDurable();
    }

    @Override
    public void onAbdicate(int from, Abdicate m) {
        boolean hasNoSuccessor = m.successor() == Abdicate.NO_SUCCESSOR;
        if (isCurrentSession(from, m.followerSession(), m) && !(hasNoSuccessor && leaderMayNotKnowYet())) {
            zab.followSuccessor(m.successor());
        }
    }

    /**
     * Returns whether FOLLOWERINFO may have reached the successor before the message that makes it leader, and so must
     * be resent.
     */
    private boolean leaderMayNotKnowYet() {
        return isSuccessor && phase == Phase.DISCOVERY && ticks <= SUCCESSOR_LIMIT_TICKS;
    }

    private boolean isCurrentSession(int from, long messageSession, Message m) {
        if (from == leader && messageSession == followerSession) {
            quietTicks = 0;
            return true;
        }
        ignore(m, "from a previous follower session");
        return false;
    }

    // Phase 1, discovery: accept the new epoch and never follow an older one.

    private void sendFollowerInfo() {
        zab.out.send(leader, new FollowerInfo(followerSession, zab.epochs.accepted(), zab.epochs.disk()));
    }

    @Override
    public void onLeaderInfo(int from, LeaderInfo m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.DISCOVERY, "LEADERINFO arrives once per follower session");
        if (m.newEpoch() < zab.epochs.accepted()) {
            zab.startElection();
            return;
        }
        boolean promised = m.newEpoch() > zab.epochs.accepted();
        if (promised) {
            zab.epochs.promise(m.newEpoch());
        }
        History history = zab.history;
        zab.out.sendAfter(
                zab.epochs.ticket(), // The promise may stem from an earlier session and not be durable yet.
                leader,
                new AckEpoch(
                        followerSession, zab.epochs.current(), history.epochEnds(), zab.knownCommitted(), promised));
        enterPhase(Phase.SYNCHRONIZATION);
    }

    // Phase 2, synchronization: durably adopt the leader's history before entering its epoch.

    @Override
    public void onTrunc(int from, Trunc m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.SYNCHRONIZATION && !synced, "TRUNC is the first synchronization message");
        if (m.keepTo() < zab.knownCommitted()) {
            rejectLeader();
        } else if (m.keepTo() != zab.history.last()) {
            zab.history.truncateAfter(m.keepTo());
            zab.out.truncate(m.keepTo());
        }
    }

    @Override
    public void onSnap(int from, Snap m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.SYNCHRONIZATION && !synced, "SNAP is the first synchronization message");
        if (m.zxid() < zab.knownCommitted()) {
            rejectLeader();
            return;
        }
        zab.history.reset(m.zxid(), m.config());
        zab.out.install(m.zxid(), m.image());
        zab.out.restore(m.zxid(), m.image());
    }

    private void rejectLeader() {
        zab.out.leaderRejected(leader, zab.knownCommitted());
        zab.startElection();
    }

    @Override
    public void onNewLeader(int from, NewLeader m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.SYNCHRONIZATION && !synced, "NEWLEADER is the last synchronization message");
        synced = true;
        long ticket = zab.epochs.enter(m.epoch()); // Ordered after the ticket of the synchronized history.
        long all = Math.max(zab.history.last(), Zxid.of(m.epoch(), 0));
        zab.out.sendAfter(ticket, zab.config.self(), new Ack(followerSession, all));
    }

    @Override
    public void onUpToDate(int from, UpToDate m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.SYNCHRONIZATION && synced, "UPTODATE follows NEWLEADER");
        commitTo(m.committed()); // Must precede the announcement that this server is serving.
        enterPhase(Phase.BROADCAST);
    }

    // Phases 2 and 3.

    @Override
    public void onPropose(int from, Propose m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase != Phase.DISCOVERY, "proposals arrive only after the epoch is accepted");
        Proposal p = m.proposal();
        if (p.zxid() <= zab.history.last()) {
            ignore(m, "duplicate proposal");
            return;
        }
        zab.history.append(p);
        long ticket = zab.out.append(p);
        if (synced) {
            zab.out.sendAfter(ticket, zab.config.self(), new Ack(followerSession, p.zxid()));
        }
    }

    @Override
    public void onCommit(int from, Commit m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.BROADCAST, "COMMIT follows UPTODATE");
        commitTo(m.zxid());
    }

    @Override
    public void onCommitIfDurable(int from, CommitIfDurable m) {
        if (!isCurrentSession(from, m.followerSession(), m)) {
            return;
        }
        Invariants.that(phase == Phase.BROADCAST, "quorum acknowledgments are announced only after UPTODATE");
        durableAtLeader = m.zxid();
        commitQuorumDurable();
    }

    /** Commits what is durable both here and on the leader, without waiting for the leader's COMMIT. */
    private void commitQuorumDurable() {
        commitTo(Math.min(durable, durableAtLeader));
    }

    private void commitTo(long zxid) {
        Invariants.that(zxid <= zab.history.last(), "a committed proposal is in the local history");
        zab.history.commitTo(zxid, zab.out::deliver);
    }

    @Override
    public void onPing(int from, Ping m) {
        if (phase == Phase.DISCOVERY) {
            // Both servers number their sessions, so the number may belong to one in which the peer was the follower.
            ignore(m, "a ping response from a previous term as leader");
        } else if (isCurrentSession(from, m.followerSession(), m)) {
            zab.out.send(leader, m);
        }
    }

    private void enterPhase(Phase next) {
        phase = next;
        zab.reportRole();
    }
}
