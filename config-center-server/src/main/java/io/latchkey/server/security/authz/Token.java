package io.latchkey.server.security.authz;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What an application sends in place of a name and a password. The server keeps only a hash of its secret.
 *
 * @param id names the token in lists and records
 * @param name of the application that uses it, for people
 * @param user the user whom it signs in, with the roles that the user has at that time; empty if the token has roles of
 *             its own
 * @param hash as {@link TokenFormat#hash} makes it
 * @param madeBy who has made it
 * @param source id of the token with which this one ends, since it was made with that; empty if there is none
 * @param expiresMs since 1970; 0 if it does not
 * @param ended whether the leader has decided that the token has expired
 */
public record Token(
        String id,
        String name,
        String user,
        String hash,
        List<String> roles,
        String madeBy,
        String source,
        long madeMs,
        long expiresMs,
        boolean ended) {
    /** More than clocks jump as a rule: by some hours, or by a day. */
    private static final long JUMP_MS = TimeUnit.HOURS.toMillis(25);

    private static final long SHOWN_MS = TimeUnit.DAYS.toMillis(30);

    public Token {
        roles = List.copyOf(roles);
    }

    /**
     * Whether nobody can sign in with the token any more. The leader decides this, since the clocks of other servers
     * may be wrong. A leader of an earlier release does not decide it, so without it the token ends a day later.
     */
    boolean isExpired(long nowMs) {
        return ended || (expiresMs != 0 && nowMs - JUMP_MS >= expiresMs);
    }

    /** Whether the leader has to end the token now. */
    boolean isDue(long nowMs) {
        return !ended && expiresMs != 0 && nowMs >= expiresMs;
    }

    /** Whether the token expired so long ago that nobody needs to see it in the list. */
    public boolean isOld(long nowMs) {
        return ended && nowMs - SHOWN_MS >= expiresMs;
    }

    public Token end(long nowMs) {
        long endedMs = expiresMs == 0 ? nowMs : Math.min(nowMs, expiresMs);
        return new Token(id, name, user, hash, roles, madeBy, source, madeMs, endedMs, true);
    }
}
