package io.latchkey.zab.runtime.identity;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabStatus;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.storage.IdentityStore;
import io.latchkey.zab.storage.KnownCommits;
import io.latchkey.zab.storage.ServerIdentity;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Records the server, the cluster and the commits of the data while it serves. Confined to the engine's turn.
 *
 * <p>A leader chooses the cluster ID when every member has reported that it serves in the leader's epoch without one.
 * Only the leader of a later epoch could choose another, and it needs a new report from this one, which by then
 * contains the ID. The other servers adopt the ID from those that they replicate with.
 */
public final class IdentityRecorder {
    /** A killed server forgets the commits of this many ticks. */
    private static final int COMMIT_TICKS = 5;

    private final int self;
    private final Zab zab;
    private final LogWriter log;
    private final IdentityStore store;
    private final IdentityGate gate;
    private final long unusedClusterId;
    private final boolean restored;
    private final boolean startedWithHistory;
    private final AtomicBoolean storing = new AtomicBoolean();
    private ServerIdentity identity;
    private KnownCommits commits;
    private long servingEpoch;
    private int ticks;
    private boolean due;

    /**
     * @param tree the recovered tree
     * @param disk the recovered journal
     * @param unusedClusterId a random value other than 0
     */
    public IdentityRecorder(
            Zab zab,
            DataTree tree,
            DurableState disk,
            LogWriter log,
            IdentityStore store,
            IdentityGate gate,
            long unusedClusterId) {
        this.self = zab.status().self();
        this.zab = zab;
        this.log = log;
        this.store = store;
        this.gate = gate;
        this.unusedClusterId = unusedClusterId;
        identity = store.identity();
        commits = store.commits().upTo(tree.zxid());
        long previous = disk.floor();
        for (Proposal proposal : disk.log()) {
            commits = commits.withProposalAfter(previous, proposal);
            previous = proposal.zxid();
        }
        startedWithHistory = disk.currentEpoch() > 0;
        restored = RestoreMarker.firstRequest(tree) != null && zab.history().last() == tree.zxid();
        if (restored) {
            commits = commits.withEpochAfter(RestoreMarker.sourceZxid(tree), Zxid.epoch(tree.zxid()));
        }
        gate.update(report());
    }

    /** Handles a delivered transaction and its predecessor. */
    public void onCommitted(long previous, Proposal next) {
        commits = commits.withEpochAfter(previous, Zxid.epoch(next.zxid())).withProposalAfter(previous, next);
    }

    public void onTick() {
        due = ++ticks % COMMIT_TICKS == 0 || identity.cluster() == 0;
    }

    /** Records what has changed. The turn's journal writes must already be queued. */
    public void maintain(DataTree tree) {
        boolean serving = zab.phase() == Phase.BROADCAST;
        long epoch = serving ? zab.currentEpoch() : 0;
        if ((!due && epoch == servingEpoch) || storing.get()) { // One at a time, because the disk may stall.
            return;
        }
        due = false;
        ServerIdentity before = identity;
        commits = commits.upTo(tree.zxid());
        servingEpoch = epoch;
        if (serving) {
            commits = commits.withEpochAfter(tree.zxid(), servingEpoch);
            IdentityReport leader = reportInEpoch(zab.leader());
            if (leader != null) { // A snapshot does not reveal the epochs that it covers.
                commits = commits.withEpochsOf(leader.commits());
            }
            identity = servingIdentity(QuorumNode.of(tree));
        }
        IdentityReport report = report();
        if (!identity.equals(before) || !report.equals(gate.own())) {
            store(identity, report);
        }
    }

    /** Records the last commits of an engine that stops normally. */
    public void close(DataTree tree) {
        KnownCommits last = commits.upTo(tree.zxid());
        log.afterDurable(journal -> store.store(last));
    }

    private void store(ServerIdentity next, IdentityReport report) {
        storing.set(true);
        log.afterDurable(journal -> {
            if (!next.equals(store.identity())) {
                store.store(next);
            }
            store.store(report.commits());
            gate.update(report);
            storing.set(false);
        });
    }

    private ServerIdentity servingIdentity(@Nullable QuorumConfig stored) {
        Map<Integer, Integer> weights = identity.weights();
        if (stored != null) {
            weights = ServerIdentity.weightsOf(stored);
        } else if (weights.size() <= 1 && zab.disk() == 0) { // The settings of a joining server may list any servers.
            weights = ServerIdentity.weightsOf(zab.quorum());
        }
        return new ServerIdentity(
                self, identity.cluster() == 0 ? agreedClusterId() : identity.cluster(), weights, stored != null);
    }

    /** Returns 0 if there is none yet. */
    private long agreedClusterId() {
        if (zab.leader() != self) {
            IdentityReport leader = reportInEpoch(zab.leader());
            return leader == null ? 0 : leader.cluster();
        }
        boolean unanimous = true;
        for (ZabStatus.LearnerStatus learner : zab.status().learners()) {
            IdentityReport report = learner.upToDate() ? reportInEpoch(learner.id()) : null;
            if (report != null && report.cluster() != 0) {
                return report.cluster();
            }
            unanimous &= report != null || zab.quorum().member(learner.id()) == null;
        }
        return unanimous ? unusedClusterId : 0;
    }

    private @Nullable IdentityReport reportInEpoch(int peer) {
        IdentityReport report = gate.reportOf(peer);
        return report != null && report.servingEpoch() == servingEpoch ? report : null;
    }

    private IdentityReport report() {
        return new IdentityReport(
                gate.own().owner(),
                identity.cluster(),
                startedWithHistory && identity.server() == 0, // Otherwise it came from a leader that the gate admitted.
                restored && identity.server() == 0,
                zab.currentEpoch() > 0 ? zab.acceptedEpoch() : 0,
                servingEpoch,
                commits);
    }
}
