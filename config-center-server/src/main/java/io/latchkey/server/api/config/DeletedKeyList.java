package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the deleted keys of a namespace, most recently deleted first. */
@Message(response = "listDeletedKeys")
public record DeletedKeyList(
        @JsonField(paged = true) List<Deletion> keys,
        @Nullable String next) {
    public record Deletion(@JsonField(inline = true) KeyVersion change, boolean restorable) {}
}
