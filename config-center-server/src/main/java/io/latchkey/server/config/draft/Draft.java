package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A proposed value or deletion for a key. Clients do not see it until it is published.
 *
 * @param value null to delete the key
 * @param base the key version that the author saw, or 0 if there was none
 * @param author the authenticated identity, including the token if one was used; the declared name if there are no
 *     users
 * @param person the accountable person, as authenticated
 * @param initialAudience the initial audience, in the stored form of a gray release, or a {@link #storedPlan}; empty to publish to all clients
 * @param version increases with each change, and is not reused for the key after the draft has ended
 * @param id uniquely identifies this version among all drafts
 * @param approvers the approvers of exactly this version
 */
public record Draft(
        ConfigKey key,
        byte @Nullable [] value,
        int base,
        String author,
        String person,
        String comment,
        String initialAudience,
        long timeMs,
        int version,
        long id,
        List<String> approvers) {
    public Draft {
        approvers = List.copyOf(approvers);
    }

    /** Returns the initial audience of a draft with a plan. A server that ignores the plan selects no instance. */
    public static String storedPlan(JsonObject plan) {
        return new JsonObject().put("percent", 0).put("plan", plan).encode();
    }

    /** Returns the rollout steps or publication time that the approval covers, or null if there are none. */
    public @Nullable JsonObject plan() {
        return initialAudience.isEmpty() ? null : new JsonObject(initialAudience).getJsonObject("plan");
    }

    /** Returns the gray release rules that the approval covers, or null if there are none. */
    public @Nullable JsonObject audience() {
        return initialAudience.isEmpty() || plan() != null ? null : new JsonObject(initialAudience);
    }

    /**
     * Returns whether anyone with access to a token or key could have written the draft. Only people are recorded by
     * name alone.
     */
    public boolean isByProgram(AccessPolicy policy) {
        return !author.equals(person) || !policy.isHuman(person);
    }

    /** Returns the number of approvals required for two people to have agreed. */
    int requiredApprovals(AccessPolicy policy) {
        return isByProgram(policy) ? 2 : 1;
    }

    /** Returns the number of approvals still required. */
    public int missingApprovals(AccessPolicy policy) {
        return Math.max(0, requiredApprovals(policy) - approvers.size());
    }

    /** Returns a copy with one approval per person, excluding approvers who turn out to be the author. */
    Draft withDistinctApprovers(LinkedIdentities persons) {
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

    /** Returns a copy with another approver. The earliest approver is dropped if there are more than required. */
    Draft approvedBy(String other, LinkedIdentities persons, AccessPolicy policy) {
        List<String> all = new ArrayList<>(withDistinctApprovers(persons).approvers());
        all.removeIf(one -> persons.areSame(one, other));
        all.add(other);
        return with(all.subList(Math.max(0, all.size() - requiredApprovals(policy)), all.size()));
    }

    private Draft with(List<String> others) {
        return new Draft(key, value, base, author, person, comment, initialAudience, timeMs, version, id, others);
    }

    /**
     * Identifies the drafts that were saved together. They share a transaction, but so do all drafts of a restored
     * namespace.
     */
    public String request() {
        return id + "-" + Integer.toHexString(Objects.hash(author, comment, initialAudience));
    }

    public boolean isDeletion() {
        return value == null;
    }
}
