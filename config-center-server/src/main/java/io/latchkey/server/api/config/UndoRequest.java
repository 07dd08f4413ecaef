package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.Map;

/** Undoes one release. {@code versions} has the versions that the keys must still have, with 0 for an absent key. */
@Message(request = "undoRelease")
public record UndoRequest(
        @JsonField(inline = true) Signature signature,
        @JsonField(omitEmpty = true) boolean force,
        @JsonField(omitEmpty = true, min = 0) Map<String, Integer> versions,
        @JsonField(omitEmpty = true) boolean split) {}
