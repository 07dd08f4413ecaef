package io.latchkey.zab.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which configuration may follow the current one. Quorums of consecutive configurations must intersect, and
 * a change starts only after the previous one is committed.
 */
final class ReconfigurationRules {
    private final Zab zab;
    private final Learners learners;

    ReconfigurationRules(Zab zab, Learners learners) {
        this.zab = zab;
        this.learners = learners;
    }

    /**
     * Returns the configuration to propose next, which completes a change or readmits a voter with a new disk, or null
     * if there is none.
     */
    @Nullable
    QuorumConfig nextDueConfig() {
        if (!zab.isConfigCommitted()) {
            return null;
        }
        QuorumConfig present = zab.quorum();
        if (present.isJoint()) {
            return present.settled();
        }
        List<Member> members = learners.withCurrentDisks(present.members());
        return members.equals(present.members()) ? null : nextConfigTowards(members);
    }

    /**
     * Returns the next configuration toward the given members with their current disk labels, or null if the change is
     * not possible now.
     */
    @Nullable
    QuorumConfig nextConfigTowards(List<Member> members) {
        QuorumConfig present = zab.quorum();
        if (present.isJoint() || !zab.isConfigCommitted()) {
            return null;
        }
        QuorumConfig next = present.jointWith(learners.withCurrentDisks(members));
        boolean newcomersReady = next.members().stream()
                .allMatch(m -> !m.isVoter() || present.isVoter(m.id(), m.disk()) || learners.isCurrent(m));
        return newcomersReady && learners.isQuorumUpToDate(next) ? next : null;
    }

    /** Asserts that {@code next} may be proposed. */
    void check(QuorumConfig next) {
        QuorumConfig present = zab.quorum();
        Invariants.that(zab.isConfigCommitted(), "only one membership change is in progress");
        boolean settles = present.isJoint() && next.equals(present.settled());
        boolean begins = !present.isJoint() && next.isJoint() && next.outgoing().equals(present.members());
        Invariants.that(settles || begins, "quorums of consecutive configurations intersect");
    }
}
