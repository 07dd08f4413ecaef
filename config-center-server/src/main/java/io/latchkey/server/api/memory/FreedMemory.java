package io.latchkey.server.api.memory;

import io.latchkey.server.api.Message;

/** The result of a purge. Deleted keys and old versions are measured before it, and the data after it. */
@Message(response = "freeMemory")
public record FreedMemory(
        boolean dryRun, long freedBytes, long deletedBytes, long oldVersionBytes, long dataBytes, long dataBytesMax) {}
