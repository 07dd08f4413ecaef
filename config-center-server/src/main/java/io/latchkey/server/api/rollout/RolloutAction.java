package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** @param version the version that the rollout must still have, or null for any */
@Message(schema = "RolloutAction")
public record RolloutAction(
        @Nullable String author,
        @Nullable String comment,
        @JsonField(min = 0) @Nullable Integer version) {}
