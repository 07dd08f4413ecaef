package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Planted bugs in follower sessions and how they end. */
final class FollowerSessionMutations {
    private FollowerSessionMutations() {}

    /**
     * A re-elected leader accepts a follower session from its earlier term. To simulate this, the session gets a new
     * number that only the leader sees.
     */
    static final class TakenTwice extends Mutation {
        private static final long SUBSTITUTED_MIN = 1L << 40;

        private record Renumbering(long original, long substituted) {}

        private final Map<Integer, Map<Integer, Renumbering>> renumberings = new HashMap<>(); // by leader and follower
        private final Map<Long, Long> original = new HashMap<>(); // by the substituted number
        private long substituted = SUBSTITUTED_MIN;

        @Override
        void onRoleChanged(SimNode node) {
            if (node.zab().phase() == Phase.ELECTION) {
                renumberings.remove(node.id());
            }
        }

        @Override
        Message onReceive(SimNode node, int from, Message m) {
            if (node.zab().role() != Role.LEADING) {
                return m;
            }
            Map<Integer, Renumbering> byFollower = renumberings.computeIfAbsent(node.id(), id -> new HashMap<>());
            Renumbering renumbering = byFollower.get(from);
            if (m instanceof Message.FollowerInfo info) {
                if (renumbering == null || renumbering.original() != info.followerSession()) {
                    renumbering = new Renumbering(info.followerSession(), ++substituted);
                    byFollower.put(from, renumbering);
                    original.put(renumbering.substituted(), renumbering.original());
                }
                return new Message.FollowerInfo(renumbering.substituted(), info.acceptedEpoch(), info.disk());
            }
            return renumbering == null ? m : renumbered(m, renumbering);
        }

        private static Message renumbered(Message m, Renumbering renumbering) {
            return switch (m) {
                case Message.AckEpoch a
                when renumbering.original() == a.followerSession() ->
                    new Message.AckEpoch(
                            renumbering.substituted(), a.currentEpoch(), a.epochEnds(), a.committed(), a.promised());
                case Message.Ack a
                when renumbering.original() == a.followerSession() ->
                    new Message.Ack(renumbering.substituted(), a.zxid());
                case Message.Ping p
                when renumbering.original() == p.followerSession() ->
                    new Message.Ping(renumbering.substituted(), p.round());
                case Message.Notification _,
                        Message.FollowerInfo _,
                        Message.LeaderInfo _,
                        Message.AckEpoch _,
                        Message.Trunc _,
                        Message.Snap _,
                        Message.NewLeader _,
                        Message.UpToDate _,
                        Message.Propose _,
                        Message.Ack _,
                        Message.Commit _,
                        Message.CommitIfDurable _,
                        Message.Abdicate _,
                        Message.Ping _ -> m;
            };
        }

        @Override
        Message onSend(SimNode node, int to, Message m) {
            return switch (m) {
                case Message.LeaderInfo i -> new Message.LeaderInfo(original(i.followerSession()), i.newEpoch());
                case Message.Trunc t -> new Message.Trunc(original(t.followerSession()), t.keepTo());
                case Message.Snap s -> new Message.Snap(original(s.followerSession()), s.zxid(), s.image(), s.config());
                case Message.NewLeader n -> new Message.NewLeader(original(n.followerSession()), n.epoch());
                case Message.UpToDate u -> new Message.UpToDate(original(u.followerSession()), u.committed());
                case Message.Propose p -> new Message.Propose(original(p.followerSession()), p.proposal());
                case Message.Commit c -> new Message.Commit(original(c.followerSession()), c.zxid());
                case Message.CommitIfDurable c -> new Message.CommitIfDurable(original(c.followerSession()), c.zxid());
                case Message.Abdicate a -> new Message.Abdicate(original(a.followerSession()), a.successor());
                case Message.Ping p -> new Message.Ping(original(p.followerSession()), p.round());
                case Message.Notification _, Message.FollowerInfo _, Message.AckEpoch _, Message.Ack _ -> m;
            };
        }

        private long original(long session) {
            return original.getOrDefault(session, session);
        }
    }

    /**
     * Leadership is transferred to the server with the shortest history, which then skips the history comparison
     * because a successor should have everything.
     */
    static final class HandedToLaggard extends Mutation {
        private final Set<Integer> named = new HashSet<>();

        @Override
        Message onSend(SimNode node, int to, Message m) {
            if (!(m instanceof Message.Abdicate a) || a.successor() == Message.Abdicate.NO_SUCCESSOR) {
                return m;
            }
            int laggard = node.sim().nodes().stream()
                    .filter(other -> other != node && other.isUp())
                    .filter(other ->
                            node.zab().quorum().isVoter(other.id(), other.disk().label()))
                    .min(Comparator.comparingLong(other -> other.zab().history().last()))
                    .map(SimNode::id)
                    .orElse(a.successor());
            named.add(laggard);
            return new Message.Abdicate(a.followerSession(), laggard);
        }

        @Override
        Message onReceive(SimNode node, int from, Message m) {
            return m instanceof Message.AckEpoch a && named.contains(node.id())
                    ? new Message.AckEpoch(a.followerSession(), 0, a.epochEnds(), a.committed(), a.promised())
                    : m;
        }

        @Override
        void onRoleChanged(SimNode node) {
            if (node.zab().phase() == Phase.BROADCAST) {
                named.remove(node.id());
            }
        }
    }
}
