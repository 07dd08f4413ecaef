package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An operation to check against limits and retention. It has exactly one of {@code releases}, {@code undo} and {@code at}.
 *
 * @param releases for each release, the length of each key's value, or null for a deletion
 */
@Message(request = "preflight")
public record PreflightRequest(
        @Nullable String author,
        @Nullable String comment,
        @Nullable List<Map<String, Object>> releases,
        @Nullable List<Integer> undo,
        @JsonField(omitEmpty = true) boolean force,
        @Nullable String at,
        @JsonField(omitEmpty = true, min = 0) long reservedBytes) {}
