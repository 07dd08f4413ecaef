package io.latchkey.server.api.webhook;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Message(request = "addWebhook")
public record WebhookRequest(
        String name,
        String url,
        @JsonField(omitEmpty = true) List<String> events,
        @JsonField(omitEmpty = true) List<String> namespaces,
        @Nullable String format,
        @Nullable String authorization,
        @Nullable String serviceSecret) {}
