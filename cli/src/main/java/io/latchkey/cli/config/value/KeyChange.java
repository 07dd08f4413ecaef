package io.latchkey.cli.config.value;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.Json;
import io.latchkey.server.api.config.WantedChange;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A new value for a key, or its deletion.
 *
 * @param key the key within its namespace
 * @param value null to delete the key
 * @param ifVersion the version that the key must have, 0 if it must not exist, or null for any
 */
public record KeyChange(
        String key, byte @Nullable [] value, @Nullable Long ifVersion) {
    public WantedChange message() {
        return WantedChange.of(key, value, ifVersion);
    }

    public ObjectNode json() {
        return (ObjectNode) Json.tree(message());
    }

    /** Adds a value to a change, as text if possible. */
    public static void putValue(ObjectNode change, byte[] value) {
        String text = ValueFormatter.text(value);
        if (text != null) {
            change.put("value", text);
        } else {
            change.put("valueBase64", Base64.getEncoder().encodeToString(value));
        }
    }
}
