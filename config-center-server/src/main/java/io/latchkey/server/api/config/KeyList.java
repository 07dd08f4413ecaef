package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the keys of a namespace. */
@Message(response = "listKeys")
public record KeyList(
        @JsonField(paged = true) List<Key> keys, @Nullable String next) {
    public record Key(
            String key,
            int version,
            @JsonField(omitEmpty = true) String description,
            @Nullable String author,
            @Nullable String comment,
            int bytes,
            long timeMs) {}
}
