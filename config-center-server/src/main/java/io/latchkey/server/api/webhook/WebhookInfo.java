package io.latchkey.server.api.webhook;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param secret only in the response that adds the webhook */
@Message(response = "addWebhook")
public record WebhookInfo(
        String name,
        String url,
        String format,
        boolean hasAuthorization,
        boolean hasServiceSecret,
        List<String> events,
        List<String> namespaces,
        long pending,
        long delivered,
        long lost,
        @JsonField(writeNull = true) @Nullable Long lastAttemptMs,
        @JsonField(writeNull = true) @Nullable String lastError,
        @Nullable String secret) {}
