package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.OidcUser;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.User;
import java.util.concurrent.TimeUnit;

/**
 * The token lifetime policy.
 *
 * @param days the default lifetime of a new token
 * @param daysMax the maximum lifetime of a new token, or 0 to allow any, including non-expiring tokens
 * @param unseenDays the period within which SSO users must sign in again to keep their personal tokens, or 0 for no
 *     limit
 */
public record TokenLifetimePolicy(int days, int daysMax, int unseenDays) {
    /** Longer than the lifetime of any certificate. */
    public static final int DAYS_MAX = 3_650;

    public static final TokenLifetimePolicy USUAL = new TokenLifetimePolicy(365, 0, 7);

    /** Returns the default lifetime. */
    public long defaultLifetimeMs() {
        return Math.min(TimeUnit.DAYS.toMillis(days), maxLifetimeMs());
    }

    /**
     * Returns the token's current expiry time in epoch milliseconds, or 0 if it does not expire. Each SSO sign-in
     * extends the user's personal tokens.
     */
    public long effectiveExpiryMs(Token token, AccessPolicy policy) {
        User user = policy.user(token.user());
        OidcUser person = user == null ? null : user.person();
        long expiresMs = token.ended() ? token.expiresMs() : token.inheritedExpiryMs(policy);
        if (token.ended() || person == null || person.seenDay() == 0 || unseenDays == 0) {
            return expiresMs;
        }
        long unseenMs = TimeUnit.DAYS.toMillis(person.seenDay() + unseenDays + 1);
        return Math.min(unseenMs, Token.deadline(expiresMs));
    }

    /** Returns the maximum lifetime, or {@link Long#MAX_VALUE} if non-expiring tokens are allowed. */
    public long maxLifetimeMs() {
        return daysMax == 0 ? Long.MAX_VALUE : TimeUnit.DAYS.toMillis(daysMax);
    }
}
