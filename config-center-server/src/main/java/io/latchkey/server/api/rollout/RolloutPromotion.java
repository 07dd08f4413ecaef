package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Signature;
import org.jspecify.annotations.Nullable;

/** @param version the version that the rollout must still have, or null for any */
@Message(request = "promoteRollout")
public record RolloutPromotion(
        @JsonField(inline = true) Signature signature,
        @JsonField(min = 0) @Nullable Integer version) {}
