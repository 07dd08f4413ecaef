package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A namespace. The response to its creation has only the name and the warnings. */
@Message(response = "createNamespace")
public record NamespaceInfo(
        String name,
        @Nullable String description,
        @Nullable String color,
        @Nullable Boolean review,
        @JsonField(omitEmpty = true) List<Finding> warnings) {}
