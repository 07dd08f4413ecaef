package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/**
 * Removes one entry from the queue of a lock.
 *
 * @param waiterOnly whether to fail if the entry holds the lock
 */
@Message(request = "forceRelease")
public record ForcedReleaseRequest(
        String path,
        String entry,
        String token,
        String reason,
        @JsonField(omitEmpty = true) boolean waiterOnly) {}
