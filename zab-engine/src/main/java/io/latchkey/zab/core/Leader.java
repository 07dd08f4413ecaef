package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Abdicate;
import io.latchkey.zab.core.Message.Ack;
import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.FollowerInfo;
import io.latchkey.zab.core.Message.LeaderInfo;
import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.Message.Ping;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Phases 1 to 3 on the leader. A late learner completes phases 1 and 2 while the others are in phase 3. The leader
 * promises, synchronizes and acknowledges like any other server, including waiting for its own disk.
 */
final class Leader extends NonFollowerState {
    private static final long UNKNOWN = -1;

    private final int self;
    private final Learners learners;
    private final CommitTracker tracker;
    private final int pingEveryTicks;
    private final long epochAbove;
    private long epoch = UNKNOWN;
    private Phase phase = Phase.DISCOVERY;
    private int ticks;
    private int overtakenTicks; // Ticks without local disk progress while a quorum of other servers is ahead.
    private final ProposalSender sender;
    private final QuorumConfirmation confirmation;
    private final ReconfigurationRules change;
    private final LeadershipTransfer transfer = new LeadershipTransfer();

    Leader(Zab zab) {
        this(zab, 0);
    }

    /** @param epochAbove an epoch accepted by some server, which the new epoch must exceed */
    private Leader(Zab zab, long epochAbove) {
        super(zab);
        this.epochAbove = epochAbove;
        self = zab.config.self();
        tracker = new CommitTracker(zab.quorum());
        pingEveryTicks = Math.max(1, zab.config.syncLimitTicks() / 4);
        learners = new Learners(zab.config, zab.quorum());
        sender = new ProposalSender(zab);
        confirmation = new QuorumConfirmation(zab, learners);
        change = new ReconfigurationRules(zab, learners);
    }

    @Override
    Role role() {
        return Role.LEADING;
    }

    @Override
    Phase phase() {
        return phase;
    }

    @Override
    int leader() {
        return self;
    }

    @Override
    void enter() {
        Invariants.that(!zab.isDiskStalled(), "a new leader can persist its accepted epoch");
        zab.broadcast(notification());
        onFollowerInfo(self, new FollowerInfo(Learner.OWN_SESSION, zab.epochs.accepted(), zab.epochs.disk()));
    }

    @Override
    void leave() {
        abdicate(Abdicate.NO_SUCCESSOR);
    }

    private void abdicate(int next) {
        for (Learner l : learners) {
            if (l.hasSession() && l.id != self) {
                zab.out.send(l.id, new Abdicate(l.followerSession(), next));
            }
            l.endSession();
        }
    }

    @Override
    void onTick() {
        ticks++;
        for (Learner l : learners) {
            if (l.id != self) {
                tick(l);
            }
        }
        if (isOverdue() || hasLostQuorum()) {
            zab.startElection();
        } else {
            transfer.onTick(ticks);
            transferIfDiskStalled();
            completeTransferIfReady();
        }
    }

    private void tick(Learner l) {
        l.quietTick();
        if (!l.hasSession()) {
            return;
        }
        if (learners.isSilent(l)) {
            zab.out.send(l.id, new Abdicate(l.followerSession()));
            drop(l);
        } else if (ticks % pingEveryTicks == 0 && l.hasAckedEpoch()) {
            zab.out.send(l.id, new Ping(l.followerSession(), confirmation.round()));
        }
    }

    private boolean isOverdue() {
        return switch (phase) {
            case ELECTION, DISCOVERY -> ticks > zab.config.discoveryLimitTicks();
            case SYNCHRONIZATION -> ticks > zab.config.initLimitTicks() || learners.isQuorumSilent();
            case BROADCAST -> learners.isQuorumSilent();
        };
    }

    @Override
    void onLinkUp(int peer) {
        zab.out.send(peer, notification());
    }

    @Override
    void onLinkDown(int peer) {
        drop(learners.of(peer));
        stepDownIfQuorumLost();
    }

    private void drop(Learner l) {
        l.endSession();
        tracker.forget(l.id);
    }

