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
 * Notes on which days tokens are used: one server for all that it hears of in a minute, and each token once a day. Any
 * thread may note a use.
 */
public final class TokenUsageTracker {
    private static final Logger log = LoggerFactory.getLogger(TokenUsageTracker.class);
    private static final int TOKENS_MAX = 20_000;

    private final Map<String, Long> days = new ConcurrentHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();

    public TokenUsageTracker() {}

    /** Somebody shows this proof, or is still connected by it; nothing happens if it is no token. */
    public void used(Authentication proof, long nowMs) {
        if (proof.means() != Authentication.Means.TOKEN) {
            return;
        }
        long today = TimeUnit.MILLISECONDS.toDays(nowMs);
        Long known = days.get(proof.detail());
        if (known == null || known < today) {
            if (days.size() >= TOKENS_MAX) {
                days.clear(); // many are gone; the others are noted again when they are used
            }
            days.put(proof.detail(), today);
            changed.set(true);
        }
    }

    /** Writes what is new. On the view's loop. */
    public Future<?> flush(LocalTreeView view) {
        if (!view.state().serving() || !changed.compareAndSet(true, false)) {
            return Future.succeededFuture();
        }
        Map<String, Long> noted = Map.copyOf(days);
        return new AccessWriter(view)
                .perform(RequestAttribution.SERVER, change -> change.noteUses(noted))
                .onFailure(e -> {
                    changed.set(true);
                    log.debug("cannot record token usage; will retry: {}", e.toString());
                });
    }

    /**
     * What a tree knows of it.
     *
     * @param sinceDay on which the servers have begun to note uses, counted from 1970; 0 if they have not
     * @param days on which tokens were used last, by their ids
     */
    public record Noted(long sinceDay, Map<String, Long> days) {
        /**
         * One node for all: servers of earlier releases would record each change of a node below it in the audit trail.
         */
        static final String NAME = "uses";

        private static final String PATH = AccessStore.ROOT + "/" + NAME;
        private static final String SINCE = "since";
        private static final String DAYS = "days";

        public static Noted in(DataTree tree) {
            JsonObject json = Objects.requireNonNullElseGet(AccessStore.json(tree.node(PATH)), JsonObject::new);
            Map<String, Long> days = new HashMap<>();
            JsonObject stored = json.getJsonObject(DAYS, new JsonObject());
            stored.fieldNames().forEach(id -> days.put(id, stored.getLong(id)));
            return new Noted(json.getLong(SINCE, 0L), days);
        }

        /**
         * The same with later uses, and without tokens that are gone.
         *
         * @param today for what was not noted before; if there are more tokens than there is room for, nobody may say
         *     of one that it was not used
         */
        Noted with(Map<String, Long> later, AccessPolicy rights, long today) {
            Map<String, Long> all = new HashMap<>(days);
            later.forEach((id, day) -> all.merge(id, day, Math::max));
            all.keySet().removeIf(id -> rights.token(id) == null);
            boolean tooMany = all.size() > TOKENS_MAX;
            if (tooMany) {
                all.keySet()
                        .retainAll(
                                all.keySet().stream().sorted().limit(TOKENS_MAX).toList());
            }
            return new Noted(sinceDay == 0 || tooMany ? today : sinceDay, all);
        }

        byte[] encode() {
            JsonObject stored = new JsonObject();
            days.keySet().stream().sorted().forEach(id -> stored.put(id, days.get(id)));
            return AccessStore.bytes(new JsonObject().put(SINCE, sinceDay).put(DAYS, stored));
        }

        /** For how many days nobody has used a token, as far as the servers know. */
        public long unusedDays(Token token, long today) {
            long made = TimeUnit.MILLISECONDS.toDays(token.madeMs());
            long last = Math.max(days.getOrDefault(token.id(), 0L), Math.max(made, sinceDay));
            return sinceDay == 0 ? 0 : Math.max(0, today - last);
        }
    }

    /** Tells which tokens nobody may need any more. */
    public static final class TokenCensus {
        /** Whom the company's provider has not let in for so long is taken for gone. */
        private static final int GONE_DAYS = 90;

        private final TokenLineage families;
        private final TokenUsageTracker.Noted uses;
        private final long nowMs;

        /** @param rights of that tree */
        public TokenCensus(DataTree tree, AccessPolicy rights, long nowMs) {
            this.families = new TokenLineage(rights);
            this.uses = TokenUsageTracker.Noted.in(tree);
            this.nowMs = nowMs;
        }

        /**
         * What is known of a token.
         *
         * @param lastUsedMs the beginning of the day on which it was used last, since 1970; null if no use was noted
         * @param unusedDays for how many days nobody has used it; 0 if the servers don't know it yet
         * @param makerGone whether who has made it can't sign in any more, or has not done so for long
         */
        public record State(@Nullable Long lastUsedMs, long unusedDays, boolean makerGone) {}

        public State of(Token token) {
            Long day = uses.days().get(token.id());
            return new State(
                    day == null ? null : TimeUnit.DAYS.toMillis(day),
                    uses.unusedDays(token, TimeUnit.MILLISECONDS.toDays(nowMs)),
                    families.isOrphan(token, nowMs, GONE_DAYS));
        }
    }
}
