package io.latchkey.zab.sim;

import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Planted bugs in synchronization: TRUNC, DIFF, SNAP and the messages that follow. */
final class SyncMutations {
    private SyncMutations() {}

    static final class TruncSkipped extends Mutation {
        @Override
        Message onReceive(SimNode node, int from, Message m) {
            return m instanceof Message.Trunc t
                    ? new Message.Trunc(
                            t.followerSession(), node.zab().history().last())
                    : m;
        }
    }

    static final class HoleInDiff extends Mutation {
        private final Set<Integer> armed = new HashSet<>();

        @Override
        @Nullable
        Message onReceive(SimNode node, int from, Message m) {
            switch (m) {
                case Message.Trunc _ -> armed.add(node.id());
                case Message.Propose _
                when armed.remove(node.id()) -> {
                    return null;
                }
                case Message.NewLeader _ -> armed.remove(node.id());
                case Message.Notification _,
                        Message.FollowerInfo _,
                        Message.LeaderInfo _,
                        Message.AckEpoch _,
                        Message.Snap _,
                        Message.UpToDate _,
                        Message.Propose _,
                        Message.Ack _,
                        Message.Commit _,
                        Message.CommitIfDurable _,
                        Message.Abdicate _,
                        Message.Ping _ -> {}
            }
            return m;
        }
    }

    static final class GapAfterSnap extends Mutation {
        private final Set<Integer> armed = new HashSet<>();

        @Override
        @Nullable
        Message onReceive(SimNode node, int from, Message m) {
            switch (m) {
                case Message.Snap _ -> armed.add(node.id());
                case Message.NewLeader _ -> armed.remove(node.id());
                case Message.Propose _
                when armed.contains(node.id()) -> {
                    return null;
                }
                case Message.Notification _,
                        Message.FollowerInfo _,
                        Message.LeaderInfo _,
                        Message.AckEpoch _,
                        Message.Trunc _,
                        Message.UpToDate _,
                        Message.Propose _,
                        Message.Ack _,
                        Message.Commit _,
                        Message.CommitIfDurable _,
                        Message.Abdicate _,
                        Message.Ping _ -> {}
            }
            return m;
        }
    }

    static final class CommitsLost extends Mutation {
        @Override
        Message onReceive(SimNode node, int from, Message m) {
            return m instanceof Message.UpToDate u ? new Message.UpToDate(u.followerSession(), 0) : m;
        }
    }

    static final class ProposalsBeforeUpToDateDropped extends Mutation {
        private final Set<Integer> armed = new HashSet<>();

        @Override
        @Nullable
        Message onReceive(SimNode node, int from, Message m) {
            switch (m) {
                case Message.NewLeader _ -> armed.add(node.id());
                case Message.UpToDate _, Message.LeaderInfo _ -> armed.remove(node.id());
                case Message.Propose _
                when armed.contains(node.id()) -> {
                    return null;
                }
                case Message.Notification _,
                        Message.FollowerInfo _,
                        Message.AckEpoch _,
                        Message.Trunc _,
                        Message.Snap _,
                        Message.Propose _,
                        Message.Ack _,
                        Message.Commit _,
                        Message.CommitIfDurable _,
                        Message.Abdicate _,
                        Message.Ping _ -> {}
            }
            return m;
        }
    }

    static final class DiffInsteadOfSnap extends Mutation {
        @Override
        @Nullable
        Message onReceive(SimNode node, int from, Message m) {
            return m instanceof Message.Snap ? null : m;
        }
    }

    static final class TruncTooFar extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (!(m instanceof Message.AckEpoch a) || a.epochEnds().size() < 2) {
                return m;
            }
            List<Long> lastOnly = a.epochEnds().subList(0, 1);
            return new Message.AckEpoch(a.followerSession(), a.currentEpoch(), lastOnly, a.committed(), a.promised());
        }
    }

    static final class TruncToUnknown extends Mutation {
        @Override
        Message onSend(SimNode node, int to, Message m) {
            return m instanceof Message.Trunc t
                    ? new Message.Trunc(
                            t.followerSession(), node.zab().history().last())
                    : m;
        }
    }

    static final class BondsIgnored extends Mutation {
        private final Map<Integer, Long> currentSessions = new HashMap<>(); // the newest, by server

        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (m instanceof Message.FollowerInfo info) {
                currentSessions.put(node.id(), info.followerSession());
            }
            return m;
        }

        @Override
        Message onReceive(SimNode node, int from, Message m) {
            long session = currentSessions.getOrDefault(node.id(), 0L);
            return switch (m) {
                case Message.Propose p -> new Message.Propose(session, p.proposal());
                case Message.Commit c -> new Message.Commit(session, c.zxid());
                case Message.NewLeader n -> new Message.NewLeader(session, n.epoch());
                case Message.UpToDate u -> new Message.UpToDate(session, u.committed());
                case Message.Notification _,
                        Message.FollowerInfo _,
                        Message.LeaderInfo _,
                        Message.AckEpoch _,
                        Message.Trunc _,
                        Message.Snap _,
                        Message.Ack _,
                        Message.CommitIfDurable _,
                        Message.Abdicate _,
                        Message.Ping _ -> m;
            };
        }
    }

    static final class TruncToUnknownIgnored extends Mutation {
        @Override
        Message onReceive(SimNode node, int from, Message m) {
            if (!(m instanceof Message.Trunc t)) {
                return m;
            }
            long last = node.zab().history().last();
            long named = node.sim().node(from).zab().history().last(); // regardless of this server's history
            return new Message.Trunc(t.followerSession(), node.disk().holds(named) ? Math.min(named, last) : last);
        }
    }

    static final class SnapInsteadOfDiff extends Mutation {
        @Override
        Message onReceive(SimNode node, int from, Message m) {
            SimNode leader = node.sim().node(from);
            if (!(m instanceof Message.Trunc t)
                    || !leader.isUp()
                    || leader.tree().zxid() >= t.keepTo()) {
                return m;
            }
            List<Proposal> held = List.copyOf(node.disk().log());
            long at = leader.tree().zxid();
            node.zab()
                    .onMessage(
                            from,
                            new Message.Snap(
                                    t.followerSession(),
                                    at,
                                    Snapshots.image(leader.tree()),
                                    QuorumNode.of(leader.tree())));
            for (Proposal p : held) {
                if (p.zxid() > at && p.zxid() <= t.keepTo()) {
                    node.zab().onMessage(from, new Message.Propose(t.followerSession(), p));
                }
            }
            return null;
        }
    }
}
