package io.latchkey.server.security.authz;

/**
 * The time between signing in and signing out. The browser keeps the secret; the hash of the secret is the session's
 * name in the tree.
 *
 * @param passwordMark stands for the password that the session began with; a new password ends the session
 * @param untilMs since 1970
 * @param idles whether the session ends when nobody uses it. Each use is written to its node, so the last change of the
 *     node tells when the session was used. False for sessions of earlier releases, which did not write this
 */
public record LoginSession(String user, String passwordMark, long untilMs, boolean idles) {
    /** A session of the user as it is now. */
    public static LoginSession of(User user, long untilMs) {
        return new LoginSession(user.name(), mark(user), untilMs, true);
    }

    boolean isOf(User now) {
        return passwordMark.equals(mark(now));
    }

    /** Changes when the password changes, and tells nothing about it. */
    private static String mark(User user) {
        return TokenFormat.hash(String.valueOf(user.password()));
    }
}
