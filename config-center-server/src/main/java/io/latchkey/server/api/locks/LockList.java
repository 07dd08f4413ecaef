package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Locks with their holders and waiters.
 *
 * @param layout present if the request named one path
 */
@Message(response = "listLocks")
public record LockList(
        int total,
        boolean complete,
        long nowMs,
        long knownSinceMs,
        int deadlocks,
        long certainDeadlocks,
        @JsonField(paged = true) List<Lock> locks,
        @Nullable Layout layout,
        @Nullable String next) {
    /** Distinguishes a free lock from an unknown recipe. */
    public enum Layout {
        QUEUE,
        LEADER_LATCH,
        EMPTY,
        UNKNOWN
    }

    /** The lists may be shorter than {@code held} and {@code waiting}. */
    public record Lock(
            String path,
            String name,
            String kind,
            int held,
            List<Holder> holders,
            int waiting,
            List<LockPlace> queue) {}

    /** @param heldSinceMs null if the server did not observe the grant */
    public record Holder(
            @JsonField(inline = true) LockPlace place,
            @JsonField(writeNull = true) @Nullable Long heldSinceMs) {}
}
