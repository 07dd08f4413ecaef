package io.latchkey.server.security.account;

/** Thrown when a change to users, roles or tokens is rejected. The message gives the reason and the fix. */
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

    /** Returns whether the cause is a user, role or token that does not exist. */
    public boolean isMissing() {
        return missing;
    }
}
