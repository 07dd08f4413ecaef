package io.latchkey.server.config;

import io.latchkey.server.api.config.ApprovalNames;
import io.latchkey.server.security.authz.Identity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * The review of a change.
 *
 * @param approved whether the values may be delivered in a namespace that requires review
 * @param draftedBy the people accountable for its drafts; empty if it had none or authentication is disabled
 * @param approvedBy the approvers of its drafts
 * @param overriddenBy the identity that bypassed review or a required rollout, or empty
 * @param rolloutWaived whether the values may be delivered without the rollout that their namespace requires
 */
public record Approval(
        boolean approved, List<String> draftedBy, List<String> approvedBy, String overriddenBy, boolean rolloutWaived) {
    public static final Approval NONE = new Approval(false, List.of(), List.of(), "", false);

    static final String DRAFTED_BY = "draftedBy";
    public static final String APPROVED_BY = "approvedBy";
    static final String OVERRIDDEN_BY = "overriddenBy";
    /** Present only as false, after an override of a required rollout in a namespace without review. */
    static final String REVIEW_BYPASSED = "reviewBypassed";

    private static final int NAMES_MAX = 100;

    public Approval {
        draftedBy = List.copyOf(draftedBy);
        approvedBy = List.copyOf(approvedBy);
    }

    /** Returns a bypass of the review. */
    public static Approval override(String by) {
        return new Approval(true, List.of(), List.of(), by, false);
    }

    /** Limits an override to the controls that apply now, so that it cannot bypass a later one unrecorded. */
    public Approval limitedTo(boolean review, boolean rollout) {
        return isOverridden() && (review || rollout)
                ? new Approval(review, List.of(), List.of(), overriddenBy, rollout)
                : NONE;
    }

    /** @param approved whether every draft has all approvals that it requires */
    public static Approval of(Stream<String> drafters, Stream<String> approvers, boolean approved) {
        return new Approval(approved, names(drafters), names(approvers), "", false);
    }

    private static List<String> names(Stream<String> all) {
        return all.filter(name -> !name.isEmpty() && !name.equals(Identity.ANYBODY.id()))
                .distinct()
                .sorted()
                .limit(NAMES_MAX)
                .toList();
    }

    public boolean isOverridden() {
        return !overriddenBy.isEmpty();
    }

    /** Returns false if there is no override, or if it bypassed only a required rollout. */
    public boolean bypassesReview() {
        return isOverridden() && approved;
    }

    /** Combines two reviews of the same change. The earlier override is the one on record. */
    public Approval and(Approval later) {
        return new Approval(
                approved || later.approved,
                names(Stream.concat(draftedBy.stream(), later.draftedBy.stream())),
                names(Stream.concat(approvedBy.stream(), later.approvedBy.stream())),
                isOverridden() ? overriddenBy : later.overriddenBy,
                rolloutWaived || later.rolloutWaived);
    }

    public ApprovalNames names() {
        return new ApprovalNames(
                draftedBy, approvedBy, overriddenBy, (isOverridden() && !bypassesReview()) ? false : null);
    }

    /** Adds the names that are present to a stored record. */
    public JsonObject addNamesTo(JsonObject json) {
        if (!draftedBy.isEmpty()) {
            json.put(DRAFTED_BY, new JsonArray(draftedBy));
        }
        if (!approvedBy.isEmpty()) {
            json.put(APPROVED_BY, new JsonArray(approvedBy));
        }
        if (isOverridden()) {
            json.put(OVERRIDDEN_BY, overriddenBy);
        }
        return isOverridden() && !bypassesReview() ? json.put(REVIEW_BYPASSED, false) : json;
    }

    /**
     * Reads what {@link #addNamesTo} wrote. The result is approved if it has approvers or bypassed review.
     *
     * @param overriddenBy the identity that bypassed review according to a record of an earlier release, or empty
     */
    public static Approval decode(JsonObject json, String overriddenBy) {
        List<String> approvers = strings(json, APPROVED_BY);
        String by = json.getString(OVERRIDDEN_BY, overriddenBy);
        boolean bypassed = !by.isEmpty() && json.getBoolean(REVIEW_BYPASSED, true);
        return new Approval(!approvers.isEmpty() || bypassed, strings(json, DRAFTED_BY), approvers, by, false);
    }

    private static List<String> strings(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }
}
