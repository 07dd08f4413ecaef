package io.latchkey.server.api.subscription;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.config.KeyVersion;
import org.jspecify.annotations.Nullable;

/**
 * A change to a key: the data of a {@code put} or {@code delete} event, or an item of a long poll.
 *
 * @param value null for a deletion, as is the encoding
 */
public record KeyEvent(
        @JsonField(inline = true) KeyVersion change,
        @Nullable String value,
        @Nullable String encoding) {}
