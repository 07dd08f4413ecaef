package io.latchkey.server.security.authn;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.User;
import java.util.List;

/**
 * The last two SASL secrets that this process has seen for each user. Every SASL response is different, so only the
 * previous secret distinguishes a client with an outdated password from one that guesses. It never authenticates a
 * client. Thread-safe.
 */
public final class RecentSaslSecrets {
    private static final int USERS_MAX = 10_000;

    private final Cache<String, List<String>> secrets =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(USERS_MAX).build();

    RecentSaslSecrets() {}

    /** Remembers the secrets of the policy's users. */
    public void observe(AccessPolicy policy) {
        for (User user : policy.users()) {
            String secret = user.saslSecret();
            if (secret != null) {
                secrets.asMap()
                        .merge(
                                user.name(),
                                List.of(secret),
                                (seen, added) -> seen.contains(secret) ? seen : List.of(secret, seen.get(0)));
            }
        }
    }

    /** Returns whether the response was computed from a recent secret of its user. */
    public boolean matches(SaslDigest exchange, byte[] response) {
        List<String> seen = secrets.getIfPresent(SaslDigest.user(response));
        return seen != null && seen.stream().anyMatch(secret -> exchange.check(response, user -> secret) != null);
    }
}
