package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the queue of a lock.
 *
 * @param closesSession whether a forced release must close the entry's session
 */
public record LockPlace(
        String entry,
        @JsonField(omitEmpty = true) boolean closesSession,
        String mode,
        String session,
        String token,
        long sinceMs,
        String owner,
        @Nullable Long minHoldUntilMs) {}
