package io.latchkey.server.api.delivery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the connected instances that subscribe over HTTP. */
@Message(response = "listInstances")
public record InstanceList(
        @JsonField(paged = true) List<Instance> instances,
        @Nullable String next,
        int total) {
    /** @param reads namespaces and key prefixes */
    public record Instance(String application, String instance, String identity, String address, List<String> reads) {}
}
