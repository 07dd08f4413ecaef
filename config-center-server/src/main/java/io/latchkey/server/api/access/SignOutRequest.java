package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** @param withTokens whether to revoke the user's application tokens, or null if the caller has not decided */
@Message(request = "signOutUser")
public record SignOutRequest(
        @JsonField(omitEmpty = true) boolean disable,
        @Nullable Boolean withTokens) {}
