package io.latchkey.server.api.tree;

import io.latchkey.server.api.Message;

@Message(response = "copyZnode")
public record CopyResponse(int copied) {}
