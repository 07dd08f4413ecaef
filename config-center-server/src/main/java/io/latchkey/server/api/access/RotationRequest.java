package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

@Message(request = "rotateToken")
public record RotationRequest(
        @Nullable Long overlapMs, @JsonField(inline = true) TokenLifetime lifetime) {}
