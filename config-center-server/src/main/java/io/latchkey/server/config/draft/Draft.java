package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.AccessPolicy;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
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
 * @param review the stored review of exactly this version; {@link DraftApprovals} decides what it is worth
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
        Membership membership,
        DraftReview review) {
    /** An identity that has changed a request, and the person who is accountable for it. */
    public record Author(String name, String person) {
        /** Returns whether anyone with access to a token or key could be behind it. Only people are recorded by name alone. */
        boolean isProgram(AccessPolicy policy) {
            return !name.equals(person) || !policy.isHuman(person);
        }
    }

    /**
     * The place of a draft in its {@link ReviewRequest}.
     *
     * @param editors those who have discarded another draft of the request, merged it or changed its plan since this draft was saved
     * @param savedVersion the draft's version before discards in its request advanced it, or 0 if none has
     */
    public record Membership(String request, List<Author> editors, int savedVersion) {
        /** For a draft that is not stored yet. */
        public static final Membership NONE = new Membership("", List.of(), 0);

        public Membership {
            editors = List.copyOf(editors);
        }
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

    /** Returns the ID of the draft's {@link ReviewRequest}. */
    public String request() {
        return membership.request();
    }

    /** Returns the author of the value, followed by the editors. */
    Stream<Author> authors() {
        return Stream.concat(Stream.of(new Author(author, person)), membership.editors().stream());
    }

    /** Returns the first version that had this value and plan. */
    public int savedVersion() {
        return membership.savedVersion() == 0 ? version : membership.savedVersion();
    }

    /** Returns the next version to store, which has no time, ID or review yet. */
    Draft revised(int newBase, String audience, int newVersion, Membership place) {
        return new Draft(
                key, value, newBase, author, person, comment, audience, 0, newVersion, 0, place, DraftReview.NONE);
    }

    /** Returns the start time of the plan, or null if there is none. */
    public @Nullable Instant startTime() {
        JsonObject plan = plan();
        String at = plan == null ? null : plan.getString("at");
        return at == null ? null : Instant.parse(at);
    }

    public boolean isDeletion() {
        return value == null;
    }
}
