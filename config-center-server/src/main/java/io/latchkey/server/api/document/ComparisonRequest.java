package io.latchkey.server.api.document;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares two values of a key, as part of a change that also writes and deletes other keys. */
@Message(request = "compareProperties")
public record ComparisonRequest(
        String key,
        @Nullable String before,
        @Nullable String after,
        @JsonField(omitEmpty = true) List<String> writtenKeys,
        @JsonField(omitEmpty = true) List<String> deletedKeys) {}
