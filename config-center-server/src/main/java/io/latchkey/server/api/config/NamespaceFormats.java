package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The declared formats and schemas of a namespace, by key or pattern, and what happens to an invalid value. */
@Message(
        request = "setFormats",
        response = {"getFormats", "setFormats"})
public record NamespaceFormats(
        @JsonField(min = 0) @Nullable Integer version,
        @Nullable String check,
        @Nullable Map<String, Declaration> keys) {
    /** Returns a modifiable copy of the declarations. */
    public Map<String, Declaration> declarations() {
        return new LinkedHashMap<>(Objects.requireNonNullElse(keys, Map.of()));
    }

    public record Declaration(
            @Nullable String format, @Nullable Map<String, Object> schema) {}
}
