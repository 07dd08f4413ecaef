package io.latchkey.server.security.account;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.RequestAttribution;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the days on which tokens are used. Each server batches its observations once a minute and writes each token
 * at most once a day. Recording a use is thread-safe.
 */
public final class TokenUsageTracker {
    private static final Logger log = LoggerFactory.getLogger(TokenUsageTracker.class);
    static final int TOKENS_MAX = 20_000;

    private final Map<String, Long> days = new ConcurrentHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final PreviousSecretTracker previousSecrets = new PreviousSecretTracker();

    public TokenUsageTracker() {}

    PreviousSecretTracker previousSecrets() {
        return previousSecrets;
    }

    /**
     * Records that a credential was presented or is still in use by a connection. Ignores credentials other than
     * tokens.
     */
    public void recordUse(Authentication authentication, long nowMs) {
        if (authentication.credentialType() != Authentication.CredentialType.TOKEN) {
            return;
        }
        previousSecrets.recordUse(authentication, nowMs);
        long today = TimeUnit.MILLISECONDS.toDays(nowMs);
        Long known = days.get(authentication.detail());
        if (known == null || known < today) {
            if (days.size() >= TOKENS_MAX) {
                days.clear(); // Many are obsolete, and the rest are recorded again on their next use.
            }
            days.put(authentication.detail(), today);
            changed.set(true);
        }
    }

    /** Returns the epoch day of a token's last use on this server, which may not be written yet, or 0. */
    long lastUseDay(String tokenId) {
        return days.getOrDefault(tokenId, 0L);
    }

    /** Writes the new observations. Call on the view's event loop. */
    public Future<?> flush(LocalTreeView view) {
        if (!view.state().serving() || !changed.compareAndSet(true, false)) {
            return Future.succeededFuture();
        }
        Map<String, Long> noted = Map.copyOf(days);
        return new AccessWriter(view)
                .perform(RequestAttribution.SERVER, change -> change.recordTokenUsage(noted))
                .onFailure(e -> {
                    changed.set(true);
                    log.debug("cannot record token usage; will retry: {}", e.toString());
                });
    }
}
