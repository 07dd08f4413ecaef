package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Notification;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One server as a deterministic state machine, without clocks, threads, I/O or randomness.
 *
 * <p>Each {@code on...} method is one step, which updates memory and adds effects to the {@link Outbox}. The driver
 * drains the outbox at any time, usually after many steps, and reports completed writes with {@link #onDurable}. The
 * same input sequence produces the same outputs. Not thread-safe.
 *
 * <p>If any method throws {@link InvariantViolationError}, the server must stop.
 */
public final class Zab {
    final ZabConfig config;
    final Outbox out;
    final Epochs epochs;
    final History history;
    private final ConfigHistory configs;
    private final long committedBeforeStart;
    private final boolean[] linked = new boolean[Member.ID_MAX + 1];
    private final boolean[] everLinked = new boolean[Member.ID_MAX + 1];
    /** The servers that reported never having promised an epoch. */
    private final boolean[] promisedNothing = new boolean[Member.ID_MAX + 1];

    private boolean hasOlderEnsemble; // Some servers belong to an older cluster than the configured one.
    private final long[] lastPeerSessions =
            new long[Member.ID_MAX + 1]; // Per peer, its last session with this server on the current link.
    private QuorumConfig announcedConfig;
    private RoleState state;
    private boolean outnumbered;
    private long round;
    private long sessionCounter;
    private long ignored;
    private int diskQuietTicks; // Ticks without disk progress while writes are pending.

    /** Starts an election with all links down. The outbox contains the initial effects. */
    public Zab(ZabConfig config, DurableState disk) {
        this(config, disk, Zxid.NONE);
    }

    /** @param committedBeforeStart a zxid in the history that an earlier run knew to be committed */
    public Zab(ZabConfig config, DurableState disk, long committedBeforeStart) {
        this.committedBeforeStart = committedBeforeStart;
        this.config = config;
        out = new Outbox(config.self());
        epochs = new Epochs(out, disk.acceptedEpoch(), disk.currentEpoch(), disk.disk());
        Invariants.that(disk.disk() != DurableState.UNLABELLED, "a disk has a label");
        configs = new ConfigHistory(config.quorum(), disk.snapshotConfig());
        history = new History(disk.floor(), disk.log(), disk.snapshotZxid(), configs);
        announcedConfig = config.quorum();
        Invariants.that(Zxid.epoch(history.last()) <= epochs.accepted(), "history is never ahead of acceptedEpoch");
        announceConfig();
        state = new Looking(this);
        start();
    }

    /** Advances time by one tick. Ticks should be about equally long on all servers. */
    public void onTick() {
        diskQuietTicks = out.isDurable() ? 0 : diskQuietTicks + 1;
        if (diskQuietTicks == config.syncLimitTicks() + 1) {
            state.onDiskStallChanged();
        }
        state.onTick();
    }

    /** Reports an ordered, bidirectional link to {@code peer}, which need not be a member. */
    public void onLinkUp(int peer) {
        Invariants.that(!linked[peer], "a link comes up once before it goes down");
        linked[peer] = true;
        everLinked[peer] = true;
        state.onLinkUp(peer);
    }

    /** Reports that the link and its in-flight messages are lost. It may be re-established later. */
    public void onLinkDown(int peer) {
        Invariants.that(linked[peer], "a link goes down once after it came up");
        linked[peer] = false;
        lastPeerSessions[peer] = 0;
        state.onLinkDown(peer);
    }

    /**
     * Reports how many connected peers have conflicting data. Hiding them does not stop a server that is a quorum alone,
     * so it stops leading once they outnumber it, until none is left.
     */
    public void onConflictingPeers(long count) {
        boolean now = outnumbered ? count > 0 : count > 1 && quorum().isQuorum(m -> m.id() == config.self());
        if (now != outnumbered) {
            outnumbered = now;
            startElection();
        }
    }

    public void onMessage(int from, Message m) {
        if (isLinked(from)) {
            m.deliverTo(state, from);
            announceConfig();
        } else {
            ignored(m, "the link is closed or unknown");
        }
    }

    /**
     * Reports that all writes up to {@code ticket} are durable. Tickets may be skipped, since the last of a batch
     * covers the rest.
     */
    public void onDurable(long ticket) {
        boolean hung = isDiskStalled();
        diskQuietTicks = 0;
        out.onDurable(ticket);
        if (epochs.onDurable(ticket)) {
            state.onLabelled();
        }
        for (Message m = out.pollLoopback(); m != null; m = out.pollLoopback()) {
            m.deliverTo(state, config.self());
        }
        if (hung) {
            state.onDiskStallChanged();
        }
        announceConfig();
    }

    /**
     * Reports a durable snapshot at the committed {@code zxid}. Afterwards, the journal no longer needs anything up to
     * the floor of {@link #history}.
     */
    public void onSnapshotTaken(long zxid) {
        history.compact(zxid, config.historyKeep(), config.diffBytesMax());
    }

    /**
     * Limits the memory of the committed part of {@link #history}, capped at {@link ZabConfig#diffBytesMax}. Nothing is
     * evicted while there is no quorum, because peers may need it to repair their journals.
     */
    public void limitHistory(long bytes) {
        if (phase() == Phase.BROADCAST) {
            history.limitMemory(Math.min(bytes, config.diffBytesMax()));
        }
    }

    /** Proposes a transaction with {@link #nextZxid}. Returns false, with no effect, if this server cannot propose. */
    public boolean onPropose(byte[] txn) {
        return onPropose(txn, 0, null);
    }

    /**
     * Proposes a transaction that may carry a configuration.
     *
     * @param bytes an array that ends with the transaction, which starts at {@code from}; see {@link Proposal#bytes}
     * @param next the new configuration: {@link #nextConfig}, or one that it allows
     */
    public boolean onPropose(byte[] bytes, int from, @Nullable QuorumConfig next) {
        boolean proposed = state.onPropose(bytes, from, next);
        if (next != null) {
            announceConfig();
        }
        return proposed;
    }

    /**
     * Returns the configuration that this leader should propose next, or null if there is none. It either completes a
     * change in progress or readmits voters that lost their disks.
     */
    public @Nullable QuorumConfig nextConfig() {
        return state.nextConfig();
    }

    /**
     * Returns the next configuration toward the given members, with their current disk labels.
     *
     * @return null if this server is not the leader, a change is in progress, too few members are up to date, or a new
     *     voter is not up to date
     */
    public @Nullable QuorumConfig nextConfigTowards(List<Member> members) {
        return state.nextConfigTowards(members);
    }

    /**
     * Starts a leadership transfer. Proposals stop, and once everything is committed and the successor has caught up,
     * all servers enter phase 1 with the successor. The transfer is aborted after {@code syncLimitTicks}.
     *
     * @return false if this server is not the leader or the successor is not an up-to-date voter
     */
    public boolean onTransfer(int successor) {
        return state.onTransfer(successor);
    }

    /**
     * Requests confirmation of this server's leadership from a quorum. {@link Effects#confirmed} reports
     * success.
     *
     * @return the round number, which increases while this server leads, or 0 if it is not the leader
     */
    public long confirm() {
        return state.confirm();
    }

    /**
     * Returns, on the leader, the highest zxid that may be committed on any server. It can exceed the local commit
     * point because a follower may commit first.
     */
    public long maxPossiblyCommitted() {
        return state.maxPossiblyCommitted();
    }

    /** Returns the latest configuration in the history, committed or not. */
    public QuorumConfig quorum() {
        return configs.latest();
    }

    /** Returns whether a membership change is in progress on this server. */
    public boolean isReconfiguring() {
        return quorum().isJoint() || !isConfigCommitted();
    }

    /** Returns the disk label; see {@link DurableState#disk}. */
    public long disk() {
        return epochs.disk();
    }

    /** Returns the zxid of the next proposal, or {@link Zxid#NONE} if this server cannot propose now. */
    public long nextZxid() {
        return state.nextZxid();
    }

    public Outbox outbox() {
        return out;
    }

    public Role role() {
        return state.role();
    }

    public Phase phase() {
        return state.phase();
    }

    /** Returns the leader's id, which may be this server's, or -1 if there is no leader. */
    public int leader() {
        return state.leader();
    }

    public long acceptedEpoch() {
        return epochs.accepted();
    }

    public long currentEpoch() {
        return epochs.current();
    }

    /** Returns the history, which the caller must not modify. */
    public History history() {
        return history;
    }

    /** Returns a newly allocated status for monitoring. */
    public ZabStatus status() {
        return new ZabStatus(
                config.self(),
                role(),
                phase(),
                leader(),
                epochs.accepted(),
                epochs.current(),
                history.last(),
                history.committed(),
                history.floor(),
                ignored,
                quorum().isVoter(config.self(), epochs.disk()),
                diskQuietTicks,
                quorum(),
                state.learners());
    }

    /** Returns the highest zxid known to be committed, which a restarted server may not have delivered again yet. */
    long knownCommitted() {
        return Math.max(committedBeforeStart, history.committed());
    }

    boolean isLinked(int peer) {
        return linked[peer];
    }

    /** Returns whether the peer's link has closed, as opposed to not having been established since the start. */
    boolean hasDisconnected(int peer) {
        return everLinked[peer] && !linked[peer];
    }

    private void announceConfig() {
        if (!announcedConfig.equals(quorum())) {
            announcedConfig = quorum();
            out.reconfigured(announcedConfig);
        }
    }

    boolean isConfigCommitted() {
        return configs.isLatestCommitted(history.committed());
    }

    /**
     * Returns whether this server is a voter in any configuration that may end up in effect. A server may be needed to
     * commit the change that removes it.
     */
    boolean mayLead() {
        return configs.possible(history.committed()).stream().anyMatch(c -> c.isVoter(config.self(), epochs.disk()));
    }

    /**
     * Returns whether a write has been pending for longer than the leader timeout. Until it completes, this server
     * cannot promise or acknowledge anything, so it neither runs as a candidate nor votes: a leader that relied on it
     * would wait in vain.
     */
    public boolean isDiskStalled() {
        return diskQuietTicks > config.syncLimitTicks();
    }

    private boolean isEligibleToLead() {
        return mayLead() && !isDiskStalled() && !outnumbered;
    }

    /** Records the accepted epoch that a server reported. */
    void onAcceptedEpoch(int server, long acceptedEpoch) {
        promisedNothing[server] |= acceptedEpoch == 0;
        hasOlderEnsemble |= acceptedEpoch > 0 && quorum().member(server) == null;
    }

    /**
     * Becomes an initial voter if the cluster is new. A server with a fresh disk may have lost promises with an earlier
     * disk, so it does this only after every other voter has reported, since this server started, that it has promised
     * nothing. No quorum can then have promised an epoch. The server votes only once its label is durable, so no server
     * that elects the first leader can return as a fresh one.
     */
    void joinEnsembleIfNew() {
        boolean fresh = epochs.disk() != 0 && epochs.accepted() == 0 && history.last() == Zxid.NONE;
        boolean all = quorum().isUnanimous(m -> m.id() == config.self() ? m.disk() == 0 : promisedNothing[m.id()]);
        boolean known = hasOlderEnsemble || epochs.isJoiningNewEnsemble() || !quorum().isVoter(config.self(), 0);
        if (fresh && all && !known) {
            epochs.joinNewEnsemble();
        }
    }

    /** Returns the notification with which this server starts an election, for diagnostics. */
    public Notification candidacy() {
        return notification(ownVote(), Role.LOOKING);
    }

    /** Switches to the successor designated by an abdicating leader, if that server can take over. */
    void followSuccessor(int successor) {
        if (successor == config.self() && isEligibleToLead()) {
            become(new Leader(this));
        } else if (successor != config.self() && successor != Message.Abdicate.NO_SUCCESSOR && isLinked(successor)) {
            become(Follower.ofSuccessor(this, successor));
        } else {
            startElection();
        }
    }

    void become(RoleState next) {
        state.leave();
        out.dropGated();
        state = next;
        start();
    }

    /** Ends the current role and returns to phase 0. */
    void startElection() {
        become(new Looking(this));
    }

    /** Reports the current role and phase to the driver. */
    void reportRole() {
        out.roleChanged(state.role(), state.phase(), epochs.accepted(), state.leader());
    }

    private void start() {
        reportRole();
        state.enter();
    }

    /** Returns the logical clock of elections. */
    long round() {
        return round;
    }

    void joinRound(long later) {
        Invariants.that(later > round, "election rounds increase");
        round = later;
    }

    /**
     * Records a session requested by a peer, and returns false if the peer already requested that or a later one. Links
     * are ordered, so a message with an old number was addressed to an earlier epoch of this server.
     */
    boolean registerFollowerSession(int peer, long number) {
        boolean isNew = number > lastPeerSessions[peer];
        lastPeerSessions[peer] = Math.max(lastPeerSessions[peer], number);
        return isNew;
    }

    /** Allocates a number for a new session with a leader. */
    long newFollowerSession() {
        return ++sessionCounter;
    }

    /** Returns this server's vote for itself, or an empty vote if it cannot lead. */
    Vote ownVote() {
        return isEligibleToLead() ? new Vote(epochs.current(), history.last(), config.self()) : Vote.NO_CANDIDATE;
    }

    Notification notification(Vote vote, Role role) {
        return new Notification(round, vote, role, epochs.disk(), epochs.accepted());
    }

    void broadcast(Message m) {
        for (int peer = 1; peer < linked.length; peer++) {
            if (linked[peer]) {
                out.send(peer, m);
            }
        }
    }

    void ignored(Message m, String reason) {
        ignored++;
    }
}
