package io.latchkey.zab.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's members and voters, and the only definition of a quorum: a set of voters with more than half of the
 * total weight.
 *
 * <p>During a membership change the configuration is <em>joint</em>, and requires a quorum of both the outgoing and the
 * new members (Ongaro, Ousterhout: Raft, section 6). Quorums of adjacent configurations therefore always intersect,
 * however many members change.
 *
 * <p>Immutable. Members are ordered by id.
 */
public final class QuorumConfig {
    private final List<Member> members;
    private final List<Member> outgoing; // Empty unless joint.

    private QuorumConfig(List<Member> members, List<Member> outgoing) {
        this.members = members;
        this.outgoing = outgoing;
    }

    /** @throws IllegalArgumentException if no voter has a positive weight, or an id is duplicated */
    public static QuorumConfig of(List<Member> members) {
        return new QuorumConfig(validated(members), List.of());
    }

    /** Returns an initial configuration of voters with weight 1. */
    public static QuorumConfig majorityOf(int... ids) {
        List<Member> voters = new ArrayList<>();
        for (int id : ids) {
            voters.add(Member.voter(id, ""));
        }
        return of(voters);
    }

    /** Reconstructs a stored joint configuration. */
    public static QuorumConfig joint(List<Member> members, List<Member> outgoing) {
        return new QuorumConfig(validated(members), validated(outgoing));
    }

    private static List<Member> validated(List<Member> members) {
        List<Member> sorted =
                members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
        for (int i = 1; i < sorted.size(); i++) {
            int id = sorted.get(i).id();
            if (id == sorted.get(i - 1).id()) {
                throw new IllegalArgumentException("duplicate server ID " + id);
            }
        }
        if (sorted.stream().noneMatch(m -> m.isVoter() && m.weight() > 0)) {
            throw new IllegalArgumentException("a cluster must have at least one voter with a positive weight");
        }
        return sorted;
    }

    /** Returns the joint configuration from this one, which must not be joint, to the given members. */
    public QuorumConfig jointWith(List<Member> next) {
        Invariants.that(!isJoint(), "only one membership change is in progress");
        return joint(next, members);
    }

    /** Returns the final configuration, without the outgoing members. */
    public QuorumConfig settled() {
        return new QuorumConfig(members, List.of());
    }

    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /** Returns the members, or the new members of a joint configuration. */
    public List<Member> members() {
        return members;
    }

    /** Returns the outgoing members of a joint configuration, otherwise an empty list. */
    public List<Member> outgoing() {
        return outgoing;
    }

    /** Returns the member with this id, preferring the new entry over the outgoing one. */
    public @Nullable Member member(int id) {
        Member member = find(members, id);
        return member != null ? member : find(outgoing, id);
    }

    private static @Nullable Member find(List<Member> members, int id) {
        for (Member m : members) {
            if (m.id() == id) {
                return m;
            }
        }
        return null;
    }

    /** Returns whether the server with this id and disk label is a voter in either member set. */
    public boolean isVoter(int id, long disk) {
        return isVoter(find(members, id), disk) || isVoter(find(outgoing, id), disk);
    }

    private static boolean isVoter(@Nullable Member m, long disk) {
        return m != null && m.isVoter() && m.disk() == disk;
    }

    /** Returns whether the server with this id is a voter, ignoring the disk label. */
    public boolean isVoter(int id) {
        return all().anyMatch(m -> m.isVoter() && m.id() == id);
    }

    /** Returns the ids of all members, including outgoing ones, in ascending order. */
    public List<Integer> ids() {
        return List.copyOf(new TreeSet<>(all().map(Member::id).toList()));
    }

    private Stream<Member> all() {
        return Stream.concat(members.stream(), outgoing.stream());
    }

    /** Returns whether the voters that match {@code in} form a quorum. */
    public boolean isQuorum(Predicate<Member> in) {
        return isMajority(members, in) && (outgoing.isEmpty() || isMajority(outgoing, in));
    }

    private static boolean isMajority(List<Member> members, Predicate<Member> in) {
        int all = 0;
        int accepted = 0;
        for (int i = 0; i < members.size(); i++) { // Avoids an iterator because this runs for every ack.
            Member m = members.get(i);
            if (m.isVoter()) {
                all += m.weight();
                if (in.test(m)) {
                    accepted += m.weight();
                }
            }
        }
        return 2 * accepted > all;
    }

    /** Returns whether every voter matches {@code in}. */
    boolean isUnanimous(Predicate<Member> in) {
        return all().filter(Member::isVoter).allMatch(in);
    }

    /**
     * Returns the highest value that a quorum has reached. Clusters are small, so pairwise comparison is faster than
     * sorting.
     */
    long reachedByQuorum(ToLongFunction<Member> value) {
        long reached = reachedByMajority(members, value);
        return outgoing.isEmpty() ? reached : Math.min(reached, reachedByMajority(outgoing, value));
    }

    private static long reachedByMajority(List<Member> members, ToLongFunction<Member> value) {
        long best = Long.MIN_VALUE;
        for (int i = 0; i < members.size(); i++) {
            Member m = members.get(i);
            long candidate = m.isVoter() ? value.applyAsLong(m) : Long.MIN_VALUE;
            if (candidate > best && isMajority(members, other -> value.applyAsLong(other) >= candidate)) {
                best = candidate;
            }
        }
        return best;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof QuorumConfig that
                        && members.equals(that.members)
                        && outgoing.equals(that.outgoing));
    }

    @Override
    public int hashCode() {
        return 31 * members.hashCode() + outgoing.hashCode();
    }

    @Override
    public String toString() {
        return isJoint() ? text(outgoing) + " changing to " + text(members) : text(members);
    }

    private static String text(List<Member> members) {
        StringJoiner text = new StringJoiner(", ");
        for (Member m : members) {
            String weight = m.isVoter() && m.weight() != 1 ? " (weight " + m.weight() + ")" : "";
            text.add(m.id()
                    + (m.isVoter() ? "" : " (observer)")
                    + weight
                    + (m.disk() == 0 ? "" : " with disk label " + m.disk()));
        }
        return "[" + text + "]";
    }
}
