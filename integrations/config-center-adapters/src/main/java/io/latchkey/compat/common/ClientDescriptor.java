package io.latchkey.compat.common;

import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.http.support.AuthenticatedCaller;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who asks for configuration.
 *
 * @param application as the client calls itself
 * @param address     where it runs
 * @param labels      what else it says of itself, for gray releases; all three together tell it from others
 */
public record ClientDescriptor(
        AuthenticatedCaller visitor, String application, String address, Map<String, String> labels) {
    public ClientDescriptor {
        labels = Map.copyOf(labels);
    }

    /** From {@code zone=a, rack=2}; what has no {@code =} says nothing. */
    public static Map<String, String> labels(@Nullable String header) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (String each : header == null ? new String[0] : header.split(",", -1)) {
            int equals = each.indexOf('=');
            if (equals > 0) {
                labels.put(
                        each.substring(0, equals).strip(),
                        each.substring(equals + 1).strip());
            }
        }
        return labels;
    }

    /** The same client, as one that follows a namespace. */
    public ConfigSubscriber following(String namespace) {
        String who = application + "\n" + address + "\n" + new TreeMap<>(labels);
        UUID id = UUID.nameUUIDFromBytes(who.getBytes(StandardCharsets.UTF_8));
        return new ConfigSubscriber(
                id.getMostSignificantBits(),
                ConfigSubscriber.ASKS | namespace.hashCode(),
                namespace,
                "",
                application,
                application + "@" + address,
                address,
                labels);
    }
}
