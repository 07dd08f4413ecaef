package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.EncodedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A gray release with both its values and the published ones. */
@Message(response = "getGrayRelease")
public record GrayDetail(@JsonField(inline = true) GrayStatus status, List<Difference> changes) {
    /** @param outdated whether the key was published after the gray release started */
    public record Difference(String key, boolean outdated, Published before, EncodedValue after) {}

    /** @param version 0 if the key does not exist */
    public record Published(
            @JsonField(inline = true) EncodedValue content,
            int version,
            @Nullable String author,
            @Nullable String comment,
            @Nullable Long timeMs) {}
}
