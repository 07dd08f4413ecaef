package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param roles required unless the token is personal */
@Message(request = "makeToken")
public record TokenRequest(
        String name,
        @Nullable List<String> roles,
        @JsonField(omitEmpty = true) boolean personal,
        @JsonField(omitEmpty = true) boolean apollo,
        @JsonField(inline = true) TokenLifetime lifetime) {}
