package io.latchkey.server.security.authz;

/**
 * A browser session. The browser holds the secret, whose hash is the session's znode name.
 *
 * @param passwordMark a fingerprint of the password at sign-in; a password change ends the session
 * @param untilMs the expiry time, in epoch milliseconds
 * @param idles whether the idle timeout applies. Use is written to the znode, so its modification time is the time of
 *     last use. False for sessions from earlier releases, which did not record use
 */
public record LoginSession(String user, String passwordMark, long untilMs, boolean idles) {
    /** Creates a session for the user's current state. */
    public static LoginSession of(User user, long untilMs) {
        return new LoginSession(user.name(), passwordFingerprint(user), untilMs, true);
    }

    boolean isOf(User now) {
        return passwordMark.equals(passwordFingerprint(now));
    }

    /** Returns a fingerprint that changes with the password without revealing anything about it. */
    private static String passwordFingerprint(User user) {
        return TokenFormat.hash(String.valueOf(user.password()));
    }
}
