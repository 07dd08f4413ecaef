package io.latchkey.server.security.authz;

/**
 * Why a credential that was accepted is no longer valid. Released CLIs do not read the code, and match "has expired"
 * and "authentication is now required" in the message.
 */
public enum Invalidation {
    TOKEN_REVOKED("revoked", "the access token was revoked; request a new one"),
    TOKEN_EXPIRED("expired", "the access token has expired; request a new one"),
    SECRET_EXPIRED("expired", "the access token was rotated, and this secret has expired; use the new secret"),
    USER_REMOVED("revoked", "your user was deleted or disabled; contact an administrator"),
    SIGNED_OUT("revoked", "an administrator signed you out; sign in again"),
    PASSWORD_CHANGED("revoked", "your password has changed; sign in again"),
    LOGIN_EXPIRED("expired", "your login has expired; sign in again"),
    AUTHENTICATION_ENABLED("authentication-enabled", "authentication is now required; sign in"),
    CERTIFICATE_REVOKED("revoked", "the client certificate was revoked or its CA was removed; use a new certificate"),
    ADMIN_KEY_REPLACED("revoked", "the admin key was replaced; use the new key");

    private final String code;
    private final String message;

    Invalidation(String code, String message) {
        this.code = code;
        this.message = message;
    }

    /** Returns the {@code reason} in an HTTP problem. */
    public String code() {
        return code;
    }

    /** Returns the cause and its fix. */
    public String message() {
        return message;
    }
}
