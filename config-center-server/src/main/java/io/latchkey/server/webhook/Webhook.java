package io.latchkey.server.webhook;

import io.latchkey.server.config.ConfigKey;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A webhook's definition, which never changes.
 *
 * @param id distinguishes this webhook from earlier ones with the same name
 * @param events the event types and categories to send; empty for all
 * @param namespaces the namespaces to send events for; empty for all
 */
public record Webhook(
        String name, String id, WebhookUrl url, SigningSecret secret, List<String> events, List<String> namespaces) {
    private static final int FORMAT = 1;
    private static final int ID_BYTES = 8;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    public Webhook {
        events = List.copyOf(events);
        namespaces = List.copyOf(namespaces);
    }

    /**
     * Creates a definition with a new ID and secret.
     *
     * @throws IllegalArgumentException if an argument is invalid
     */
    public static Webhook create(
            String name, String url, List<String> events, List<String> namespaces, SecureRandom random) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("invalid webhook name '" + name
                    + "': it must have 1 to 64 letters, digits" + " or . _ -, and start with a letter or digit");
        }
        for (String event : events) {
            if (!EventType.filters().contains(event)) {
                throw new IllegalArgumentException("unknown event type '" + event + "': it must be one of "
                        + String.join(", ", EventType.filters()));
            }
        }
        for (String namespace : namespaces) {
            String problem = ConfigKey.namespaceValidationError(namespace);
            if (problem != null) {
                throw new IllegalArgumentException("invalid namespace name '" + namespace + "': " + problem);
            }
        }
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        return new Webhook(
                name,
                HexFormat.of().formatHex(id),
                WebhookUrl.parse(url),
                SigningSecret.generate(random),
                events,
                namespaces);
    }

    boolean subscribesTo(WebhookEvent event) {
        return (events.isEmpty() || events.stream().anyMatch(event.type()::matches))
                && (namespaces.isEmpty() || namespaces.contains(event.namespace()));
    }

    byte[] encode() {
        return new JsonObject()
                .put("v", FORMAT)
                .put("id", id)
                .put("url", url.text())
                .put("secret", secret.text())
                .put("events", new JsonArray(events))
                .put("namespaces", new JsonArray(namespaces))
                .toBuffer()
                .getBytes();
    }

    /** Returns null for a definition in a later format. */
    static @Nullable Webhook decode(String name, byte[] data) {
        JsonObject json = new JsonObject(Buffer.buffer(data));
        if (json.getInteger("v", 0) != FORMAT) {
            return null;
        }
        return new Webhook(
                name,
                json.getString("id"),
                new WebhookUrl(json.getString("url")),
                new SigningSecret(json.getString("secret")),
                json.getJsonArray("events").stream().map(String::valueOf).toList(),
                json.getJsonArray("namespaces").stream().map(String::valueOf).toList());
    }
}
