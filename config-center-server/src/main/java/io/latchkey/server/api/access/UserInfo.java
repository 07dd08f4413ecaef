package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * @param provider the issuer of an SSO user
 * @param samePersonAs the link that an administrator has set
 * @param samePerson all other accounts of the person
 */
@Message(response = "putUser")
public record UserInfo(
        String name,
        List<String> roles,
        boolean disabled,
        boolean hasPassword,
        boolean sasl,
        @JsonField(writeNull = true) @Nullable String provider,
        List<CreatedToken> tokens,
        List<ActiveRollout> rollouts,
        @JsonField(writeNull = true) @Nullable String samePersonAs,
        List<String> samePerson,
        int version) {
    public record CreatedToken(String id, String name) {}

    /** Has no namespace and number if the caller cannot read the namespace. */
    public record ActiveRollout(
            String state,
            String requestedBy,
            @Nullable String namespace,
            @Nullable Integer number) {}
}
