package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param provider whether single sign-on is configured */
@Message(response = "whoAmI")
public record CallerIdentity(
        boolean signInRequired,
        boolean provider,
        boolean signedIn,
        @JsonField(writeNull = true) @Nullable String name,
        String kind,
        List<String> roles) {}
