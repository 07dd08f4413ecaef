package io.latchkey.server.webhook;

import io.latchkey.server.config.ConfigKey;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A webhook's definition, which never changes.
 *
 * @param id distinguishes this webhook from earlier ones with the same name
 * @param events the event types and categories to send; empty for the format's default
 * @param namespaces the namespaces to send events for; empty for all
 */
public record Webhook(
        String name,
        String id,
        WebhookUrl url,
        SigningSecret secret,
        List<String> events,
        List<String> namespaces,
        WebhookFormat format,
        WebhookCredentials credentials) {
    /** Definitions of earlier releases, which have neither a format nor credentials. */
    private static final int PLAIN_VERSION = 1;

    private static final int FORMATS_VERSION = 2;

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
            String name,
            String url,
            List<String> events,
            List<String> namespaces,
            WebhookFormat format,
            WebhookCredentials credentials,
            SecureRandom random) {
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
        credentials.validate(format);
        WebhookUrl parsed = WebhookUrl.parse(url);
        if (format == WebhookFormat.DINGTALK && parsed.hasParameter("sign")) {
            throw new IllegalArgumentException("a DingTalk URL must not contain a signature, which expires; remove"
                    + " 'timestamp' and 'sign', and pass the bot's secret with --service-secret-file");
        }
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        return new Webhook(
                name,
                HexFormat.of().formatHex(id),
                parsed,
                SigningSecret.generate(random),
                events,
                namespaces,
                format,
                credentials);
    }

    /** Returns the event types and categories to send; empty for all. */
    public List<String> effectiveEvents() {
        return usesChatDefault() ? EventType.CHAT_DEFAULT : events;
    }

    private boolean usesChatDefault() {
        return events.isEmpty() && format.isChat();
    }

    /** Selects from the events of one transaction. By default, a chat gets one message when a rollout completes. */
    List<WebhookEvent> select(List<WebhookEvent> all) {
        Set<String> completed = all.stream()
                .filter(event -> usesChatDefault() && event.type() == EventType.ROLLOUT_COMPLETED)
                .map(WebhookEvent::namespace)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(this::subscribesTo)
                .filter(event -> event.type() != EventType.RELEASE_PUBLISHED || !completed.contains(event.namespace()))
                .toList();
    }

    private boolean subscribesTo(WebhookEvent event) {
        List<String> filters = effectiveEvents();
        return (filters.isEmpty() || filters.stream().anyMatch(event.type()::matches))
                && (namespaces.isEmpty() || namespaces.contains(event.namespace()));
    }

    byte[] encode() {
        return new JsonObject()
                .put("v", FORMATS_VERSION)
                .put("id", id)
                .put("url", url.text())
                .put("secret", secret.text())
                .put("events", new JsonArray(events))
                .put("namespaces", new JsonArray(namespaces))
                .put("format", format.externalName())
                .put("authorization", credentials.authorization())
                .put("serviceSecret", credentials.serviceSecret())
                .toBuffer()
                .getBytes();
    }

    /** Returns null for a definition of a later version. */
    static @Nullable Webhook decode(String name, byte[] data) {
        JsonObject json = new JsonObject(Buffer.buffer(data));
        int version = json.getInteger("v", 0);
        if (version != PLAIN_VERSION && version != FORMATS_VERSION) {
            return null;
        }
        return new Webhook(
                name,
                json.getString("id"),
                new WebhookUrl(json.getString("url")),
                new SigningSecret(json.getString("secret")),
                json.getJsonArray("events").stream().map(String::valueOf).toList(),
                json.getJsonArray("namespaces").stream().map(String::valueOf).toList(),
                WebhookFormat.parse(json.getString("format", WebhookFormat.STANDARD.externalName())),
                new WebhookCredentials(json.getString("authorization"), json.getString("serviceSecret")));
    }
}
