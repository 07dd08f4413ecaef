package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.Commit;
import io.latchkey.zab.core.Message.CommitIfDurable;
import io.latchkey.zab.core.Message.NewLeader;
import io.latchkey.zab.core.Message.Propose;
import io.latchkey.zab.core.Message.Trunc;
import io.latchkey.zab.core.Message.UpToDate;
import java.util.List;

/**
 * Sends the leader's history to its learners. Voters get each proposal at once. Others have nothing to decide, and get
 * only what is committed.
 */
final class ProposalSender {
    private final Zab zab;
    private final History history;
    private final Outbox out;
    private long told; // up to here, a learner may commit before the leader does

    ProposalSender(Zab zab) {
        this.zab = zab;
        history = zab.history;
        out = zab.out;
    }

    /** Makes the learner's history equal to the leader's, then sends NEWLEADER. */
    void begin(Learner l, AckEpoch ack, long epoch) {
        SyncPlan plan = SyncPlan.of(ack.epochEnds(), ack.committed(), history, zab.config.diffBytesMax());
        long common;
        if (plan instanceof SyncPlan.Truncate truncate) {
            common = truncate.keepTo();
            out.send(l.id, new Trunc(l.bond(), common));
        } else {
            common = history.committed();
            out.sendSnapshot(l.id, l.bond());
        }
        // A server that lost this leader sends its open requests again when it is up to date. By then it must know
        // which of them have been proposed already. A voter sees that in its history. Other servers only get what is
        // committed, so they have to wait until all of the present history is.
        l.startForwarding(common, l.isVoter() ? Zxid.NONE : history.last());
        catchUp(l);
        out.send(l.id, new NewLeader(l.bond(), epoch));
    }

    /** Sends the proposals that the learner may have and does not have yet. */
    private void catchUp(Learner l) {
        long end = l.isVoter() ? history.last() : history.committed();
        if (end > l.sent()) {
            history.between(l.sent(), end).forEach(p -> out.send(l.id, new Propose(l.bond(), p)));
            l.sent(end);
        }
    }

    /** The last proposal of the history is new. */
    void onProposed(Learner l, Proposal p) {
        if (!l.isForwarding() || !l.isVoter()) {
            return;
        }
        // a server that becomes a voter by this proposal also lacks earlier ones
        if (p.config() != null || l.sent() < p.zxid() - 1) {
            catchUp(l);
        } else {
            out.send(l.id, new Propose(l.bond(), p));
            l.sent(p.zxid());
        }
    }

    /**
     * More of the history is committed.
     *
     * @param acked what the learner has durably
     */
    void onCommitted(Learner l, long zxid, long acked) {
        if (l.isForwarding() && !l.isVoter()) {
            catchUp(l);
        }
        if (l.isUpToDate() && Math.min(l.told(), acked) < zxid) {
            out.sendCommit(l.id, new Commit(l.bond(), zxid));
        }
    }

    /**
     * The leader has everything up to {@code zxid} durably. A learner that makes a quorum with it commits what both
     * have. Its clients need not wait until its ack is here and COMMIT is there.
     */
    void tellWhatIsDurable(Learners learners, long zxid) {
        for (Learner l : learners) {
            if (l.isUpToDate() && zab.commitsIfDurable(l.id) && learners.isQuorumWith(l)) {
                told = zxid;
                l.told(zxid);
                out.send(l.id, new CommitIfDurable(l.bond(), zxid));
            }
        }
    }

    /** The last zxid that the leader or any learner can have committed. */
    long committedAnywhere() {
        return Math.max(told, history.committed());
    }

    /** Sends UPTODATE when the learner has acknowledged the epoch's history and has enough of it committed. */
    void bringUpToDateIfReady(Learner l, boolean acked) {
        if (acked && l.isForwarding() && !l.isUpToDate() && history.committed() >= l.upToDateAt()) {
            l.bringUpToDate();
            out.send(l.id, new UpToDate(l.bond(), history.committed()));
        }
    }

    /** How to bring one learner's history to the leader's: a pure function of both. */
    sealed interface SyncPlan {
        /** Drop what follows {@code keepTo}, if anything does, then take the proposals after it: TRUNC and DIFF. */
        record Truncate(long keepTo) implements SyncPlan {}

        /** What the learner lacks is no longer in the leader's history, or too much to send one by one: SNAP. */
        record Snapshot() implements SyncPlan {}

        /**
         * Keeps exactly what the histories have in common. Within one epoch they differ only in length, and who has a
         * proposal of an epoch has all that the epoch started from; so they part in the highest epoch that both have.
         *
         * <p>To drop more and send it again would be simpler and wrong: the learner may be one of those few that hold a
         * committed proposal durably, and it may crash halfway.
         *
         * <p>A snapshot is of what the leader knows to be committed. It takes the place of a long DIFF only if the
         * learner has nothing beyond that, for the same reason.
         *
         * @param epochEnds the last zxid of each epoch of the learner's above {@code committed}, falling
         * @param diffBytesMax {@link ZabConfig#diffBytesMax}
         */
        static SyncPlan of(List<Long> epochEnds, long committed, History leader, long diffBytesMax) {
            long common = common(epochEnds, committed, leader);
            boolean snapshot = common < leader.floor() || leader.committedExceeds(diffBytesMax, common);
            return snapshot ? new Snapshot() : new Truncate(common);
        }

        private static long common(List<Long> epochEnds, long committed, History leader) {
            for (long end : epochEnds) {
                long common = leader.floorOf(end);
                if (common > Zxid.NONE && Zxid.epoch(common) == Zxid.epoch(end)) {
                    return common;
                }
            }
            return committed;
        }
    }
}
