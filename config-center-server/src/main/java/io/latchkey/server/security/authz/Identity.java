package io.latchkey.server.security.authz;

/**
 * The authenticated identity behind a request. Permissions are looked up per request, so that changes apply
 * immediately.
 *
 * @param name the user name or token ID; empty for all other kinds
 */
public record Identity(Kind kind, String name) {
    /** How the identity was authenticated. */
    public enum Kind {
        /** No users exist, so every client may do everything that does not require the admin key. */
        ANYBODY,
        /** Users exist, but the client is unauthenticated. */
        NOBODY,
        USER,
        TOKEN,
        /** Authenticated with the admin key stored on the server's host. */
        ADMIN_KEY
    }

    public static final Identity ANYBODY = new Identity(Kind.ANYBODY, "");
    public static final Identity NOBODY = new Identity(Kind.NOBODY, "");
    public static final Identity ADMIN_KEY = new Identity(Kind.ADMIN_KEY, "");

    public static Identity user(String name) {
        return new Identity(Kind.USER, name);
    }

    public static Identity token(String id) {
        return new Identity(Kind.TOKEN, id);
    }

    /** Returns the name used in responses and audit records. */
    @Override
    public String toString() {
        return switch (kind) {
            case ANYBODY -> "anybody";
            case NOBODY -> "nobody";
            case USER -> name;
            case TOKEN -> "token " + name;
            case ADMIN_KEY -> "admin key";
        };
    }
}
