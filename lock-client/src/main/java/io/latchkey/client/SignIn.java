package io.latchkey.client;

import java.nio.charset.StandardCharsets;

/**
 * Credentials for authenticating to the servers. Create them with {@link #token}, {@link #password} or {@link #digest}.
 * Immutable.
 */
public final class SignIn {
    private static final String USERS = "latchkey";
    private static final String DIGEST = "digest";

    private final String scheme;
    private final String proof;

    private SignIn(String scheme, String proof) {
        this.scheme = scheme;
        this.proof = proof;
    }

    /**
     * Returns credentials for an access token printed by {@code latchkey tokens create}.
     *
     * @throws IllegalArgumentException if the text is not an access token
     */
    public static SignIn token(String text) {
        String token = text.strip();
        if (!token.startsWith("lk_")) {
            throw new IllegalArgumentException("an access token must start with lk_");
        }
        return new SignIn(USERS, token);
    }

    /**
     * Returns credentials for a Latchkey user.
     *
     * @throws IllegalArgumentException if the user name is empty or contains a colon
     */
    public static SignIn password(String user, String password) {
        return new SignIn(USERS, pair(user, password));
    }

    /**
     * Returns credentials for ZooKeeper's {@code digest} scheme ({@code addauth digest}), for a user named in ACLs or
     * the super user.
     *
     * @throws IllegalArgumentException if the user name is empty or contains a colon
     */
    public static SignIn digest(String user, String password) {
        return new SignIn(DIGEST, pair(user, password));
    }

    private static String pair(String user, String password) {
        if (user.isEmpty() || user.indexOf(':') >= 0) {
            throw new IllegalArgumentException("a user name must not be empty or contain a colon");
        }
        return user + ":" + password;
    }

    /** Returns the authentication scheme, which determines how the servers interpret {@link #proof}. */
    public String scheme() {
        return scheme;
    }

    /** Returns the bytes that are sent to the server. */
    public byte[] proof() {
        return proof.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a description that omits the secret. */
    @Override
    public String toString() {
        int end = proof.startsWith("lk_") ? proof.indexOf('_', 3) : proof.indexOf(':');
        return end < 0 ? "credentials" : proof.substring(0, end);
    }
}
