package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** A version of a key, without its value. */
@Message(response = {"deleteKey", "deleteValue"})
public record KeyVersion(
        String namespace,
        String key,
        @JsonField(inline = true) KeyRevision revision) {}
