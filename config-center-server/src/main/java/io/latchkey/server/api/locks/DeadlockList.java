package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** The current deadlocks. */
@Message(response = "listDeadlocks")
public record DeadlockList(@JsonField(inline = true) DeadlocksEvent current, long nowMs) {}
