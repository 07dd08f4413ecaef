package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The usage data stored in a tree.
 *
 * @param sinceDay the epoch day on which tracking started, or 0 if it has not
 * @param days the day of last use, by token ID
 */
public record UsageData(long sinceDay, Map<String, Long> days) {
    /** A single znode holds all tokens. */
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
     * @param today the start of tracking for data not recorded before; if there are more valid tokens than fit, none may
     *     be reported as unused
     */
    UsageData with(Map<String, Long> later, AccessPolicy policy, long today) {
        Map<String, Long> all = new HashMap<>(days);
        later.forEach((id, day) -> all.merge(id, day, Math::max));
        all.keySet().removeIf(id -> policy.token(id) == null);
        // Ended tokens are dropped first, so that they do not restart the tracking of valid ones.
        List<Token> dropped = all.keySet().stream()
                .map(id -> Objects.requireNonNull(policy.token(id)))
                .sorted(Comparator.comparing(Token::ended).thenComparing(Token::id))
                .skip(TokenUsageTracker.TOKENS_MAX)
                .toList();
        dropped.forEach(token -> all.remove(token.id()));
        boolean tooMany = dropped.stream().anyMatch(token -> !token.ended());
        return new UsageData(sinceDay == 0 || tooMany ? today : sinceDay, all);
    }

    byte[] encode() {
        JsonObject stored = new JsonObject();
        days.keySet().stream().sorted().forEach(id -> stored.put(id, days.get(id)));
        return AccessStore.bytes(new JsonObject().put(SINCE, sinceDay).put(DAYS, stored));
    }

    /** Returns the number of days for which the token is known to have been unused. */
    public long unusedDays(Token token, long today) {
        long createdDay = TimeUnit.MILLISECONDS.toDays(token.madeMs());
        long last = Math.max(days.getOrDefault(token.id(), 0L), Math.max(createdDay, sinceDay));
        return sinceDay == 0 ? 0 : Math.max(0, today - last);
    }
}
