package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates a user, or updates the fields that are not null.
 *
 * @param samePersonAs empty to match accounts by name again
 */
@SuppressWarnings("NullableOptional")
@Message(request = "putUser")
public record UserRequest(
        @Nullable String password,
        @Nullable List<String> roles,
        @Nullable Boolean disabled,
        @Nullable Boolean sasl,
        @Nullable Optional<String> samePersonAs,
        @JsonField(min = 0) @Nullable Integer version) {}
