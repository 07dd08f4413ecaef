package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** A key with its value. */
@Message(response = {"getKey", "getValue"})
public record KeyEntry(
        @JsonField(inline = true) KeyVersion change,
        int bytes,
        String value,
        String encoding,
        @JsonField(inline = true) @Nullable ActiveGray gray) {
    public EncodedValue content() {
        return new EncodedValue(value, encoding);
    }
}
