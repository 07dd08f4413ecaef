package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A new value for a key, or its deletion.
 *
 * @param ifVersion the version that the key must have, 0 if it must not exist, or null for any
 */
public record WantedChange(
        String key,
        @Nullable String value,
        @Nullable String valueBase64,
        @JsonField(omitEmpty = true) boolean delete,

        @JsonField(min = 0, max = Integer.MAX_VALUE) @Nullable
        Long ifVersion) {
    public WantedChange {
        if ((value != null ? 1 : 0) + (valueBase64 != null ? 1 : 0) + (delete ? 1 : 0) != 1) {
            throw new IllegalArgumentException(
                    "key '" + key + "' must have exactly one of \"value\", \"valueBase64\" and \"delete\": true");
        }
    }

    /** @param bytes null to delete the key */
    public static WantedChange of(String key, byte @Nullable [] bytes, @Nullable Long ifVersion) {
        EncodedValue encoded = EncodedValue.of(bytes);
        // JSON expands a control character to six bytes, so that a release within its limit could exceed that of a
        // request.
        boolean isCompact = !encoded.isBinary()
                && Objects.requireNonNullElse(encoded.value(), "")
                        .chars()
                        .noneMatch(c -> c < ' ' && c != '\t' && c != '\n' && c != '\r');
        return isCompact
                ? new WantedChange(key, encoded.value(), null, bytes == null, ifVersion)
                : new WantedChange(key, null, Base64.getEncoder().encodeToString(bytes), false, ifVersion);
    }
}
