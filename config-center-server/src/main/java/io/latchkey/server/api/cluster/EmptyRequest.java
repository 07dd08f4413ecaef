package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;

@Message(request = {"confirmBackup", "testWebhook"})
public record EmptyRequest() {}
