package io.latchkey.server.security.authz;

/**
 * The authenticated identity behind a request. Permissions are looked up per request, so that changes apply
 * immediately.
 *
 * @param name the user name or token ID; empty for all other kinds
 */
public record Identity(IdentityType kind, String name) {
    /** How the identity was authenticated. */
    public enum IdentityType {
        /** No users exist, so every client may do everything that does not require the admin key. */
        ANYBODY,
        /** Users exist, but the client is unauthenticated. */
        NOBODY,
        USER,
        TOKEN,
        /** Authenticated with the admin key stored on the server's host. */
        ADMIN_KEY
    }

    public static final Identity ANYBODY = new Identity(IdentityType.ANYBODY, "");
    public static final Identity NOBODY = new Identity(IdentityType.NOBODY, "");
    public static final Identity ADMIN_KEY = new Identity(IdentityType.ADMIN_KEY, "");

    private static final String ADMIN_KEY_ID = "admin key";
    private static final String LEGACY_ADMIN_KEY_ID = "administrator's key";

    public static Identity user(String name) {
        return new Identity(IdentityType.USER, name);
    }

    public static Identity token(String id) {
        return new Identity(IdentityType.TOKEN, id);
    }

    /** Returns the user, token or admin key with this {@link #id}. */
    public static Identity parse(String id) {
        String prefix = token("").id();
        if (id.startsWith(prefix)) {
            return token(id.substring(prefix.length()));
        }
        return canonicalId(id).equals(ADMIN_KEY_ID) ? ADMIN_KEY : user(id);
    }

    /**
     * Returns the current {@link #id} for one that any release has stored. Call it before comparing a stored identity.
     * No user can have the legacy ID, because user names contain no spaces.
     */
    public static String canonicalId(String stored) {
        return stored.equals(LEGACY_ADMIN_KEY_ID) ? ADMIN_KEY_ID : stored;
    }

    /**
     * Returns the identifier that tokens, drafts, settings and audit records store. It is part of the data format,
     * so it must never be reworded.
     */
    public String id() {
        return switch (kind) {
            case ANYBODY -> "anybody";
            case NOBODY -> "nobody";
            case USER -> name;
            case TOKEN -> "token " + name;
            case ADMIN_KEY -> ADMIN_KEY_ID;
        };
    }

    /** Returns the {@link #id}. */
    @Override
    public String toString() {
        return id();
    }
}
