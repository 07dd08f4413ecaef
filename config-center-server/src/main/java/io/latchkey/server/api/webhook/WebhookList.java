package io.latchkey.server.api.webhook;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(response = "listWebhooks")
public record WebhookList(List<WebhookInfo> webhooks) {}
