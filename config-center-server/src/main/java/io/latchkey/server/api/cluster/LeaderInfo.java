package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;

@Message(response = "transferLeadership")
public record LeaderInfo(int leader, long epoch) {}
