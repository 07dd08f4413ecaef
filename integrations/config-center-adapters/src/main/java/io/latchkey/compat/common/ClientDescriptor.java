package io.latchkey.compat.common;

import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.SubscriberIdentity;
import io.latchkey.server.http.support.AuthenticatedCaller;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A client that requests configuration. Its application, address and labels together identify it.
 *
 * @param application the application name that it reports
 * @param address its address
 * @param labels additional labels, used for gray releases
 * @param listening whether it listens for changes to what it requests
 * @param identifiedByLabels false if only some of its requests carry the labels
 */
public record ClientDescriptor(
        AuthenticatedCaller caller,
        String application,
        String address,
        Map<String, String> labels,
        Listening listening,
        boolean identifiedByLabels) {
    /** Only a listening client can be rolled back, so no other client receives the values of a rollout. */
    public enum Listening {
        YES,
        NO,
        /** The request does not reveal it. The client listens if it also sends long polls to any server. */
        IF_POLLING
    }

    public ClientDescriptor {
        labels = Map.copyOf(labels);
    }

    /** Describes the client of an HTTP request. */
    public ClientDescriptor(
            AuthenticatedCaller caller, String application, String address, Map<String, String> labels) {
        this(caller, application, address, labels, Listening.IF_POLLING, true);
    }

    /** Parses {@code zone=a, rack=2}, ignoring entries without {@code =}. */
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

    /** Returns this client as a subscriber of the namespace. */
    public ConfigSubscriber asSubscriber(String namespace) {
        String principal =
                application + "\n" + address + "\n" + (identifiedByLabels ? new TreeMap<>(labels) : Map.of());
        UUID id = UUID.nameUUIDFromBytes(principal.getBytes(StandardCharsets.UTF_8));
        return new ConfigSubscriber(
                        id.getMostSignificantBits(),
                        ConfigSubscriber.POLLING | namespace.hashCode(),
                        namespace,
                        "",
                        application,
                        application + "@" + address,
                        address,
                        labels)
                .authenticatedAs(SubscriberIdentity.overHttp(caller.identity()));
    }
}
