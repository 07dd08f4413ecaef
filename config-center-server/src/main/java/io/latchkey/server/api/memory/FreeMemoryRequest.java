package io.latchkey.server.api.memory;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** @param namespace null for all namespaces */
@Message(request = "freeMemory")
public record FreeMemoryRequest(
        @Nullable String namespace,
        @JsonField(omitEmpty = true) boolean oldVersions,
        @JsonField(omitEmpty = true) boolean dryRun) {}
