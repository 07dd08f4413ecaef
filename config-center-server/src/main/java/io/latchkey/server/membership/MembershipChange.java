package io.latchkey.server.membership;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the cluster membership after a change. On invalid input, every method throws an IllegalArgumentException
 * that gives the reason and the fix.
 */
public final class MembershipChange {
    private MembershipChange() {}

    /**
     * Adds and removes servers, keeping the others.
     *
     * @param joining the servers to add; an existing ID gets the new address, role and weight
     * @param leaving the IDs to remove; non-members are ignored
     */
    public static QuorumConfig incremental(QuorumConfig now, Map<Integer, MemberSpec> joining, Set<Integer> leaving) {
        Map<Integer, Member> members = new TreeMap<>();
        now.members().forEach(member -> members.put(member.id(), member));
        leaving.forEach(members::remove);
        joining.forEach((id, entry) -> members.put(id, entry.toMember(id)));
        return checked(members);
    }

    /** Replaces the membership with these servers. */
    public static QuorumConfig full(Map<Integer, MemberSpec> servers) {
        Map<Integer, Member> members = new TreeMap<>();
        servers.forEach((id, entry) -> members.put(id, entry.toMember(id)));
        return checked(members);
    }

    private static QuorumConfig checked(Map<Integer, Member> members) {
        if (members.values().stream().noneMatch(m -> m.isVoter() && m.weight() > 0)) {
            throw new IllegalArgumentException("the cluster must have at least one voting server");
        }
        List<String> places = new ArrayList<>();
        for (Member member : members.values()) {
            MemberSpec entry = MemberSpec.of(member);
            if (entry.peers().isWildcard()) {
                throw new IllegalArgumentException("server " + member.id() + " has the wildcard address "
                        + entry.peers() + "; specify a reachable address for every server");
            }
            if (places.contains(entry.peers().toString())) {
                throw new IllegalArgumentException("two servers must not share the address " + entry.peers());
            }
            places.add(entry.peers().toString());
        }
        return QuorumConfig.of(List.copyOf(members.values()));
    }
}
