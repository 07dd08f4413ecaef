package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Returns a namespace to a point in time: all of its keys, or those in {@code versions}. */
@Message(request = "restoreNamespace")
public record RestoreRequest(
        @JsonField(inline = true) Signature signature,
        String at,
        @JsonField(min = 0) @Nullable Map<String, Integer> versions,
        @JsonField(omitEmpty = true) boolean split) {}
