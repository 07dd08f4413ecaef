package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Message(response = "listSessions")
public record SessionList(
        @JsonField(paged = true) List<SessionInfo> sessions,
        @Nullable String next,
        int total) {}
