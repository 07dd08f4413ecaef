package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;

/** Leaves the queue of a lock or election. */
@Message(request = {"releaseLock", "releaseLockByQuery", "resign", "resignByQuery"})
public record UnlockRequest(String lease, String token) {}