    @Override
    public void onNotification(int from, Notification n) {
        if (n.role() == Role.LOOKING) {
            zab.out.send(from, notification());
        } else if (n.vote().currentEpoch() > zab.epochs.accepted()
                && zab.quorum().isVoter(from, n.disk())) {
            zab.startElection(); // The other servers have moved on.
        }
    }

    private Notification notification() {
        return zab.notification(new Vote(zab.epochs.current(), Zxid.NONE, self), Role.LEADING);
    }

    /** Returns the sender of a message, or null if the message belongs to a stale session. */
    private @Nullable Learner learnerInSession(int from, long followerSession, Message m) {
        Learner l = learners.of(from);
        if (!l.hasSession(followerSession)) {
            ignore(m, "from an expired follower session");
            return null;
        }
        l.resetQuietTicks();
        return l;
    }

    // Phase 1, discovery: choose an epoch above every epoch accepted by a quorum.

    @Override
    public void onFollowerInfo(int from, FollowerInfo m) {
        Learner l = learners.of(from);
        if (l.hasSession(m.followerSession())) {
            l.resetQuietTicks();
            return; // A retransmission that crossed the response.
        }
        if (from != self && !zab.registerFollowerSession(from, m.followerSession())) {
            ignore(m, "sent during a previous term as leader");
            return;
        }
        tracker.forget(from);
        l.followerSession(m, zab.quorum());
        if (epoch == UNKNOWN) {
            proposeEpoch();
        } else if (m.acceptedEpoch() > epoch) {
            onLaterPromise(l);
        } else {
            offerEpoch(l);
        }
    }

    /**
     * Handles a server that has accepted a later epoch and can never follow this one. If it is a member, the leader
     * starts a higher epoch.
     */
    private void onLaterPromise(Learner l) {
        long promised = l.acceptedEpoch();
        if (zab.quorum().member(l.id) == null) {
            zab.out.send(l.id, new Abdicate(l.followerSession()));
            drop(l);
        } else if (phase == Phase.BROADCAST && learners.isQuorumUpToDate(zab.quorum())) {
            transfer.startAboveEpoch(promised, ticks + zab.config.syncLimitTicks());
            completeTransferIfReady();
        } else {
            zab.startElection();
        }
    }

    private void proposeEpoch() {
        if (!learners.haveSessions()) {
            return;
        }
        epoch = Math.max(epochAbove, learners.highestAcceptedEpoch()) + 1;
        for (Learner l : learners) {
            if (l.hasSession()) {
                offerEpoch(l);
            }
        }
    }

    private void offerEpoch(Learner l) {
        if (l.id != self) {
            zab.out.send(l.id, new LeaderInfo(l.followerSession(), epoch));
            return;
        }
        long ticket = zab.epochs.promise(epoch);
        History history = zab.history;
        AckEpoch own =
                new AckEpoch(l.followerSession(), zab.epochs.current(), history.epochEnds(), history.committed(), true);
        zab.out.sendAfter(ticket, self, own);
    }

    @Override
    public void onAckEpoch(int from, AckEpoch m) {
        Learner l = learnerInSession(from, m.followerSession(), m);
        if (l == null) {
            return;
        }
        Invariants.that(!l.hasAckedEpoch(), "ACKEPOCH arrives once per follower session");
        l.ackEpoch(m);
        if (phase != Phase.DISCOVERY) {
            synchronize(l, m);
        } else if (l.isVoter() && hasNewerHistory(m)) {
            zab.startElection(); // The leader must have the most recent history in a quorum.
        } else if (learners.havePromised()) {
            startSynchronization();
        } else {
            stepDownIfQuorumLost();
        }
    }

    private boolean hasNewerHistory(AckEpoch m) {
        long current = zab.epochs.current();
        return m.currentEpoch() > current || (m.currentEpoch() == current && m.lastZxid() > zab.history.last());
    }

    private void stepDownIfQuorumLost() {
        if (hasLostQuorum()) {
            zab.startElection();
        }
    }

    private boolean hasLostQuorum() {
        return phase == Phase.DISCOVERY && epoch != UNKNOWN && !learners.mayGetQuorum(zab::isLinked);
    }

