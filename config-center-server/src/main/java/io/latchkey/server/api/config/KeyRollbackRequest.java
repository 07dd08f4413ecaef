package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** Publishes the value of an earlier version again. */
@Message(
        request = {"rollbackKey", "rollbackValue"},
        ignoresUnknown = true)
public record KeyRollbackRequest(
        @JsonField(min = 1) int version,
        @JsonField(inline = true) Signature signature) {}
