package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param serversSinceMs the time of the oldest event about a server */
@Message(response = "getTimeline")
public record Timeline(
        @Nullable Long serversSinceMs,
        @JsonField(paged = true) List<TimelineEvent> events,
        @Nullable String next) {}
