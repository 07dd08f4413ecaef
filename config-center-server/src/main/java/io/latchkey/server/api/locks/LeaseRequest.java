package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;

/** Creates a lease. */
@Message(request = "openLease")
public record LeaseRequest(int ttlMs) {}
