package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;

/** A release without its keys. */
public record ReleaseHead(
        int number,
        String kind,
        String author,
        String comment,
        long timeMs,
        String zxid,
        @JsonField(inline = true) ApprovalNames approval,
        @JsonField(omitEmpty = true) int restores) {}
