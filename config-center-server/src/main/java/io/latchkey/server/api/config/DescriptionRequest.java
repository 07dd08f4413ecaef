package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sets the descriptions of keys. An empty one removes the description. */
@Message(request = "describeKeys")
public record DescriptionRequest(List<Edit> changes) {
    public static final int CHANGES_MAX = 200;

    public record Edit(
            String key,
            @JsonField(mayBeEmpty = true) String description,
            @Nullable String ifDescription) {}
}
