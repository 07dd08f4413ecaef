package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import org.jspecify.annotations.Nullable;

/** A past or current hold. A time is null if the server did not observe it. */
public record RecordedHold(
        String path,
        String name,
        String kind,
        String mode,
        String owner,
        String session,
        String token,
        long requestedMs,
        @JsonField(writeNull = true) @Nullable Long startMs,
        @JsonField(writeNull = true) @Nullable Long waitMs,
        @JsonField(writeNull = true) @Nullable Long endMs,
        @JsonField(writeNull = true) @Nullable Long durationMs,
        String outcome,
        boolean lost) {}
