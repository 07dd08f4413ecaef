package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;

/** Reports that a lock was requested, granted or released. */
@Message(schema = "LocksEvent")
public record LocksEvent(long changes) {}
