package io.latchkey.server.api.tree;

import io.latchkey.server.api.Message;

@Message(request = "copyZnode")
public record CopyRequest(String from, String to) {}
