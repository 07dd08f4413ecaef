package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** A lock that was just acquired. */
@Message(response = {"acquireLock", "acquireLockByQuery", "campaign", "campaignByQuery"})
public record LockHold(@JsonField(inline = true) NamedPlace place, int ttlMs) {}
