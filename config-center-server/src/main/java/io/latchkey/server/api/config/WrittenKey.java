package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** The version of a key after a write. It omits the value, which the client already has. */
@Message(response = {"putKey", "putValue", "rollbackKey", "rollbackValue"})
public record WrittenKey(
        @JsonField(inline = true) KeyVersion change,
        boolean changed,
        @JsonField(omitEmpty = true) List<Finding> warnings) {}
