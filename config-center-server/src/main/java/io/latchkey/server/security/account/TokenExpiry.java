package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PreviousSecret;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.DataTree;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The time at which a secret that applications use stops working. It is derived from the tree, so every server reports
 * the tokens of the whole cluster.
 *
 * @param previousSecret whether this is the end of a rotation's overlap instead of the token's expiry
 * @param atMs the time in epoch milliseconds
 * @param imminent whether an operator must act now
 */
public record TokenExpiry(Token token, boolean previousSecret, long atMs, boolean imminent) {
    /** Tokens with at most this lifetime are meant to expire. */
    private static final long SHORT_LIVED_MS = TimeUnit.DAYS.toMillis(1);

    private static final long NOTICE_MAX_MS = TimeUnit.DAYS.toMillis(14);

    /** The minimum notice for a token that has never been rotated. It spans a weekend. */
    private static final long FIRST_NOTICE_MIN_MS = TimeUnit.DAYS.toMillis(3);

    private static final long OVERLAP_NOTICE_MIN_MS = TimeUnit.HOURS.toMillis(1);

    /** The longest pause between two uses of a token that counts as in use. It covers a monthly job. */
    private static final long IDLE_DAYS_MAX = 31;

    /**
     * Returns the expiries of the application tokens that are in use: imminent ones first, and then by time.
     *
     * @param local this server's observations
     */
    public static List<TokenExpiry> ofTokensInUse(
            DataTree tree, AccessPolicy policy, TokenUsageTracker local, long nowMs) {
        UsageData usage = UsageData.readFrom(tree);
        PreviousSecretUses previousUses = PreviousSecretUses.readFrom(tree);
        long today = TimeUnit.MILLISECONDS.toDays(nowMs);
        List<TokenExpiry> found = new ArrayList<>();
        for (Token token : policy.tokens()) {
            if (token.ended() || !token.user().isEmpty()) {
                continue;
            }
            ofPreviousSecret(token, previousUses, nowMs).ifPresent(found::add);
            long expiresMs = token.inheritedExpiryMs(policy);
            long lifetimeMs = Math.max(expiresMs, token.expiresMs()) - token.issuedMs();
            long idleDays = today - Math.max(usage.days().getOrDefault(token.id(), 0L), local.lastUseDay(token.id()));
            if (lifetimeMs > SHORT_LIVED_MS && idleDays <= idleDaysMax(lifetimeMs)) {
                long noticeMs = Math.max(noticeMs(lifetimeMs), token.rotatedMs() == 0 ? FIRST_NOTICE_MIN_MS : 0);
                found.add(new TokenExpiry(token, false, expiresMs, expiresMs - nowMs <= noticeMs));
            }
        }
        found.sort(Comparator.comparing(TokenExpiry::imminent).reversed().thenComparingLong(TokenExpiry::atMs));
        return found;
    }

    /** Returns the first expiry among the previous secrets that are still in use. */
    private static Optional<TokenExpiry> ofPreviousSecret(Token token, PreviousSecretUses uses, long nowMs) {
        return token.previous().stream()
                .filter(secret -> isStillUsed(token, uses.lastUsedMs(token, secret), nowMs))
                .map(PreviousSecret::untilMs)
                .min(Comparator.naturalOrder())
                .map(untilMs -> {
                    long noticeMs = Math.max(noticeMs(untilMs - token.rotatedMs()), OVERLAP_NOTICE_MIN_MS);
                    return new TokenExpiry(token, true, untilMs, untilMs - nowMs <= noticeMs);
                });
    }

    /**
     * The tolerated pause grows with the time since the rotation. Clients that switch promptly then cause no lasting
     * warning, and a periodic job does not cause a flapping one.
     */
    private static boolean isStillUsed(Token token, long lastUsedMs, long nowMs) {
        return nowMs - lastUsedMs < Math.max(PreviousSecretUses.IN_USE_MS, (nowMs - token.rotatedMs()) / 4);
    }

    /** Proportional to the validity, so that a secret that is replaced on schedule never causes a warning. */
    private static long noticeMs(long validityMs) {
        return Math.min(NOTICE_MAX_MS, validityMs / 4);
    }

    private static long idleDaysMax(long lifetimeMs) {
        return Math.min(IDLE_DAYS_MAX, TimeUnit.MILLISECONDS.toDays(lifetimeMs / 3) + 1);
    }

    /** @param withName whether the reader may see the token's name in addition to its ID */
    public String warning(boolean withName) {
        String subject = "access token " + token.id() + (withName ? " (" + token.name() + ")" : "");
        Instant at = Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS);
        return previousSecret
                ? "the previous secret of " + subject + " is still in use and expires at " + at
                        + "; deploy the new secret to all instances"
                : subject + " is in use and expires at " + at + "; run 'latchkey tokens rotate " + token.id()
                        + "', or revoke it if it is obsolete";
    }
}
