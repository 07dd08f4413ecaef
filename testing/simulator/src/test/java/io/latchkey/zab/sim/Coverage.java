package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zab;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts received messages by type, by the receiver's role and phase, and by how the epochs compare. */
final class Coverage {
    private static final long NONE = -1;

    /** One session of a follower with a leader. */
    private record FollowerSession(int leader, int follower, long number) {}

    private final TreeMap<CoverageCell, Long> cells = new TreeMap<>();
    private final Map<FollowerSession, Long> epochs = new HashMap<>(); // as offered by the leader
    private final boolean enabled;

    Coverage(boolean enabled) {
        this.enabled = enabled;
    }

    /** The state of a server when it sent a frame. */
    record Sender(Role role, long acceptedEpoch) {
        static final Sender UNKNOWN = new Sender(Role.LOOKING, NONE);
    }

    Sender sender(Zab zab) {
        return enabled ? new Sender(zab.role(), zab.acceptedEpoch()) : Sender.UNKNOWN;
    }

    void onSend(int from, int to, Message m) {
        if (enabled && m instanceof Message.LeaderInfo info) {
            epochs.put(new FollowerSession(from, to, info.followerSession()), info.newEpoch());
        }
    }

    /** Returns the epoch of a message's follower session, or the sender's accepted epoch if it has none. */
    long epochOf(int from, int to, Message m, Sender sender) {
        if (!enabled) {
            return NONE;
        }
        if (m instanceof Message.LeaderInfo info) {
            return info.newEpoch();
        }
        long session = followerSession(m);
        boolean fromFollower = m instanceof Message.Ack
                || m instanceof Message.AckEpoch
                || (m instanceof Message.Ping && sender.role() == Role.FOLLOWING);
        Long epoch = fromFollower ? null : epochs.get(new FollowerSession(from, to, session));
        if (epoch == null) {
            epoch = epochs.get(new FollowerSession(to, from, session));
        }
        return epoch == null ? sender.acceptedEpoch() : epoch;
    }

    private static long followerSession(Message m) {
        return switch (m) {
            case Message.Propose p -> p.followerSession();
            case Message.Commit c -> c.followerSession();
            case Message.CommitIfDurable c -> c.followerSession();
            case Message.Ack a -> a.followerSession();
            case Message.AckEpoch a -> a.followerSession();
            case Message.Ping p -> p.followerSession();
            case Message.Trunc t -> t.followerSession();
            case Message.Snap s -> s.followerSession();
            case Message.NewLeader n -> n.followerSession();
            case Message.UpToDate u -> u.followerSession();
            case Message.Notification _, Message.FollowerInfo _, Message.LeaderInfo _, Message.Abdicate _ -> NONE;
        };
    }

    /**
     * @param epoch the result of {@link #epochOf} when the message was sent
     */
    void add(Message m, long epoch, Zab receiver) {
        if (enabled) {
            cells.merge(CoverageCell.of(m, epoch, receiver), 1L, Long::sum);
        }
    }

    void addAll(Coverage other) {
        other.cells.forEach((cell, times) -> cells.merge(cell, times, Long::sum));
    }

    long times(CoverageCell cell) {
        return cells.getOrDefault(cell, 0L);
    }
}
