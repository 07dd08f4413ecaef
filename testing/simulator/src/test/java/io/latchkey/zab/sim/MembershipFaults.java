package io.latchkey.zab.sim;

import io.latchkey.zab.core.Member;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What operators do while everything goes on. */
final class MembershipFaults {
    private MembershipFaults() {}

    /**
     * Any servers as voters and observers, of any small weight; mostly a few changes to what there is. Not while damage
     * waits to be found: it might then be more than the new configuration can bear. Nor in the final checks, when a
     * leader that stood still comes to it: those that the change needs may stay away.
     */
    static void reconfigure(FaultInjection s) {
        s.whenSoon(SimNode::isLeading, leader -> {
            List<Member> members = new ArrayList<>();
            boolean anew = s.dice().oneIn(4);
            for (SimNode node : s.nodes()) {
                Member present = leader.zab().quorum().member(node.id());
                boolean changes = anew || s.dice().oneIn(s.nodes().size());
                Member next = changes ? any(s, node) : present;
                if (next != null) {
                    members.add(next);
                }
            }
            boolean votes = members.stream().filter(Member::isVoter).count() >= 2;
            leader.step(() -> {
                if (votes && allSound(s) && !s.hasEnded()) {
                    leader.drain();
                    leader.engine().reconfigure(members);
                }
            });
        });
    }

    private static boolean allSound(FaultInjection s) {
        return s.nodes().stream()
                .noneMatch(
                        node -> node.disk().isDamaged() || !node.disk().losses().isEmpty());
    }

    private static @Nullable Member any(FaultInjection s, SimNode node) {
        return switch (s.dice().below(6)) {
            case 0 -> null;
            case 1 -> Member.observer(node.id(), "");
            case 2 -> new Member(node.id(), Member.MemberType.VOTER, s.dice().between(1, 3), 0, "");
            default -> Member.voter(node.id(), "");
        };
    }

    static void transfer(FaultInjection s) {
        s.whenSoon(SimNode::isLeading, leader -> {
            SimNode successor = s.any();
            boolean validated = s.dice().oneIn(2);
            if (validated && successor != leader && s.dice().oneIn(2)) { // The transfer times out and is aborted.
                s.network().stall(leader.index(), successor.index());
                s.later(s.dice().between(500, 1_000), () -> s.network().flow(leader.index(), successor.index()));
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
            s.restart(node, s.whileMs());
        }
    }

    /** A record, or a snapshot, is not what was written; that is seen at the next start. */
    static void damageDisk(FaultInjection s) {
        SimNode node = s.any();
        if (s.sim().atlas().mayLose(node) && node.disk().damage(s.dice())) {
            int whileMs = s.whileMs();
            s.later(whileMs, () -> s.crash(node));
        }
    }
}
