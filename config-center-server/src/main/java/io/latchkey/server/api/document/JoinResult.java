package io.latchkey.server.api.document;

import io.latchkey.server.api.Message;
import java.util.List;

/** The text of the file. */
@Message(response = "joinKeys")
public record JoinResult(String content, List<String> warnings) {}
