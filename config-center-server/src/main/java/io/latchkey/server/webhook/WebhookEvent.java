package io.latchkey.server.webhook;

import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.webhook.WebhookPayload;
import io.latchkey.server.config.Approval;
import io.vertx.core.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in one namespace. It names keys, and never contains their values.
 *
 * @param summary what happened, such as "release 7 published"
 * @param keys the affected keys, or the first of them
 * @param keyCount the number of all affected keys
 */
public record WebhookEvent(
        EventType type,
        String namespace,
        String summary,
        String author,
        String comment,
        List<String> keys,
        int keyCount,
        WebhookPayload.Subject subject,
        Approval approval) {
    // These limits bound the memory of a full queue.
    private static final int KEYS_BYTES_MAX = 2_000;
    private static final int COMMENT_CHARS_MAX = 500;
    private static final int TEXT_CHARS_MAX = 300;

    private static final int KEYS_IN_TEXT_MAX = 3;

    /** Returns the request body in the standard format. */
    byte[] encode(long timeMs) {
        WebhookPayload.Change change = new WebhookPayload.Change(
                namespace,
                subject,
                approval.names(),
                author,
                truncate(comment, COMMENT_CHARS_MAX),
                firstKeys(),
                keyCount);
        return envelope(type.externalName(), timeMs, text(), new WebhookPayload.Data(null, change));
    }

    static byte[] envelope(String type, long timeMs, String text, WebhookPayload.Data data) {
        WebhookPayload payload =
                new WebhookPayload(type, Instant.ofEpochMilli(timeMs).toString(), text, data);
        Map<String, @Nullable Object> members = MessageType.members(payload);
        members.replaceAll((name, value) -> value instanceof Record part ? MessageType.members(part) : value);
        return Json.encodeToBuffer(members).getBytes();
    }

    private List<String> firstKeys() {
        List<String> first = new ArrayList<>();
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

        return !approval.isOverridden()
                ? ""
                : "; " + (approval.bypassesReview() ? "review" : "rollout") + " bypassed by " + approval.overriddenBy();
    }

    private static String truncate(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max)) + "...";
    }
}
