package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;

/** A disabled port is -1. */
@Message(response = "getPorts")
public record PortInfo(int client, int clientTls) {}
