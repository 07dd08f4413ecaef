package io.latchkey.server.webhook;

import io.latchkey.server.config.release.Approval;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * An event in one namespace. It names keys, and never contains their values.
 *
 * @param summary what happened, such as "release 7 published"
 * @param keys the affected keys, or the first of them
 * @param keyCount the number of all affected keys
 * @param details the fields that are specific to the type
 */
public record WebhookEvent(
        EventType type,
        String namespace,
        String summary,
        String author,
        String comment,
        List<String> keys,
        int keyCount,
        JsonObject details) {
    // These limits bound the memory of a full queue.
    private static final int KEYS_BYTES_MAX = 2_000;
    private static final int COMMENT_CHARS_MAX = 500;
    private static final int TEXT_CHARS_MAX = 300;

    private static final int KEYS_IN_TEXT_MAX = 3;

    /** Returns the request body in the standard format. */
    byte[] encode(long timeMs) {
        JsonObject data = new JsonObject()
                .put("namespace", namespace)
                .mergeIn(details)
                .put("author", author)
                .put("comment", truncate(comment, COMMENT_CHARS_MAX))
                .put("keys", firstKeys())
                .put("keyCount", keyCount);
        return envelope(type.externalName(), timeMs, text(), data);
    }

    /** @param text a one-line summary, in the field that the incoming webhooks of chat tools display */
    static byte[] envelope(String type, long timeMs, String text, JsonObject data) {
        return new JsonObject()
                .put("type", type)
                .put("timestamp", Instant.ofEpochMilli(timeMs).toString())
                .put("text", text)
                .put("data", data)
                .toBuffer()
                .getBytes();
    }

    private JsonArray firstKeys() {
        JsonArray first = new JsonArray();
        int bytes = 0;
        for (String key : keys) {
            bytes += key.getBytes(StandardCharsets.UTF_8).length + "\"\",".length();
            if (bytes > KEYS_BYTES_MAX) {
                break;
            }
            first.add(key);
        }
        return first;
    }

    private String text() {
        List<String> named = keys.subList(0, Math.min(keys.size(), KEYS_IN_TEXT_MAX));
        String more = keyCount > named.size() ? " and " + (keyCount - named.size()) + " more" : "";
        String text = namespace + ": " + summary + " (" + author + "): " + String.join(", ", named) + more;
        // Chat tools interpret text in angle brackets as mentions and links.
        return (truncate(text, TEXT_CHARS_MAX) + bypass()).replaceAll("[<>\\p{Cntrl}]", " ");
    }

    private String bypass() {
        Approval approval = Approval.decode(details, "");
        return !approval.isOverridden()
                ? ""
                : "; " + (details.getBoolean("reviewBypassed", true) ? "review" : "rollout") + " bypassed by "
                        + approval.overriddenBy();
    }

    private static String truncate(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max)) + "...";
    }
}
