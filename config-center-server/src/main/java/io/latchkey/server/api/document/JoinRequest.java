package io.latchkey.server.api.document;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** Converts keys to one file. */
@Message(request = "joinKeys")
public record JoinRequest(String format, List<Key> keys) {
    public record Key(
            String key,
            @JsonField(mayBeEmpty = true) String valueBase64,
            @JsonField(omitEmpty = true) String description) {}
}
