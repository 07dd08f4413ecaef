package io.latchkey.server.security.authz;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An access token, which an application sends instead of a name and password. The server stores only a hash of its
 * secret.
 *
 * @param id identifies the token in lists and audit records
 * @param name the display name of the application
 * @param user the user that the token authenticates, with that user's current roles; empty if the token has its own
 *     roles
 * @param hash the result of {@link TokenFormat#hash}
 * @param madeBy the creator's {@link Identity#id}
 * @param source the ID of the parent token, with which this one ends; empty if there is none
 * @param expiresMs the expiry time in epoch milliseconds, or 0 for none
 * @param ended whether the leader has declared the token expired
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
    /** Exceeds typical clock jumps of a few hours or a day. */
    private static final long JUMP_MS = TimeUnit.HOURS.toMillis(25);

    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(30);

    public Token {
        roles = List.copyOf(roles);
        madeBy = Identity.canonicalId(madeBy);
    }

    /**
     * Returns whether the token can no longer authenticate. The leader decides this, because other servers' clocks may
     * be wrong. A leader on an earlier release does not, in which case the token expires a day later.
     */
    public boolean isExpired(long nowMs) {
        return ended || (expiresMs != 0 && nowMs - JUMP_MS >= expiresMs);
    }

    /** Returns whether the leader must end the token now. */
    boolean isDue(long nowMs) {
        return !ended && expiresMs != 0 && nowMs >= expiresMs;
    }

    /** Returns whether the token expired so long ago that it need no longer be listed. */
    public boolean isPastRetention(long nowMs) {
        return ended && nowMs - RETENTION_MS >= expiresMs;
    }

    public Token end(long nowMs) {
        long endedMs = expiresMs == 0 ? nowMs : Math.min(nowMs, expiresMs);
        return new Token(id, name, user, hash, roles, madeBy, source, madeMs, endedMs, true);
    }
}
