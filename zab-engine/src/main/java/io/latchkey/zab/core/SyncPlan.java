package io.latchkey.zab.core;

import java.util.List;

/** How to synchronize a learner's history with the leader's. A pure function of the two. */
sealed interface SyncPlan {
    /** TRUNC and DIFF: truncate after {@code keepTo}, then receive the later proposals. */
    record Truncate(long keepTo) implements SyncPlan {}

    /** SNAP: the missing proposals are no longer in the leader's history, or are too large to send individually. */
    record Snapshot() implements SyncPlan {}

    /**
     * Returns a plan that retains exactly the common prefix of the histories. Within an epoch, histories differ
     * only in length, and a server with any proposal of an epoch has that epoch's entire initial history. They
     * therefore diverge in the highest epoch that both contain.
     *
     * <p>Truncating further and resending would be unsafe: the learner may hold one of the few durable copies of a
     * committed proposal, and may crash midway.
     *
     * <p>A snapshot covers only what the leader knows to be committed. For the same reason, it replaces a long DIFF
     * only if the learner has nothing beyond that point.
     *
     * <p>If the leader lacks the learner's committed zxid, the plan truncates below it, which the learner rejects.
     *
     * @param epochEnds the last zxid of each of the learner's epochs above {@code committed}, in descending order
     * @param diffBytesMax {@link ZabConfig#diffBytesMax}
     */
    static SyncPlan of(List<Long> epochEnds, long committed, History leader, long diffBytesMax) {
        long common = common(epochEnds, committed, leader);
        boolean snapshot =
                common < leader.floor() || (common >= committed && leader.committedExceeds(diffBytesMax, common));
        return snapshot ? new Snapshot() : new Truncate(common);
    }

    private static long common(List<Long> epochEnds, long committed, History leader) {
        for (long end : epochEnds) {
            long common = leader.floorOf(end);
            if (common > Zxid.NONE && Zxid.epoch(common) == Zxid.epoch(end)) {
                return common;
            }
        }
        return leader.floorOf(committed);
    }
}
