package io.latchkey.server.security.authz;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Somebody who signs in with the company's provider.
 *
 * @param names what the provider has called this person: user names and confirmed e-mail addresses
 * @param seenDay the day of the last sign-in there, counted from 1970; 0 if an earlier release has not noted it
 */
public record OidcUser(ProviderAccount account, List<String> names, long seenDay) {
    private static final int NAMES_MAX = 20;

    public OidcUser {
        names = List.copyOf(names);
    }

    /** Whether the provider has not let this person in for more than so many days. */
    boolean isUnseen(long nowMs, int days) {
        return seenDay > 0 && TimeUnit.MILLISECONDS.toDays(nowMs) > seenDay + days;
    }

    /** After another sign-in. Old names stay, so that nobody becomes somebody else by a new one. */
    public OidcUser seen(OidcUser now) {
        Set<String> all = new LinkedHashSet<>(names);
        all.addAll(now.names);
        return new OidcUser(account, all.stream().limit(NAMES_MAX).toList(), Math.max(seenDay, now.seenDay));
    }

    /**
     * Who somebody is at the company's provider. There a name may pass to somebody else; a subject never does.
     *
     * @param issuer the provider's address
     * @param subject what the provider calls the person, for programs
     */
    public record ProviderAccount(String issuer, String subject) {}
}
