package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** A new lease, with its secret ID. */
@Message(response = "openLease")
public record NewLease(
        String lease, String session, int ttlMs, @Nullable String warning) {}
