package io.latchkey.zab.sim;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.sim.CoverageCell.Relation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The cells of the coverage matrix that are unreachable, with the reasons. All others must be reached. */
final class CoverageRules {
    private record Rule(Predicate<CoverageCell> covers, String reason) {}

    /** The messages that a leader sends only after the follower has acknowledged its epoch. */
    private static final Set<String> AFTER_THE_PROMISE =
            Set.of("Trunc", "Snap", "NewLeader", "UpToDate", "Propose", "Commit");

    private static final Set<String> ONCE_PER_FOLLOWER_SESSION = Set.of("Trunc", "Snap", "NewLeader", "UpToDate");

    private static final List<Rule> RULES = List.of(
            new Rule(
                    cell -> AFTER_THE_PROMISE.contains(cell.message()) && cell.relation() == Relation.HIGHER,
                    "a leader sends it only to followers that promised its epoch, and promises are durable"),
            new Rule(
                    cell -> cell.message().equals("Ping") && cell.relation() == Relation.HIGHER,
                    "pings are exchanged only after both servers have promised the leader's epoch"),
            new Rule(
                    cell -> Set.of("Ack", "AckEpoch").contains(cell.message()) && cell.relation() == Relation.HIGHER,
                    "a follower sends it in the leader's epoch, and the leader's promise never decreases"),
            new Rule(
                    cell -> AFTER_THE_PROMISE.contains(cell.message())
                            && cell.relation() == Relation.EQUAL
                            && cell.role() == Role.LEADING
                            && cell.phase() != Phase.DISCOVERY,
                    "a leader has promised its own epoch, which is later than any in which it followed"),
            new Rule(
                    cell -> ONCE_PER_FOLLOWER_SESSION.contains(cell.message())
                            && is(cell, Relation.EQUAL, Phase.BROADCAST),
                    "an epoch has one leader, and messages of an earlier follower session arrive first"),
            new Rule(
                    cell -> cell.message().equals("Ack") && is(cell, Relation.EQUAL, Phase.BROADCAST),
                    "this epoch has another leader, so no follower sends acks to this server"));

    private CoverageRules() {}

    private static boolean is(CoverageCell cell, Relation relation, Phase phase) {
        return cell.role() == Role.FOLLOWING && cell.relation() == relation && cell.phase() == phase;
    }

    /** Returns why the cell is unreachable, or null if it is reachable. */
    static @Nullable String unreachableReason(CoverageCell cell) {
        for (Rule rule : RULES) {
            if (rule.covers.test(cell)) {
                return rule.reason;
            }
        }
        return null;
    }
}
