package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operator actions on a running cluster. */
final class MembershipFaults {
    private MembershipFaults() {}

    /**
     * Makes random servers voters or observers with small weights, usually as a few changes to the current
     * configuration. Skipped while there is undetected corruption, which the new configuration might not tolerate. Also
     * skipped if a paused leader gets to it during the final checks, when the servers that the change needs may stay
     * down.
     */
    static void reconfigure(FaultInjection s) {
        s.whenSoon(SimNode::isLeading, leader -> {
            List<Member> members = new ArrayList<>();
            boolean replaceAll = s.random().oneIn(4);
            for (SimNode node : s.nodes()) {
                Member current = leader.zab().quorum().member(node.id());
                boolean changes = replaceAll || s.random().oneIn(s.nodes().size());
                Member next = changes ? any(s, node) : current;
                if (next != null) {
                    members.add(next);
                }
            }
            boolean votes = members.stream().filter(Member::isVoter).count() >= 2;
            leader.step(() -> {
                if (votes && allIntact(s) && !s.hasEnded()) {
                    leader.drain();
                    leader.engine().reconfigure(members);
                }
            });
        });
    }

    private static boolean allIntact(FaultInjection s) {
        return s.nodes().stream()
                .noneMatch(
                        node -> node.disk().isCorrupt() || !node.disk().losses().isEmpty());
    }

    private static @Nullable Member any(FaultInjection s, SimNode node) {
        return switch (s.random().below(6)) {
            case 0 -> null;
            case 1 -> Member.observer(node.id(), "");
            case 2 -> new Member(node.id(), Member.MemberType.VOTER, s.random().between(1, 3), 0, "");
            default -> Member.voter(node.id(), "");
        };
    }

    static void transfer(FaultInjection s) {
        s.whenSoon(SimNode::isLeading, leader -> {
            SimNode successor = s.any();
            boolean validated = s.random().oneIn(2);
            if (validated && successor != leader && s.random().oneIn(2)) { // The transfer times out and is aborted.
                s.network().stall(leader.index(), successor.index());
                s.later(s.random().between(500, 1_000), () -> s.network().flow(leader.index(), successor.index()));
            }
            leader.step(() -> leader.engine().transferLeadership(successor.id(), validated));
        });
    }

    static void replaceDisk(FaultInjection s) {
        SimNode node = s.any();
        if (s.sim().atlas().mayLose(node)) {
            if (node.isUp()) {
                s.sim().stats().crashes++;
                node.crash();
            }
            node.replaceDisk();
            s.restart(node, s.durationMs());
        }
    }

    /** Corrupts a record or a snapshot, which is detected at the next start. */
    static void damageDisk(FaultInjection s) {
        SimNode node = s.any();
        if (s.sim().atlas().mayLose(node) && node.disk().corrupt(s.random())) {
            int durationMs = s.durationMs();
            s.later(durationMs, () -> s.crash(node));
        }
    }
}
