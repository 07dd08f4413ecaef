package io.latchkey.cli.support;

import org.jspecify.annotations.Nullable;

/** Why a server ended a request whose credential it had accepted. */
enum InvalidationReason {
    EXPIRED,
    /** The server accepted the request before it had users, for example while it was starting. */
    AUTHENTICATION_ENABLED,
    /** Also stands for a reason that this version does not know. */
    REVOKED;

    static InvalidationReason of(@Nullable String code) {
        return switch (code) {
            case "expired" -> EXPIRED;
            case "authentication-enabled" -> AUTHENTICATION_ENABLED;
            case null, default -> REVOKED;
        };
    }
}
