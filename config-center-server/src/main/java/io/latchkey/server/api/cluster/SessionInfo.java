package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * @param address null unless the session is connected to the responding server
 * @param owner null only from a server of an earlier release
 */
public record SessionInfo(
        String id,
        int timeoutMs,
        @JsonField(writeNull = true) @Nullable String address,
        @JsonField(writeNull = true) @Nullable String user,
        @JsonField(writeNull = true) @Nullable Connection connection,
        @JsonField(writeNull = true) @Nullable Renewal renewal,
        String application,
        @Nullable String owner,
        List<Lock> holds,
        List<Lock> waits,
        List<String> reads,
        int ephemeralCount,
        List<String> ephemerals) {
    public record Connection(
            int server,
            String address,
            @JsonField(writeNull = true) @Nullable String user) {}

    public record Renewal(String address, long timeMs) {}

    public record Lock(String path, String name) {}
}
