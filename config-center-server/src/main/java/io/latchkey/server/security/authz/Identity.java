package io.latchkey.server.security.authz;

/**
 * Who sends a request, as it was proved. The rights are looked up with each request, so that changed rights count at
 * once.
 *
 * @param name of a user, or the id of a token; empty for all others
 */
public record Identity(Kind kind, String name) {
    /** How it was proved. */
    public enum Kind {
        /**
         * There are no users. Then everybody who reaches the server may do everything, except what needs the
         * admin key.
         */
        ANYBODY,
        /** Nobody has signed in, though there are users. */
        NOBODY,
        USER,
        TOKEN,
        /** Proved by the key that lies on the server's machine. */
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

    /** As answers and records name it. */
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
