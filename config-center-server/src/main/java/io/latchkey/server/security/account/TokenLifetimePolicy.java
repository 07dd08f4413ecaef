package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.OidcUser;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.User;
import java.util.concurrent.TimeUnit;

/**
 * How long tokens live.
 *
 * @param days of a new token whose maker does not say how long
 * @param daysMax of any new token; 0 if its maker may choose, and also make one without an end
 * @param unseenDays after which people of the company's provider have to sign in there again, or lose their own tokens;
 *     0 for never
 */
public record TokenLifetimePolicy(int days, int daysMax, int unseenDays) {
    /** More than any certificate lives. */
    public static final int DAYS_MAX = 3_650;

    public static final TokenLifetimePolicy USUAL = new TokenLifetimePolicy(365, 0, 7);

    /** Of a token whose maker does not say how long. */
    public long usualMs() {
        return Math.min(TimeUnit.DAYS.toMillis(days), longestMs());
    }

    /**
     * When a token ends as things are, since 1970; 0 if it does not. The end of somebody's own token moves with each
     * sign-in of his with the company's provider.
     */
    public long endMs(Token token, AccessPolicy rights) {
        User user = rights.user(token.user());
        OidcUser person = user == null ? null : user.person();
        if (token.ended() || person == null || person.seenDay() == 0 || unseenDays == 0) {
            return token.expiresMs();
        }
        long unseenMs = TimeUnit.DAYS.toMillis(person.seenDay() + unseenDays + 1);
        return token.expiresMs() == 0 ? unseenMs : Math.min(unseenMs, token.expiresMs());
    }

    /** {@link Long#MAX_VALUE} if a token needs no end. */
    public long longestMs() {
        return daysMax == 0 ? Long.MAX_VALUE : TimeUnit.DAYS.toMillis(daysMax);
    }
}
