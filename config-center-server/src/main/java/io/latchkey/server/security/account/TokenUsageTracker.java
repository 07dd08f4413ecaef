package io.latchkey.server.security.account;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the days on which tokens are used. Each server batches its observations once a minute and writes each token
 * at most once a day. Recording a use is thread-safe.
 */
public final class TokenUsageTracker {
    private static final Logger log = LoggerFactory.getLogger(TokenUsageTracker.class);
    private static final int TOKENS_MAX = 20_000;

    private final Map<String, Long> days = new ConcurrentHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();

    public TokenUsageTracker() {}

    /**
     * Records that a credential was presented or is still in use by a connection. Ignores credentials other than
     * tokens.
     */
    public void recordUse(Authentication authentication, long nowMs) {
        if (authentication.credentialType() != Authentication.CredentialType.TOKEN) {
            return;
        }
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

    /**
     * The usage data stored in a tree.
     *
     * @param sinceDay the epoch day on which tracking started, or 0 if it has not
     * @param days the day of last use, by token ID
     */
    public record UsageData(long sinceDay, Map<String, Long> days) {
        /** A single znode holds all tokens, because earlier releases would audit each change to a child znode. */
        static final String NAME = "uses";

        private static final String PATH = AccessStore.ROOT + "/" + NAME;
        private static final String SINCE = "since";
        private static final String DAYS = "days";

        public static UsageData readFrom(DataTree tree) {
            JsonObject json = Objects.requireNonNullElseGet(AccessStore.json(tree.node(PATH)), JsonObject::new);
            Map<String, Long> days = new HashMap<>();
            JsonObject stored = json.getJsonObject(DAYS, new JsonObject());
            stored.fieldNames().forEach(id -> days.put(id, stored.getLong(id)));
            return new UsageData(json.getLong(SINCE, 0L), days);
        }

        /**
         * Returns a copy with the later uses added and deleted tokens removed.
         *
         * @param today the start of tracking for data not recorded before; if there are more tokens than fit, none may
         *     be reported as unused
         */
        UsageData with(Map<String, Long> later, AccessPolicy policy, long today) {
            Map<String, Long> all = new HashMap<>(days);
            later.forEach((id, day) -> all.merge(id, day, Math::max));
            all.keySet().removeIf(id -> policy.token(id) == null);
            boolean tooMany = all.size() > TOKENS_MAX;
            if (tooMany) {
                all.keySet()
                        .retainAll(
                                all.keySet().stream().sorted().limit(TOKENS_MAX).toList());
            }
            return new UsageData(sinceDay == 0 || tooMany ? today : sinceDay, all);
        }

        byte[] encode() {
            JsonObject stored = new JsonObject();
            days.keySet().stream().sorted().forEach(id -> stored.put(id, days.get(id)));
            return AccessStore.bytes(new JsonObject().put(SINCE, sinceDay).put(DAYS, stored));
        }

        /** Returns the number of days for which the token is known to have been unused. */
        public long unusedDays(Token token, long today) {
            long made = TimeUnit.MILLISECONDS.toDays(token.madeMs());
            long last = Math.max(days.getOrDefault(token.id(), 0L), Math.max(made, sinceDay));
            return sinceDay == 0 ? 0 : Math.max(0, today - last);
        }
    }

    /** Finds tokens that may no longer be needed. */
    public static final class UnusedTokenFinder {
        /** A user without an SSO sign-in for this many days is presumed to have left. */
        private static final int INACTIVE_DAYS = 90;

        private final TokenLineage families;
        private final TokenUsageTracker.UsageData uses;
        private final long nowMs;

        /** @param policy the policy of that tree */
        public UnusedTokenFinder(DataTree tree, AccessPolicy policy, long nowMs) {
            this.families = new TokenLineage(policy);
            this.uses = TokenUsageTracker.UsageData.readFrom(tree);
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
}
