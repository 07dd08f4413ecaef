package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import org.jspecify.annotations.Nullable;

/** An event in the history of a gray release. The author, comment and time in {@code gray} are those of the event. */
public record GrayStep(
        @JsonField(inline = true) GrayOverview gray,
        String action,
        String zxid,
        @Nullable Audience previousAudience,
        @JsonField(omitEmpty = true) int release) {}
