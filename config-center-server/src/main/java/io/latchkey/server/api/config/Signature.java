package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import org.jspecify.annotations.Nullable;

/**
 * The author of a change and the reason for it. If both are absent, the request's headers supply them.
 *
 * @param override whether the change bypasses review and a required rollout
 */
public record Signature(
        @Nullable String author,
        @Nullable String comment,
        @JsonField(omitEmpty = true) boolean override) {
    public static final Signature NONE = new Signature(null, null, false);
}
