package io.latchkey.server.config;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.LinkedIdentities;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that somebody proposes for a key, or its deletion. Nobody gets it before it is published.
 *
 * @param value null to delete the key
 * @param base the version of the key that the author has seen, 0 if there was none
 * @param author who has signed in, with the token if it was one; without users, as he calls himself
 * @param person who answers for it, as proved by a sign-in
 * @param first to whom it goes first, in the form in which a gray release stores that; empty if to everybody at once
 * @param version of the draft: 1, 2, 3... with each change
 * @param id of this version; no other draft has had it or will have it
 * @param approvers who has approved just this version
 */
public record Draft(
        ConfigKey key,
        byte @Nullable [] value,
        int base,
        String author,
        String person,
        String comment,
        String first,
        long timeMs,
        int version,
        long id,
        List<String> approvers) {
    public Draft {
        approvers = List.copyOf(approvers);
    }

    /** Whether whoever can read a token or a key may have written it: only people sign by their name alone. */
    public boolean isByProgram(AccessPolicy rights) {
        return !author.equals(person) || !rights.isHuman(person);
    }

    /** How many people have to approve it, so that two have agreed. */
    int needed(AccessPolicy rights) {
        return isByProgram(rights) ? 2 : 1;
    }

    /** How many more people have to approve it. */
    public int missing(AccessPolicy rights) {
        return Math.max(0, needed(rights) - approvers.size());
    }

    /** The same with each human among the approvers once, and without its author, who may have turned out to be one. */
    Draft counted(LinkedIdentities persons) {
        List<String> others = approvers.stream()
                .filter(one -> !persons.areSame(one, person))
                .filter(one -> persons.names(one).stream()
                        .filter(approvers::contains)
                        .findFirst()
                        .orElse(one)
                        .equals(one))
                .toList();
        return with(others);
    }

    /** The same, approved by somebody else too. Whoever was the first makes room if that is more than needed. */
    Draft approvedBy(String other, LinkedIdentities persons, AccessPolicy rights) {
        List<String> all = new ArrayList<>(counted(persons).approvers());
        all.removeIf(one -> persons.areSame(one, other));
        all.add(other);
        return with(all.subList(Math.max(0, all.size() - needed(rights)), all.size()));
    }

    private Draft with(List<String> others) {
        return new Draft(key, value, base, author, person, comment, first, timeMs, version, id, others);
    }
}
