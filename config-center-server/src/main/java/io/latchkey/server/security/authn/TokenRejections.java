package io.latchkey.server.security.authn;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Counts and logs the clients of all ports that are locked out by an outdated access token. Thread-safe. */
public final class TokenRejections {
    private final AtomicLong expired = new AtomicLong();
    private final AtomicLong wrongSecrets = new AtomicLong();
    private final ReentrantLock logLock = new ReentrantLock();
    private final RateLimitedLogger log = new RateLimitedLogger(TokenRejections.class);

    TokenRejections() {}

    /**
     * Like {@link AccessPolicy#authenticate}, but records a rejection.
     *
     * @param policy the policy that makes the final decision
     */
    public @Nullable Authentication authenticate(
            AccessPolicy policy, TokenFormat presented, String address, long nowMs) {
        Authentication accepted = policy.authenticate(presented, nowMs);
        Token token = policy.token(presented.id());
        if (accepted != null || (token == null && policy.isOpen())) {
            return accepted;
        }
        if (token == null) {
            warn("unknown", presented.id(), address, "it is revoked or unknown; give the client a valid token");
        } else if (token.secretVersion(presented).isEmpty()) {
            wrongSecrets.incrementAndGet();
            warn(
                    "secret",
                    token,
                    address,
                    "the secret was replaced by a rotation, or is wrong; deploy the current secret");
        } else if (token.isExpired(nowMs)) {
            recordExpired(token, address);
        }
        return null;
    }

    /** Records that a client has proven its possession of an expired token. */
    public void recordExpired(Token token, String address) {
        expired.incrementAndGet();
        String advice = token.user().isEmpty()
                ? "run 'latchkey tokens rotate " + token.id() + "'"
                : "its user must sign in again";
        warn("expired", token, address, "it expired at " + Instant.ofEpochMilli(token.expiresMs()) + "; " + advice);
    }

    private void warn(String kind, Token token, String address, String reason) {
        warn(kind, token.id() + " (" + token.name() + ")", address, reason);
    }

    private void warn(String kind, String token, String address, String reason) {
        logLock.lock();
        try {
            log.warn(kind, "rejected access token " + token + " from " + address + ": " + reason);
        } finally {
            logLock.unlock();
        }
    }

    public long expired() {
        return expired.get();
    }

    public long wrongSecrets() {
        return wrongSecrets.get();
    }
}
