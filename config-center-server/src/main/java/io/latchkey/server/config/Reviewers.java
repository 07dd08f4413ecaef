package io.latchkey.server.config;

import io.latchkey.server.security.authz.Identity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The authenticated people accountable for published drafts.
 *
 * @param authors the authors; empty if authentication is disabled
 * @param approvers the approvers, if any
 */
public record Reviewers(List<String> authors, List<String> approvers) {
    public static final Reviewers NONE = new Reviewers(List.of(), List.of());

    static final String AUTHORS = "draftedBy";
    static final String APPROVERS = "approvedBy";
    private static final int NAMED_MAX = 100;

    public Reviewers {
        authors = List.copyOf(authors);
        approvers = List.copyOf(approvers);
    }

    public static Reviewers of(Collection<Draft> drafts) {
        return new Reviewers(names(drafts, draft -> List.of(draft.person())), names(drafts, Draft::approvers));
    }

    private static List<String> names(Collection<Draft> drafts, Function<Draft, List<String>> of) {
        return drafts.stream()
                .flatMap(draft -> of.apply(draft).stream())
                .filter(name -> !name.isEmpty() && !name.equals(Identity.ANYBODY.toString()))
                .distinct()
                .sorted()
                .limit(NAMED_MAX)
                .toList();
    }

    /** Omits empty lists. */
    public JsonObject addTo(JsonObject json) {
        if (!authors.isEmpty()) {
            json.put(AUTHORS, new JsonArray(authors));
        }
        if (!approvers.isEmpty()) {
            json.put(APPROVERS, new JsonArray(approvers));
        }
        return json;
    }

    public static Reviewers fromJson(JsonObject json) {
        return new Reviewers(names(json, AUTHORS), names(json, APPROVERS));
    }

    private static List<String> names(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }
}
