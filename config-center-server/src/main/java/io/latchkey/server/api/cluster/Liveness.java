package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;

@Message(response = "getLive")
public record Liveness(boolean live) {}
