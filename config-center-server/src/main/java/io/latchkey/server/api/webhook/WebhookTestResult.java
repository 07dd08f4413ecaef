package io.latchkey.server.api.webhook;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** @param status null if the receiver did not respond */
@Message(response = "testWebhook")
public record WebhookTestResult(
        boolean delivered,
        @JsonField(writeNull = true) @Nullable Integer status,
        @JsonField(writeNull = true) @Nullable String error) {}
