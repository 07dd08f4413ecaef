package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Signature;

/** @param overwrite whether to retry a cancelled change although its keys have changed */
@Message(request = "retryRollout")
public record RetryRequest(
        @JsonField(inline = true) Signature signature,
        @JsonField(omitEmpty = true) boolean overwrite) {}
