package io.latchkey.server.security.account;

/** A change of users, roles or tokens that can't be made; the message says why, and what to do. */
public final class AccessRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean missing;

    private AccessRefusal(String message, boolean missing) {
        super(message, null, false, false);
        this.missing = missing;
    }

    static AccessRefusal missing(String message) {
        return new AccessRefusal(message, true);
    }

    public static AccessRefusal conflict(String message) {
        return new AccessRefusal(message, false);
    }

    /** Whether the reason is that a user, role or token does not exist. */
    public boolean isMissing() {
        return missing;
    }
}
