package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.AccessPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A client that subscribes to keys.
 *
 * @param client an ID shared by all connections and sessions of the client
 * @param feed distinguishes the client's subscriptions; negative if the client polls
 * @param namespace the namespace of the keys
 * @param prefix the key prefix, such as {@code db}, or empty for all keys
 * @param application the application name
 * @param instance the process within the application
 * @param address the client's address
 * @param labels additional labels that the client reports
 * @param readable the keys that count for this subscriber. It is set only in the entries that {@link DeliveryTable} reports
 */
public record ConfigSubscriber(
        long client,
        int feed,
        String namespace,
        String prefix,
        String application,
        String instance,
        String address,
        Map<String, String> labels,
        SubscriberIdentity identity,
        Predicate<String> readable) {

    /** The maximum size of a client's self-description, so that it fits in one gossip message. */
    private static final int BYTES_MAX = 2_000;

    private static final int LABELS_MAX = 100;

    /** The marker shared by the feed numbers of polling clients. */
    public static final int POLLING = Integer.MIN_VALUE;

    public ConfigSubscriber {
        labels = Map.copyOf(labels);
    }

    /** Creates a subscriber whose identity is not known yet. */
    public ConfigSubscriber(
            long client,
            int feed,
            String namespace,
            String prefix,
            String application,
            String instance,
            String address,
            Map<String, String> labels) {
        this(
                client,
                feed,
                namespace,
                prefix,
                application,
                instance,
                address,
                labels,
                SubscriberIdentity.UNKNOWN,
                key -> true);
    }

    /** Returns this subscriber as authenticated by the server that it connects to. */
    public ConfigSubscriber authenticatedAs(SubscriberIdentity as) {
        return with(as.clientId(client), as, readable);
    }

    public ConfigSubscriber withLabels(Map<String, String> now) {
        return new ConfigSubscriber(
                client, feed, namespace, prefix, application, instance, address, now, identity, readable);
    }

    ConfigSubscriber with(long id, SubscriberIdentity as, Predicate<String> keys) {
        return new ConfigSubscriber(id, feed, namespace, prefix, application, instance, address, labels, as, keys);
    }

    /** Uniquely identifies a subscription. */
    record Id(long client, int feed) {}

    Id id() {
        return new Id(client, feed);
    }

    /** Returns its application, or an empty string if it has none, in which case clients send the instance name. */
    public String group() {
        return application.equals(instance) ? "" : application;
    }

    /** Returns whether changes are pushed to the client. */
    public boolean isPush() {
        return feed >= 0;
    }

    /** Returns why this subscription is invalid, or null if it is valid. */
    public @Nullable String validationError() {
        if (labels.size() > LABELS_MAX) {
            return labels.size() + " labels; at most " + LABELS_MAX + " are allowed";
        }
        int bytes = bytes(application) + bytes(instance);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            bytes += bytes(label.getKey()) + bytes(label.getValue());
        }
        return bytes <= BYTES_MAX
                ? null
                : "application, owner and labels total " + bytes + " bytes, which exceeds the limit of " + BYTES_MAX;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns whether its roles allow it to read nothing under its prefix. */
    public boolean isDenied(AccessPolicy policy) {
        return !identity.mayReadUnder(
                policy,
                prefix.isEmpty() ? ConfigKey.namespacePath(namespace) : new ConfigKey(namespace, prefix).path());
    }

    /** Returns whether the subscription covers this key of its namespace. */
    public boolean subscribesTo(String key) {
        return isUnderPrefix(key) && readable.test(key);
    }

    /** Like {@link #subscribesTo}, regardless of permissions. */
    public boolean isUnderPrefix(String key) {
        return prefix.isEmpty()
                || (key.startsWith(prefix) && (key.length() == prefix.length() || key.charAt(prefix.length()) == '/'));
    }
}
