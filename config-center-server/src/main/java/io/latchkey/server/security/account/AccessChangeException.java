package io.latchkey.server.security.account;

/** A change of users, roles or tokens that can't be made; the message says why, and what to do. */
public final class AccessChangeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean missing;

    private AccessChangeException(String message, boolean missing) {
        super(message, null, false, false);
        this.missing = missing;
    }

    static AccessChangeException missing(String message) {
        return new AccessChangeException(message, true);
    }

    public static AccessChangeException conflict(String message) {
        return new AccessChangeException(message, false);
    }

    /** Whether the reason is that a user, role or token does not exist. */
    public boolean isMissing() {
        return missing;
    }
}
