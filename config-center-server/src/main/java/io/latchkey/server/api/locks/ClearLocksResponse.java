package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;

/** @param more whether the request must be repeated */
@Message(response = "clearLocks")
public record ClearLocksResponse(int minHolds, int znodes, boolean more) {}
