package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;
import io.latchkey.zab.core.Zxid;

/** Planted bugs in votes, promises and epochs. */
final class EpochMutations {
    private EpochMutations() {}

    static final class PromiseBeforeSync extends Mutation {
        @Override
        boolean claimsDurable(SimNode node, WriteKind kind) {
            return kind == WriteKind.PROMISE;
        }
    }

    static final class PromiseTwice extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            return m instanceof Message.AckEpoch a
                    ? new Message.AckEpoch(a.followerSession(), a.currentEpoch(), a.epochEnds(), a.committed(), true)
                    : m;
        }
    }

    static final class VoteWithoutHistory extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (m instanceof Message.AckEpoch a) {
                return new Message.AckEpoch(a.followerSession(), 0, a.epochEnds(), a.committed(), a.promised());
            }
            if (m instanceof Message.Notification n
                    && n.role() == Role.LOOKING
                    && n.vote().server() == node.id()
                    && node.index() == 0) {
                Vote best = new Vote(1_000_000, n.vote().lastZxid(), node.id());
                return new Message.Notification(n.round(), best, n.role(), n.disk(), n.acceptedEpoch());
            }
            return m;
        }
    }

    static final class EpochBeforeLog extends Mutation {
        @Override
        boolean overtakes(SimNode node, WriteKind kind) {
            return kind == WriteKind.ENTER_EPOCH;
        }
    }

    static final class LeaderPromiseBeforeSync extends Mutation {
        @Override
        boolean claimsDurable(SimNode node, WriteKind kind) {
            boolean isEpochWrite = kind == WriteKind.PROMISE || kind == WriteKind.ENTER_EPOCH;
            return isEpochWrite && node.zab().role() == Role.LEADING;
        }
    }

    static final class VotesNotChanged extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (m instanceof Message.Notification n && n.role() == Role.LOOKING) {
                Vote own =
                        new Vote(node.zab().currentEpoch(), node.zab().history().last(), node.id());
                return new Message.Notification(n.round(), own, n.role(), n.disk(), n.acceptedEpoch());
            }
            return m;
        }
    }

    static final class VoteByCounter extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (m instanceof Message.AckEpoch a) {
                return new Message.AckEpoch(a.followerSession(), 0, a.epochEnds(), a.committed(), a.promised());
            }
            if (m instanceof Message.Notification n
                    && n.role() == Role.LOOKING
                    && n.vote().server() == node.id()
                    && hasHighestCounter(node)) {
                Vote best = new Vote(1_000_000, n.vote().lastZxid(), node.id());
                return new Message.Notification(n.round(), best, n.role(), n.disk(), n.acceptedEpoch());
            }
            return m;
        }
    }

    private static boolean hasHighestCounter(SimNode node) {
        long own = Zxid.counter(node.zab().history().last());
        return node.sim().nodes().stream()
                .filter(SimNode::isUp)
                .allMatch(other -> Zxid.counter(other.zab().history().last()) <= own);
    }

    static final class CounterRollsOver extends Mutation {
        private static final long ROLLS_AT = 20;

        @Override
        Message onSend(SimNode node, int to, Message m) {
            long rollsAt = node.config().epochStart() + ROLLS_AT;
            if (m instanceof Message.Propose p && Zxid.counter(p.proposal().zxid()) > rollsAt) {
                long zxid = p.proposal().zxid();
                long rolled = Zxid.of(Zxid.epoch(zxid) + 1, Zxid.counter(zxid) - ROLLS_AT);
                return new Message.Propose(
                        p.followerSession(), new Proposal(rolled, p.proposal().txn()));
            }
            return m;
        }
    }
}
