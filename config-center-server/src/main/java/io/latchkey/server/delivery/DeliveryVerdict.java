package io.latchkey.server.delivery;

import io.latchkey.server.api.delivery.Verdict;
import io.latchkey.server.delivery.DeliveryReport.ClientStatus;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether a change is in effect. */
public final class DeliveryVerdict {
    /** A client that disconnected this recently may be reconnecting to another server. */
    private static final long RECONNECT_MS = 30_000;

    private DeliveryVerdict() {}

    /**
     * @param denied whether a subscriber may not read its keys. It then keeps running on its previous values, but cannot
     *     connect
     * @param complete false if running instances may be missing from the report
     */
    public static Verdict of(DeliveryReport report, Predicate<ConfigSubscriber> denied, boolean complete, long nowMs) {
        Set<List<String>> connected = report.clients().stream()
                .filter(client -> client.state() != DeliveryState.OFFLINE)
                .map(DeliveryVerdict::name)
                .collect(Collectors.toSet());
        // An instance that changes its credentials leaves the entry of its previous identity behind.
        List<ClientStatus> offline = report.clients().stream()
                .filter(client -> client.state() == DeliveryState.OFFLINE)
                .filter(client -> !connected.contains(name(client)) || !isDenied(client, denied))
                .toList();
        // The change may have crashed an instance, which must not become a success if the caller waits long enough.
        if (report.count(DeliveryState.PENDING) > 0
                || offline.stream().anyMatch(client -> client.lostToChange() && !connected.contains(name(client)))
                || offline.stream()
                        .anyMatch(client -> nowMs - client.sinceMs() < RECONNECT_MS || isDenied(client, denied))) {
            return Verdict.PENDING;
        } else if (report.clients().stream().anyMatch(DeliveryVerdict::usesOtherValue)) {
            return Verdict.NOT_APPLIED;
        } else if (!complete) {
            return Verdict.PENDING;
        } else if (connected.isEmpty()) {
            return Verdict.NO_INSTANCES;
        } else if (report.count(DeliveryState.UNCONFIRMED) > 0) {
            return Verdict.UNCONFIRMED;
        }
        return offline.isEmpty() ? Verdict.APPLIED : Verdict.APPLIED_WHERE_CONNECTED;
    }

    private static boolean isDenied(ClientStatus client, Predicate<ConfigSubscriber> denied) {
        return denied.test(client.known().subscriber());
    }

    private static boolean usesOtherValue(ClientStatus client) {
        return switch (client.state()) {
            case REFUSED, RESTART, OVERRIDDEN, GRAY -> true;
            case OFFLINE, PENDING, UNCONFIRMED, APPLIED -> false;
        };
    }

    private static List<String> name(ClientStatus client) {
        ConfigSubscriber subscriber = client.known().subscriber();
        return List.of(subscriber.application(), subscriber.instance(), subscriber.prefix());
    }
}
