package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;

/** @param expiresInMs 0 for the default */
public record TokenLifetime(
        @JsonField(omitEmpty = true) long expiresInMs,
        @JsonField(omitEmpty = true) boolean neverExpires) {
    public static final TokenLifetime DEFAULT = new TokenLifetime(0, false);
}
