package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(response = "listTokens")
public record TokenList(List<TokenInfo> tokens) {}