    // Phase 2, synchronization: send each learner the history, then the epoch.

    private void startSynchronization() {
        enterPhase(Phase.SYNCHRONIZATION);
        synchronizeAll();
    }

    private void synchronizeAll() {
        for (Learner l : learners) {
            AckEpoch ack = l.epochAck();
            if (ack != null && !l.isForwarding() && !(l.id == self && phase == Phase.BROADCAST)) {
                synchronize(l, ack);
            }
        }
    }

    private void synchronize(Learner l, AckEpoch ack) {
        if (l.id == self) {
            long ticket = zab.epochs.enter(epoch); // Ordered after the ticket of the history.
            zab.out.sendAfter(ticket, self, new Ack(l.followerSession(), historyEnd()));
            return;
        }
        if (!l.isVoter() && phase != Phase.BROADCAST) {
            return; // It only receives committed proposals, and none is known to be committed yet.
        }
        sender.startSync(l, ack, epoch);
    }

    /** Returns the last zxid of the history, or the start of the epoch if that is higher. */
    private long historyEnd() {
        return Math.max(zab.history.last(), Zxid.of(epoch, 0));
    }

    // Phase 3, broadcast.

    @Override
    long nextZxid() {
        boolean closing = transfer.isInProgress() || isExhausted();
        return phase == Phase.BROADCAST && !closing ? Math.max(zab.history.last(), epochStart()) + 1 : Zxid.NONE;
    }

    /** Returns the zxid that precedes the epoch's first transaction. */
    private long epochStart() {
        return Zxid.of(epoch, zab.config.epochStart());
    }

    /**
     * Returns whether the epoch has reached its transaction limit or run out of zxids, so that a new epoch is required.
     */
    private boolean isExhausted() {
        return phase == Phase.BROADCAST && zab.history.last() >= epochStart() + zab.config.epochTxnsMax();
    }

    @Override
    boolean onPropose(byte[] bytes, int from, @Nullable QuorumConfig config) {
        long zxid = nextZxid();
        if (zxid == Zxid.NONE) {
            return false;
        }
        Proposal p = new Proposal(zxid, bytes, from, config);
        if (config != null) {
            change.check(config);
        }
        zab.history.append(p);
        if (config != null) {
            tracker.changeTo(config);
            learners.changeTo(config);
        }
        long ticket = zab.out.append(p);
        zab.out.sendAfter(ticket, self, new Ack(Learner.OWN_SESSION, zxid));
        for (Learner l : learners) {
            sender.onProposed(l, p);
        }
        return true;
    }

    @Override
    public void onAck(int from, Ack m) {
        Learner l = learnerInSession(from, m.followerSession(), m);
        if (l == null) {
            return;
        }
        Invariants.that(m.zxid() >= Zxid.of(epoch, 0), "the first ACK acknowledges NEWLEADER");
        Invariants.that(m.zxid() <= historyEnd(), "an ACK refers to a proposal in this history");
        if (from == self) {
            overtakenTicks = 0;
        }
        boolean further = tracker.ack(from, l.disk(), m.zxid());
        if (phase == Phase.SYNCHRONIZATION) {
            establishIfQuorumFollows();
        } else if (further) {
            commit(tracker.commitPoint());
        } else if (from == self) {
            sender.announceDurable(learners, m.zxid());
        }
        bringUpToDateIfReady(l);
        completeTransferIfReady();
    }

    private void commit(long zxid) {
        zab.history.commitTo(zxid, zab.out::deliver);
        for (Learner l : learners) {
            sender.onCommitted(l, zxid, tracker.acked(l.id));
            bringUpToDateIfReady(l);
        }
    }

    @Override
    long maxPossiblyCommitted() {
        return sender.maxPossiblyCommitted();
    }

    /** Establishes the epoch once its history is durable on a quorum that includes this leader. */
    private void establishIfQuorumFollows() {
        long start = Zxid.of(epoch, 0);
        if (tracker.commitPoint() < start || tracker.acked(self) < start) {
            return;
        }
        zab.history.commitTo(tracker.commitPoint(), zab.out::deliver);
        Invariants.that(
                zab.history.committed() == zab.history.last(), "an epoch starts with all of its history committed");
        enterPhase(Phase.BROADCAST);
        synchronizeAll();
        learners.forEach(this::bringUpToDateIfReady);
    }

