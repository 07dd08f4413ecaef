package io.latchkey.server.api.plan;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** Changes to divide into releases. Each key repeats the author and comment, so they count too. */
@Message(request = "planParts")
public record PartsRequest(
        @JsonField(omitEmpty = true) String author,
        @JsonField(omitEmpty = true) String comment,
        @JsonField(omitEmpty = true) boolean drafts,
        List<Size> changes) {
    /** @param bytes the length of the new value, or 0 for a deletion */
    public record Size(String key, @JsonField(min = 0) int bytes) {}
}
