package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a namespace. A request resets the fields that it omits, except for the safety controls.
 *
 * @param rolloutPlan empty in a request that removes the plan
 */
@Message(
        request = "setNamespaceSettings",
        response = {"getNamespaceSettings", "setNamespaceSettings"})
@SuppressWarnings("NullableOptional")
public record NamespaceOptions(
        @Nullable String description,
        @Nullable String color,
        @Nullable Boolean review,
        @Nullable Boolean reviewOverlays,
        @JsonField(inline = true) Limits limits,
        @Nullable Boolean auditReads,
        @Nullable Optional<PublicationPlan> rolloutPlan,
        @Nullable Boolean rolloutOverlays,
        @Nullable Boolean rolloutRequired,
        @JsonField(min = 0) @Nullable Integer version,
        @JsonField(inline = true) @Nullable Status status,
        @JsonField(omitEmpty = true) boolean override,
        @Nullable String comment) {
    /** The retention of the history, and the size of the namespace. */
    public record Limits(
            @JsonField(min = 0, max = 10_000) @Nullable Integer releases,
            @JsonField(min = 0, max = 36_500) @Nullable Integer releaseDays,
            @JsonField(min = 0, max = 10_000) @Nullable Integer revisions,
            @JsonField(min = 0, max = 36_500) @Nullable Integer revisionDays,
            @JsonField(min = 0) @Nullable Integer nodes,
            @JsonField(min = 0) @Nullable Integer bytes) {}

    /** A pending request to relax reviews, and the requirements that other namespaces impose. Ignored in requests. */
    public record Status(
            @Nullable String reviewEndAskedBy,
            @Nullable Boolean reviewEndAsked,
            @Nullable String reviewedBecauseOf,
            @Nullable String rolloutRequiredBecauseOf,
            @Nullable PublicationPlan inheritedRolloutPlan) {}
}
