package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of search results. */
@Message(response = "searchKeys")
public record FoundKeys(
        @JsonField(paged = true) List<Match> found,
        @Nullable String next) {
    public record Match(
            @JsonField(inline = true) KeyVersion change,
            int line,
            String text,
            @JsonField(omitEmpty = true) String description) {}
}
