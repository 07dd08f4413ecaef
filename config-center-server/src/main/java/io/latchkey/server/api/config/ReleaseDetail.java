package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** A release with the values before and after it. */
@Message(response = "getRelease")
public record ReleaseDetail(
        String namespace, @JsonField(inline = true) ReleaseHead head, int changed, List<Difference> changes) {
    public record Difference(@JsonField(inline = true) ReleasedKey change, Side before, Side after) {}

    /** @param kept false if the value has been evicted from the history */
    public record Side(
            int version,
            boolean kept,
            @JsonField(inline = true) EncodedValue content) {}
}
