package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current deadlocks, when they change. */
@Message(schema = "DeadlocksEvent")
public record DeadlocksEvent(long total, List<Cycle> deadlocks) {
    public record Cycle(long sinceMs, boolean certain, String text, List<Link> cycle) {}

    /** A session that holds the lock for which the previous one waits. */
    public record Link(String session, String owner, Lock holds, Lock waitsFor, long sinceMs) {}

    public record Lock(
            String path,
            String name,
            String token,
            @Nullable String entry,
            @JsonField(omitEmpty = true) boolean closesSession,
            @Nullable Boolean held) {}
}
