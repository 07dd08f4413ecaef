package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the descriptions of keys. */
@Message(response = "listDescriptions")
public record DescriptionList(
        @JsonField(paged = true) List<Entry> descriptions,
        @Nullable String next) {
    public record Entry(String key, String description) {}
}
