package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** A version from the history of a key, which may be a deletion. */
@Message(response = {"getHistory", "getHistoryOfValue"})
public record StoredVersion(
        @JsonField(inline = true) KeyVersion change,
        @JsonField(inline = true) EncodedValue content) {}
