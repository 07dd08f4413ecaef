package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Audience;
import org.jspecify.annotations.Nullable;

/** Replaces the rules of a gray release, if it still has the version. */
@Message(request = "changeAudience")
public record AudienceRequest(
        @JsonField(inline = true) Audience audience,
        @JsonField(min = 0) @Nullable Integer version) {}
