package io.latchkey.server.api.locks;

import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * Joins the queue of a lock or election.
 *
 * @param attempt identifies the request across retries
 */
@Message(request = {"acquireLock", "acquireLockByQuery", "campaign", "campaignByQuery"})
public record AcquireRequest(
        String lease,
        @Nullable String attempt,
        @JsonField(omitEmpty = true) int waitMs,
        @JsonField(omitEmpty = true) boolean shared,
        @JsonField(omitEmpty = true) String owner,

        @JsonField(omitEmpty = true, min = 0, max = MinHoldRequest.MS_MAX)
        long minHoldMs) {}
