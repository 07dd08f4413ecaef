package io.latchkey.server.http.admin;

import io.latchkey.server.api.access.TokenLifetime;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.PreviousSecret;
import io.latchkey.server.security.authz.Token;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The requested lifetime of a new secret. A token cannot outlive its parent. A user's application tokens are not
 * limited by the login used to create them.
 *
 * @param ms 0 if unspecified, or {@link #ENDLESS} for a non-expiring token
 */
record RequestedLifetime(long ms) {

    private static final long ENDLESS = Long.MAX_VALUE;
    static final long MAX_MS = TimeUnit.DAYS.toMillis(TokenLifetimePolicy.DAYS_MAX);
    /** A lifetime that exceeds the limit by at most this much is clamped, to allow for request latency. */
    private static final long CLAMP_TOLERANCE_MS = TimeUnit.MINUTES.toMillis(1);

    /**
     * The life that a request asks for.
     *
     * @param personal whether the token is for its creator; an excessive lifetime is then shortened, because the CLI requests the
     *     same lifetime from every server
     * @throws ProblemException if this server does not allow such a lifetime
     */
    static RequestedLifetime fromRequest(TokenLifetime body, TokenLifetimePolicy lives, boolean personal) {
        long ms = body.expiresInMs();
        boolean never = body.neverExpires();
        if (ms < 0 || ms > MAX_MS) {
            throw ProblemException.badRequest("\"expiresInMs\" must be a duration of at most " + MAX_MS
                    + " ms; omit it to use the default lifetime");
        } else if (never && ms != 0) {
            throw ProblemException.badRequest("\"expiresInMs\" and \"neverExpires\" are mutually exclusive");
        }
        long wishedMs = never ? ENDLESS : ms;
        if (personal || wishedMs <= lives.maxLifetimeMs()) {
            return new RequestedLifetime(Math.min(wishedMs, lives.maxLifetimeMs()));
        }
        throw ProblemException.conflict("the token lifetime must not exceed " + lives.daysMax()
                + " days (http.tokenDaysMax); request a shorter lifetime, or omit it to use the default");
    }

    /**
     * Returns the expiry time of a new token, or 0 if it does not expire.
     *
     * @param limitMs see {@link #limitMs}
     * @throws ProblemException if the requested lifetime exceeds the limit
     */
    long untilMs(long defaultMs, long limitMs, long nowMs) {
        long lifeMs = ms == 0 ? defaultMs : ms;
        long wishedEndMs = lifeMs == ENDLESS ? ENDLESS : nowMs + lifeMs;
        if (wishedEndMs <= limitMs) {
            return lifeMs == ENDLESS ? 0 : wishedEndMs;
        } else if (isExact() && wishedEndMs > limitMs + CLAMP_TOLERANCE_MS) {
            throw ProblemException.outlivesCreator(Math.max(1, limitMs - nowMs));
        }
        return limitMs;
    }

    /** Like {@link #untilMs} for a rotation, whose default is the token's previous lifetime. */
    long rotatedUntilMs(Token token, TokenLifetimePolicy lives, long limitMs, long nowMs) {
        long previousMs = token.expiresMs() == 0 ? ENDLESS : token.expiresMs() - token.issuedMs();
        long defaultMs = previousMs > 0 ? Math.min(previousMs, lives.maxLifetimeMs()) : lives.defaultLifetimeMs();
        long untilMs = untilMs(defaultMs, limitMs, nowMs);
        if (!isExact() && untilMs == limitMs && limitMs < Token.deadline(token.expiresMs())) {
            // A short-lived caller must not shorten the life of an application's token by accident.
            throw ProblemException.conflict("the rotation would shorten the life of token " + token.id()
                    + ", which must not outlive its parent or your own token (" + Instant.ofEpochMilli(limitMs)
                    + "); rotate the parent first, authenticate as a user, or request a shorter lifetime explicitly");
        }
        return untilMs;
    }

    private boolean isExact() {
        return ms != 0 && ms != ENDLESS;
    }

    /**
     * Returns the time that a token must not outlive, or {@link Long#MAX_VALUE}.
     *
     * @param parentId the token that limits it, or empty. A caller with its previous secret is limited by the overlap
     */
    static long limitMs(AccessPolicy policy, String parentId, Authentication caller) {
        Token parent = policy.token(parentId);
        if (parent == null) {
            return ENDLESS;
        }
        PreviousSecret presented =
                parent.equals(caller.token(policy)) ? parent.previousSecret(caller.secretVersion()) : null;
        return presented == null ? Token.deadline(parent.expiresMs()) : presented.untilMs();
    }
}
