package io.latchkey.server.api.delivery;

import io.latchkey.server.api.Message;
import java.util.List;

/** A release after which this many instances crashed. */
@Message(schema = "CrashedRelease")
public record CrashedRelease(String namespace, int release, long timeMs, List<String> keys, int instances) {}
