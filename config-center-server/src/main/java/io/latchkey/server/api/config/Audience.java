package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rules of a gray release. An instance must match all of them, and an absent one matches every instance. */
public record Audience(
        @Nullable Map<String, String> labels,
        @Nullable List<String> addresses,
        @Nullable List<String> instances,
        @JsonField(min = 1, max = 100) @Nullable Integer percent) {
    /** The highest priority of a gray release. */
    public static final int PRIORITY_MAX = 1_000;
}