    private void bringUpToDateIfReady(Learner l) {
        if (phase == Phase.BROADCAST && l.id != self) {
            sender.bringUpToDateIfReady(l, tracker.acked(l.id) >= Zxid.of(epoch, 0));
        }
    }

    @Override
    public void onPing(int from, Ping m) {
        Learner l = learnerInSession(from, m.followerSession(), m);
        if (l != null) {
            confirmation.onResponse(l, m);
        }
    }

    @Override
    long confirm() {
        return phase == Phase.BROADCAST ? confirmation.startRound() : 0;
    }

    @Override
    @Nullable
    QuorumConfig nextConfig() {
        return nextZxid() == Zxid.NONE ? null : change.nextDueConfig();
    }

    @Override
    @Nullable
    QuorumConfig nextConfigTowards(List<Member> members) {
        return nextZxid() == Zxid.NONE ? null : change.nextConfigTowards(members);
    }

    // Leadership transfer: end this epoch and start the next without an election.

    @Override
    boolean onTransfer(int to) {
        Learner l = to == Abdicate.NO_SUCCESSOR ? null : learners.of(to);
        if (phase != Phase.BROADCAST || l == null || !l.isVoter() || (to != self && !l.isUpToDate())) {
            return false;
        }
        transfer.startTo(to, ticks + zab.config.syncLimitTicks());
        completeTransferIfReady();
        return true;
    }

    /**
     * Transfers leadership if the local disk has stalled and other servers have long been ahead of it. If they are
     * equally slow, none stays ahead for long, so leadership does not flap.
     */
    private void transferIfDiskStalled() {
        overtakenTicks = tracker.commitPoint() > tracker.acked(self) ? overtakenTicks + 1 : 0;
        if (overtakenTicks > zab.config.syncLimitTicks() && !transfer.isInProgress()) {
            transfer.startToAnyVoter(ticks + zab.config.syncLimitTicks());
        }
    }

    private void completeTransferIfReady() {
        if (phase != Phase.BROADCAST || zab.history.committed() != zab.history.last()) {
            return;
        }
        int successor = transfer.successor();
        if ((isExhausted() || transfer.laterPromise() > 0) && !zab.isDiskStalled()) {
            transferTo(self);
        } else if (successor != Abdicate.NO_SUCCESSOR && isCaughtUp(successor)) {
            transferTo(successor);
        } else if (transfer.isToAnyVoter() || isRemoved()) {
            transferToBestVoter();
        }
    }

    private boolean isCaughtUp(int server) {
        return tracker.acked(server) >= zab.history.last();
    }

    private boolean isRemoved() {
        return !zab.quorum().isJoint() && !learners.of(self).isVoter();
    }

    private void transferToBestVoter() {
        for (Learner l : learners) {
            if (l.isVoter() && l.isUpToDate() && isCaughtUp(l.id)) {
                transferTo(l.id);
                return;
            }
        }
    }

    private void transferTo(int next) {
        abdicate(next);
        if (next == self) {
            zab.become(new Leader(zab, transfer.laterPromise()));
        } else {
            zab.become(Follower.ofSuccessor(zab, next));
        }
    }

    @Override
    List<ZabStatus.LearnerStatus> learners() {
        List<ZabStatus.LearnerStatus> statuses = new ArrayList<>();
        for (Learner l : learners) {
            if (l.id != self) {
                long acked = Math.max(Zxid.NONE, tracker.acked(l.id));
                statuses.add(new ZabStatus.LearnerStatus(l.id, l.isVoter(), zab.isLinked(l.id), l.isUpToDate(), acked));
            }
        }
        return statuses;
    }

    private void enterPhase(Phase next) {
        phase = next;
        zab.reportRole();
    }

    @Override
    public void onAbdicate(int from, Abdicate m) {
        ignore(m, "this server is not a follower");
    }
}
