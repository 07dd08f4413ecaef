package io.latchkey.server.api.document;

import io.latchkey.server.api.Message;
import java.util.List;

/** The keys of a file. */
@Message(response = "splitFile")
public record SplitResult(List<Key> keys, List<String> warnings) {
    public record Key(String key, String value, String description) {}
}
