package io.latchkey.zab.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says which configuration may follow the present one. Each quorum of a configuration must have a server in common with
 * each quorum of the next one, and a change begins only when the one before is committed.
 */
final class ReconfigurationRules {
    private final Zab zab;
    private final Learners learners;

    ReconfigurationRules(Zab zab, Learners learners) {
        this.zab = zab;
        this.learners = learners;
    }

    /**
     * The configuration to propose next: the end of a change, or one that gives a vote back to a voter with a new disk.
     * Null if there is nothing to do.
     */
    @Nullable
    QuorumConfig due() {
        if (!zab.isConfigCommitted()) {
            return null;
        }
        QuorumConfig present = zab.quorum();
        if (present.isJoint()) {
            return present.settled();
        }
        List<Member> members = learners.withPresentDisks(present.members());
        return members.equals(present.members()) ? null : towards(members);
    }

    /**
     * The next configuration on the way to these members, with the disks that they have now; null if it is not possible
     * now.
     */
    @Nullable
    QuorumConfig towards(List<Member> members) {
        QuorumConfig present = zab.quorum();
        if (present.isJoint() || !zab.isConfigCommitted()) {
            return null;
        }
        QuorumConfig next = present.towards(learners.withPresentDisks(members));
        boolean newcomersReady = next.members().stream()
                .allMatch(m -> !m.isVoter() || present.isVoter(m.id(), m.disk()) || learners.isCurrent(m));
        return newcomersReady && learners.isQuorumUpToDate(next) ? next : null;
    }

    /** Checks that {@code next}, which is about to be proposed, is allowed. */
    void check(QuorumConfig next) {
        QuorumConfig present = zab.quorum();
        Invariants.that(zab.isConfigCommitted(), "only one membership change is in progress");
        boolean settles = present.isJoint() && next.equals(present.settled());
        boolean begins = !present.isJoint() && next.isJoint() && next.outgoing().equals(present.members());
        Invariants.that(settles || begins, "quorums of consecutive configurations intersect");
    }
}
