package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Message(request = "putRole")
public record RoleRequest(
        List<String> rules, @JsonField(min = 0) @Nullable Integer version) {}
