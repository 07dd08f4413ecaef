package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.sim.Mutation.WriteKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Planted bugs in counting acks and deciding what is committed. */
final class QuorumMutations {
    private QuorumMutations() {}

    static final class AckBeforeSync extends Mutation {
        @Override
        boolean claimsDurable(SimNode node, WriteKind kind) {
            return kind == WriteKind.APPEND && node.zab().role() == Role.FOLLOWING;
        }
    }

    static final class NewLeaderAckBeforeSync extends Mutation {
        @Override
        boolean claimsDurable(SimNode node, WriteKind kind) {
            return kind == WriteKind.ENTER_EPOCH;
        }
    }

    static final class LeaderCountsUnsynced extends Mutation {
        @Override
        boolean claimsDurable(SimNode node, WriteKind kind) {
            return kind == WriteKind.APPEND && node.zab().role() == Role.LEADING;
        }
    }

    /** A follower does not wait for its own disk to complete the quorum. */
    static final class IfDurableForgotten extends Mutation {
        @Override
        Message onReceive(SimNode node, int from, Message m) {
            return m instanceof Message.CommitIfDurable c && node.isServing()
                    ? new Message.Commit(c.followerSession(), c.zxid())
                    : m;
        }
    }

    /** A leader sends COMMITIFDURABLE although two servers are not a quorum. */
    static final class QuorumOfTwo extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            SimNode follower = node.sim().node(to);
            boolean follows = node.isLeading()
                    && follower.isServing()
                    && follower.zab().acceptedEpoch() == node.zab().acceptedEpoch();
            return m instanceof Message.Ping p && follows
                    ? new Message.CommitIfDurable(
                            p.followerSession(), node.disk().last())
                    : m;
        }
    }

    /** One server's ack is counted for other servers. */
    private abstract static class AckCountedForOthers extends Mutation {
        /** Follower session numbers, by leader and peer. */
        final Map<Integer, Map<Integer, Long>> sessions = new HashMap<>();

        /** Whether this leader counts an ack of {@code from} for {@code other}. */
        abstract boolean counts(SimNode leader, int from, int other);

        @Override
        void afterReceive(SimNode node, int from, Message m) {
            Map<Integer, Long> here = sessions.computeIfAbsent(node.id(), id -> new HashMap<>());
            if (m instanceof Message.FollowerInfo info) {
                here.put(from, info.followerSession());
            } else if (m instanceof Message.Ack ack) {
                here.forEach((peer, session) -> {
                    if (peer != from && node.zab().role() == Role.LEADING && counts(node, from, peer)) {
                        node.zab().onMessage(peer, new Message.Ack(session, ack.zxid()));
                    }
                });
            }
        }
    }

    static final class AckCountedTwice extends AckCountedForOthers {
        @Override
        boolean counts(SimNode leader, int from, int other) {
            return true;
        }
    }

    static final class ObserverCounted extends AckCountedForOthers {
        @Override
        void afterReceive(SimNode node, int from, Message m) {
            super.afterReceive(node, from, m);
            if (m instanceof Message.AckEpoch a && counts(node, from, node.id())) {
                sessions.get(node.id()).forEach((peer, session) -> {
                    if (peer != from && node.zab().role() == Role.LEADING) {
                        Message.AckEpoch other = new Message.AckEpoch(
                                session, a.currentEpoch(), a.epochEnds(), a.committed(), a.promised());
                        node.zab().onMessage(peer, other);
                    }
                });
            }
        }

        @Override
        boolean counts(SimNode leader, int from, int other) {
            return !leader.zab().quorum().isVoter(from);
        }
    }

    static final class OneSideOfJoint extends AckCountedForOthers {
        @Override
        boolean counts(SimNode leader, int from, int other) {
            QuorumConfig config = leader.zab().quorum();
            return config.isJoint()
                    && isVoter(config.members(), from)
                    && !isVoter(config.members(), other)
                    && isVoter(config.outgoing(), other);
        }

        private static boolean isVoter(List<Member> members, int id) {
            return members.stream().anyMatch(m -> m.isVoter() && m.id() == id);
        }
    }

    /** A configuration takes effect only when it is committed. Until then, the outgoing members decide alone. */
    static final class ConfigWhenCommitted extends AckCountedForOthers {
        @Override
        boolean counts(SimNode leader, int from, int other) {
            QuorumConfig config = leader.zab().quorum();
            return config.isJoint()
                    && !config.equals(QuorumNode.of(leader.tree()))
                    && OneSideOfJoint.isVoter(config.outgoing(), from)
                    && !OneSideOfJoint.isVoter(config.outgoing(), other);
        }
    }

    static final class UncommittedApplied extends Mutation {
        @Override
        boolean appliesUncommitted(SimNode node) {
            return node.zab().role() == Role.LEADING;
        }
    }

    static final class CommitOutOfOrder extends Mutation {
        @Override
        boolean swapsDeliveries(SimNode node) {
            return true;
        }
    }
}
