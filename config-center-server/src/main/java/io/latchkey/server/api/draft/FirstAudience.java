package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.config.Audience;
import org.jspecify.annotations.Nullable;

/** The gray release that a draft starts when it is published. */
public record FirstAudience(
        @JsonField(inline = true) Audience audience,

        @JsonField(min = 0, max = Audience.PRIORITY_MAX) @Nullable
        Integer priority) {}
