package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;

/** @param released false if the entry was already gone */
@Message(response = {"releaseLock", "releaseLockByQuery", "resign", "resignByQuery"})
public record UnlockResponse(boolean released) {}
