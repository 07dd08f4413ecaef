package io.latchkey.zab.sim;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.sim.Mutation.WriteKind;
import java.util.List;

/** A short period in a server's run during which a fault is especially likely to expose a bug. */
enum FaultWindow {
    LEADER_IN_DISCOVERY,
    LEADER_IN_SYNCHRONIZATION,
    /** The leader broadcasts while a follower is still synchronizing. */
    LEADER_OF_LATE_LEARNER,
    FOLLOWER_IN_DISCOVERY,
    FOLLOWER_IN_SYNCHRONIZATION,
    PROMISE_UNDER_WAY,
    TRUNCATION_UNDER_WAY,
    SNAPSHOT_UNDER_WAY,
    EPOCH_UNDER_WAY;

    /** The windows in which a message may be delayed. */
    static final List<FaultWindow> MESSAGE_WINDOWS = List.of(
            LEADER_IN_DISCOVERY,
            LEADER_IN_SYNCHRONIZATION,
            LEADER_OF_LATE_LEARNER,
            FOLLOWER_IN_DISCOVERY,
            FOLLOWER_IN_SYNCHRONIZATION);

    /** The windows in which a write may be lost. */
    static final List<FaultWindow> WRITE_WINDOWS =
            List.of(PROMISE_UNDER_WAY, TRUNCATION_UNDER_WAY, SNAPSHOT_UNDER_WAY, EPOCH_UNDER_WAY);

    boolean isNow(SimNode node) {
        return switch (this) {
            case LEADER_IN_DISCOVERY -> is(node, Role.LEADING, Phase.DISCOVERY);
            case LEADER_IN_SYNCHRONIZATION -> is(node, Role.LEADING, Phase.SYNCHRONIZATION);
            case LEADER_OF_LATE_LEARNER ->
                is(node, Role.LEADING, Phase.BROADCAST)
                        && node.sim().nodes().stream()
                                .filter(SimNode::isUp)
                                .anyMatch(other -> is(other, Role.FOLLOWING, Phase.SYNCHRONIZATION));
            case FOLLOWER_IN_DISCOVERY -> is(node, Role.FOLLOWING, Phase.DISCOVERY);
            case FOLLOWER_IN_SYNCHRONIZATION -> is(node, Role.FOLLOWING, Phase.SYNCHRONIZATION);
            case PROMISE_UNDER_WAY -> node.disk().queue().isWriting(WriteKind.PROMISE);
            case TRUNCATION_UNDER_WAY -> node.disk().queue().isWriting(WriteKind.TRUNCATE);
            case SNAPSHOT_UNDER_WAY -> node.disk().queue().isWriting(WriteKind.INSTALL);
            case EPOCH_UNDER_WAY -> node.disk().queue().isWriting(WriteKind.ENTER_EPOCH);
        };
    }

    private static boolean is(SimNode node, Role role, Phase phase) {
        return node.zab().role() == role && node.zab().phase() == phase;
    }
}
