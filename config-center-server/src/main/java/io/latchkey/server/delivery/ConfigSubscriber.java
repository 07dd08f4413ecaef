package io.latchkey.server.delivery;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client that follows keys.
 *
 * @param client      the same for all connections and sessions of one client
 * @param feed        tells apart what one client follows; below 0 if it asks again and again, and nobody tells it
 * @param namespace   in which the keys are
 * @param prefix      with which they begin, as in {@code db}; empty for all
 * @param application the program that the client belongs to
 * @param instance    one process of it
 * @param address     from which it is connected
 * @param labels      what else it says of itself
 */
public record ConfigSubscriber(
        long client,
        int feed,
        String namespace,
        String prefix,
        String application,
        String instance,
        String address,
        Map<String, String> labels) {
    /** What a client says of itself has at most so many bytes, so that servers can tell each other in one piece. */
    private static final int BYTES_MAX = 2_000;

    private static final int LABELS_MAX = 100;

    /** What feeds of clients have in common that ask. */
    public static final int ASKS = Integer.MIN_VALUE;

    public ConfigSubscriber {
        labels = Map.copyOf(labels);
    }

    /** What tells it from all others. */
    record Id(long client, int feed) {}

    Id id() {
        return new Id(client, feed);
    }

    /** Whether it is told of changes as they happen. */
    public boolean isTold() {
        return feed >= 0;
    }

    /** Why this is not accepted; null if it is. */
    public @Nullable String problem() {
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

    /** Whether it follows this key of its namespace. */
    public boolean follows(String key) {
        return prefix.isEmpty()
                || (key.startsWith(prefix) && (key.length() == prefix.length() || key.charAt(prefix.length()) == '/'));
    }
}
