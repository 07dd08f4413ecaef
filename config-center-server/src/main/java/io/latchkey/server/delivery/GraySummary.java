package io.latchkey.server.delivery;

import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * A gray release without its values, as the history retains it.
 *
 * @param keys the first keys in order, within a size limit
 * @param keyCount the number of all keys
 * @param startZxid the transaction that started the gray release
 * @param startMs the time of that transaction, in milliseconds since the epoch
 * @param rollout the number of the rollout that controlled it, or 0
 */
public record GraySummary(
        int number,
        GrayTargeting audience,
        int priority,
        String author,
        String comment,
        List<String> keys,
        int keyCount,
        long startZxid,
        long startMs,
        int rollout) {
    private static final int KEY_CHARACTERS_MAX = 8_000;

    public GraySummary {
        keys = List.copyOf(keys);
    }

    static GraySummary of(GrayRelease release, ZNode node) {
        List<String> keys = new ArrayList<>();
        int characters = 0;
        for (GrayRelease.Item item : release.items()) {
            characters += item.key().key().length();
            if (characters > KEY_CHARACTERS_MAX) {
                break;
            }
            keys.add(item.key().key());
        }
        return new GraySummary(
                release.number(),
                release.audience(),
                release.priority(),
                release.author(),
                release.comment(),
                keys,
                release.items().size(),
                node.czxid(),
                node.ctime(),
                release.rollout());
    }

    static GraySummary decode(JsonObject json) {
        return new GraySummary(
                json.getInteger("number"),
                GrayTargeting.of(json),
                json.getInteger("priority"),
                json.getString("author"),
                json.getString("comment"),
                json.getJsonArray("keys").stream().map(String::valueOf).toList(),
                json.getInteger("keyCount"),
                json.getLong("startZxid"),
                json.getLong("startMs"),
                json.getInteger("rollout", 0));
    }

    JsonObject encode() {
        return audience.storedJson()
                .put("number", number)
                .put("priority", priority)
                .put("author", author)
                .put("comment", comment)
                .put("keys", new JsonArray(keys))
                .put("keyCount", keyCount)
                .put("startZxid", startZxid)
                .put("startMs", startMs)
                .put("rollout", rollout);
    }

    GraySummary withAudience(GrayTargeting other) {
        return new GraySummary(number, other, priority, author, comment, keys, keyCount, startZxid, startMs, rollout);
    }
}
