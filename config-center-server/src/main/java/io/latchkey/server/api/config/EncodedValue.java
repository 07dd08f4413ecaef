package io.latchkey.server.api.config;

import io.latchkey.protocol.StrictText;
import io.latchkey.server.api.JsonField;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Bytes in a message: as text if they are UTF-8, and otherwise as Base64.
 *
 * @param value null if there are none, as for a deleted key
 */
public record EncodedValue(
        @JsonField(writeNull = true) @Nullable String value,
        @Nullable String encoding) {
    private static final String BINARY = "base64";

    public static EncodedValue of(byte @Nullable [] bytes) {
        if (bytes == null) {
            return new EncodedValue(null, null);
        }
        String text = StrictText.utf8(bytes);
        return text != null
                ? new EncodedValue(text, "utf-8")
                : new EncodedValue(Base64.getEncoder().encodeToString(bytes), BINARY);
    }

    public boolean isBinary() {
        return BINARY.equals(encoding);
    }

    /** Returns the decoded value, or null if there is none. */
    public byte @Nullable [] bytes() {
        if (value == null) {
            return null;
        }
        return isBinary() ? Base64.getDecoder().decode(value) : value.getBytes(StandardCharsets.UTF_8);
    }
}
