package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import java.util.List;
import java.util.function.Predicate;

/** An independent implementation of the quorum rule, because the checkers must not trust the core. */
final class Quorums {
    private Quorums() {}

    /** Returns whether the members that {@code in} accepts are a quorum, on both sides of a joint configuration. */
    static boolean isQuorum(QuorumConfig config, Predicate<Member> in) {
        return isMajority(config.members(), in) && (!config.isJoint() || isMajority(config.outgoing(), in));
    }

    private static boolean isMajority(List<Member> members, Predicate<Member> in) {
        long all = 0;
        long accepted = 0;
        for (Member m : members) {
            if (m.isVoter()) {
                all += m.weight();
                accepted += in.test(m) ? m.weight() : 0;
            }
        }
        return 2 * accepted > all;
    }
}
