package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;

/** Why a server ended a request whose credential it had accepted. */
enum InvalidationReason {
    EXPIRED,
    /** The server accepted the request before it had users, for example while it was starting. */
    AUTHENTICATION_ENABLED,
    /** Also stands for a reason that this version does not know. */
    REVOKED;

    static InvalidationReason of(JsonNode problem) {
        return switch (problem.path("reason").asText()) {
            case "expired" -> EXPIRED;
            case "authentication-enabled" -> AUTHENTICATION_ENABLED;
            default -> REVOKED;
        };
    }
}
