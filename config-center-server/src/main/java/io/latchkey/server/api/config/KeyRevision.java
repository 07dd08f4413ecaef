package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;

/** An entry in the history of a key. */
public record KeyRevision(
        int version,
        String kind,
        String author,
        String comment,
        long timeMs,
        String zxid,
        @JsonField(omitEmpty = true) int restores,
        @JsonField(omitEmpty = true) String traceparent) {}
