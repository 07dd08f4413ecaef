package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.zab.tree.DataTree;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds tokens that may no longer be needed. */
public final class UnusedTokenFinder {
    /** A user without an SSO sign-in for this many days is presumed to have left. */
    private static final int INACTIVE_DAYS = 90;

    private final TokenLineage families;
    private final UsageData uses;
    private final long nowMs;

    /** @param policy the policy of that tree */
    public UnusedTokenFinder(DataTree tree, AccessPolicy policy, long nowMs) {
        this.families = new TokenLineage(policy);
        this.uses = UsageData.readFrom(tree);
        this.nowMs = nowMs;
    }

    /**
     * The usage of a token.
     *
     * @param lastUsedMs the start of the day of last use in epoch milliseconds, or null if no use was recorded
     * @param unusedDays the days since its last use, or 0 if not yet known
     * @param makerGone whether its creator can no longer sign in or has long been inactive
     */
    public record TokenUsage(@Nullable Long lastUsedMs, long unusedDays, boolean makerGone) {}

    public TokenUsage of(Token token) {
        Long day = uses.days().get(token.id());
        return new TokenUsage(
                day == null ? null : TimeUnit.DAYS.toMillis(day),
                uses.unusedDays(token, TimeUnit.MILLISECONDS.toDays(nowMs)),
                families.isOrphan(token, nowMs, INACTIVE_DAYS));
    }
}
