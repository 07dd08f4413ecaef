package io.latchkey.server.api.document;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a file to one key per property. */
@Message(request = "splitFile")
public record SplitRequest(
        String fileName,
        @JsonField(mayBeEmpty = true) String contentBase64,
        @Nullable String format,
        @Nullable String yamlScalars,
        @JsonField(omitEmpty = true) List<String> existingKeys) {}
