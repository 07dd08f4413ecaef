package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Signature;
import java.util.Map;

/** Publishes a gray release. {@code versions} has the published versions that the caller has seen. */
@Message(request = "promoteGrayRelease")
public record PromotionRequest(
        @JsonField(inline = true) Signature signature,
        @JsonField(omitEmpty = true, min = 0) Map<String, Integer> versions,
        @JsonField(omitEmpty = true) boolean force) {}
