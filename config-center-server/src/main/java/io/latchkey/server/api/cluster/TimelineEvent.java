package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.config.Audience;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event about a server, a lock, or keys. An event of a gray release has both {@code keys} and {@code gray}. */
public record TimelineEvent(
        long timeMs,
        String kind,
        @Nullable String author,
        @JsonField(inline = true) @Nullable Server server,
        @JsonField(inline = true) @Nullable Lock lock,
        @JsonField(inline = true) @Nullable Keys keys,
        @JsonField(inline = true) @Nullable Gray gray) {
    public record Server(int server, List<Integer> seenBy) {}

    public record Lock(String path, String name, String session, String owner, boolean held, String reason) {}

    /** @param number of the release or gray release */
    public record Keys(String namespace, long number, String comment, int changed, List<String> keys) {}

    public record Gray(
            String action,
            String zxid,
            Audience audience,
            @Nullable Audience previousAudience,
            int priority,
            @JsonField(omitEmpty = true) int rollout,
            @JsonField(omitEmpty = true) int release) {}
}
