package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

@Message(request = "changePassword")
public record PasswordRequest(
        String old, @JsonField(name = "new") String fresh) {}
