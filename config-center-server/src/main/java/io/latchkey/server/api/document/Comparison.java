package io.latchkey.server.api.document;

import io.latchkey.server.api.Message;
import io.latchkey.server.config.format.PropertyDiff;
import org.jspecify.annotations.Nullable;

/** @param properties null if the key's format has no properties */
@Message(response = "compareProperties")
public record Comparison(@Nullable PropertyDiff properties) {}
