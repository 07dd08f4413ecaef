package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.AckEpoch;
import io.latchkey.zab.core.Message.Commit;
import io.latchkey.zab.core.Message.CommitIfDurable;
import io.latchkey.zab.core.Message.NewLeader;
import io.latchkey.zab.core.Message.Propose;
import io.latchkey.zab.core.Message.Trunc;
import io.latchkey.zab.core.Message.UpToDate;

/**
 * Sends the leader's history to its learners. Voters receive each proposal immediately, non-voters only after it is
 * committed.
 */
final class ProposalSender {
    private final Zab zab;
    private final History history;
    private final Outbox out;
    private long announcedDurable; // Learners may commit up to this zxid before the leader does.

    ProposalSender(Zab zab) {
        this.zab = zab;
        history = zab.history;
        out = zab.out;
    }

    /** Synchronizes the learner's history with the leader's, then sends NEWLEADER. */
    void startSync(Learner l, AckEpoch ack, long epoch) {
        SyncPlan plan = SyncPlan.of(ack.epochEnds(), ack.committed(), history, zab.config.diffBytesMax());
        long common;
        if (plan instanceof SyncPlan.Truncate truncate) {
            common = truncate.keepTo();
            out.send(l.id, new Trunc(l.followerSession(), common));
        } else {
            common = history.committed();
            out.sendSnapshot(l.id, l.followerSession());
        }
        // A reconnecting server resubmits its pending requests once it is up to date, so by then it must know which
        // were already proposed. A voter sees that in its history. Non-voters receive only committed proposals, so they
        // must wait until the entire current history is committed.
        l.startForwarding(common, l.isVoter() ? Zxid.NONE : history.last());
        catchUp(l);
        out.send(l.id, new NewLeader(l.followerSession(), epoch));
    }

    /** Sends the proposals that the learner is eligible for and still lacks. */
    private void catchUp(Learner l) {
        long end = l.isVoter() ? history.last() : history.committed();
        if (end > l.sent()) {
            history.between(l.sent(), end).forEach(p -> out.send(l.id, new Propose(l.followerSession(), p)));
            l.sent(end);
        }
    }

    /** Forwards a proposal that was just appended to the history. */
    void onProposed(Learner l, Proposal p) {
        if (!l.isForwarding() || !l.isVoter()) {
            return;
        }
        // A server that this proposal promotes to voter also lacks earlier ones.
        if (p.config() != null || l.sent() < p.zxid() - 1) {
            catchUp(l);
        } else {
            out.send(l.id, new Propose(l.followerSession(), p));
            l.sent(p.zxid());
        }
    }

    /**
     * Notifies the learner that the commit point advanced.
     *
     * @param acked the learner's last durable zxid
     */
    void onCommitted(Learner l, long zxid, long acked) {
        if (l.isForwarding() && !l.isVoter()) {
            catchUp(l);
        }
        if (l.isUpToDate() && Math.min(l.notifiedCommit(), acked) < zxid) {
            out.sendCommit(l.id, new Commit(l.followerSession(), zxid));
        }
    }

    /**
     * Announces that everything up to {@code zxid} is durable on the leader. A learner that forms a quorum with the
     * leader commits what both have, which saves its clients the ACK and COMMIT round trip.
     */
    void announceDurable(Learners learners, long zxid) {
        for (Learner l : learners) {
            if (l.isUpToDate() && learners.isQuorumWith(l)) {
                announcedDurable = zxid;
                l.notifiedCommit(zxid);
                out.send(l.id, new CommitIfDurable(l.followerSession(), zxid));
            }
        }
    }

    /** Returns the highest zxid that the leader or any learner may have committed. */
    long maxPossiblyCommitted() {
        return Math.max(announcedDurable, history.committed());
    }

    /** Sends UPTODATE once the learner has acknowledged the epoch's history and enough of it is committed. */
    void bringUpToDateIfReady(Learner l, boolean acked) {
        if (acked && l.isForwarding() && !l.isUpToDate() && history.committed() >= l.upToDateAt()) {
            l.bringUpToDate();
            out.send(l.id, new UpToDate(l.followerSession(), history.committed()));
        }
    }
}
