package io.latchkey.server.security.authz;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A user who signs in through the identity provider.
 *
 * @param names the user names and verified email addresses that the provider has reported
 * @param seenDay the epoch day of the last SSO sign-in, or 0 if an earlier release did not record it
 */
public record OidcUser(ProviderAccount account, List<String> names, long seenDay) {
    private static final int NAMES_MAX = 20;

    public OidcUser {
        names = List.copyOf(names);
    }

    /** Returns whether the last SSO sign-in was more than {@code days} days ago. */
    boolean isInactive(long nowMs, int days) {
        return seenDay > 0 && TimeUnit.MILLISECONDS.toDays(nowMs) > seenDay + days;
    }

    /**
     * Returns this user updated with a new sign-in. Old names are kept, so that a rename does not create a different
     * person.
     */
    public OidcUser withSignIn(OidcUser now) {
        Set<String> all = new LinkedHashSet<>(names);
        all.addAll(now.names);
        return new OidcUser(account, all.stream().limit(NAMES_MAX).toList(), Math.max(seenDay, now.seenDay));
    }
}
