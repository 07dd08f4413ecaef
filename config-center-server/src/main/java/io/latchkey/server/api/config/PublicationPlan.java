package io.latchkey.server.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps and the start time of a rollout. A request takes omitted fields from the plan of the namespace. */
public record PublicationPlan(
        @Nullable List<String> steps,
        @Nullable Integer holdMs,
        @Nullable String onHarm,
        @Nullable String at,
        @Nullable List<String> exclude,
        @Nullable Boolean allowUnverified) {}
