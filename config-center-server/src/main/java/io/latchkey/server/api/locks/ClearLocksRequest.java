package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** Ends the minimum holds under a prefix. */
@Message(request = "clearLocks")
public record ClearLocksRequest(
        String prefix,
        String reason,
        @JsonField(omitEmpty = true) boolean withData) {}
