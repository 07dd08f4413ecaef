package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of values, in key order.
 *
 * @param allReadable whether no key is hidden from the caller; null if the request lists the keys
 * @param unknown the keys whose past value is no longer retained
 */
@Message(response = {"listValues", "getValues"})
public record KeyValues(
        String zxid,
        List<KeyEntry> entries,
        @Nullable String next,
        @Nullable Boolean allReadable,
        @JsonField(omitEmpty = true) List<String> unknown,
        @JsonField(inline = true) @Nullable ActiveGray gray) {
    @Message(request = "getValues")
    public record Request(List<String> keys) {}
}
