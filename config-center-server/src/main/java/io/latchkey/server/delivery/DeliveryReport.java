package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The delivery status of published values at each subscriber. This is the single definition of applied: the application
 * reads the published value, its beans, records and listeners have accepted it, and no other source overrides it.
 *
 * @param latencies the sorted times from commit to acknowledgment, in microseconds, for clients whose last
 *     acknowledgment was for this change
 */
public record DeliveryReport(List<ClientStatus> clients, List<Long> latencies) {
    private static final Comparator<ClientStatus> ORDER = Comparator.comparing(
                    (ClientStatus client) -> client.known().subscriber().application())
            .thenComparing(client -> client.known().subscriber().instance())
            .thenComparingLong(client -> client.known().subscriber().client())
            .thenComparingInt(client -> client.known().subscriber().feed());

    /**
     * @param sinceMs when the client entered this state
     * @param refused the keys that the application does not use as published, with the reasons
     * @param others the same for keys that the report does not cover
     * @param unconfirmed requested keys whose previous value may still be in use
     * @param unread requested keys that nothing in the application has read
     * @param gray the keys with a different value, each with its gray release number
     * @param incomplete whether the client may have omitted requested keys from these lists
     * @param lostToChange whether the client is offline, and rejected the change or vanished instead of acknowledging it
     */
    public record ClientStatus(
            SubscriberEntry known,
            DeliveryState state,
            long sinceMs,
            List<DeliveryRemark> refused,
            List<DeliveryRemark> others,
            List<DeliveryRemark> unconfirmed,
            List<DeliveryRemark> unread,
            Map<String, Integer> gray,
            boolean incomplete,
            boolean lostToChange) {}

    /** Builds a report sorted by application and instance. */
    public static DeliveryReport of(List<SubscriberEntry> all, ExpectedValues wanted) {
        return of(all, wanted, known -> false);
    }

    /** @param stale matches the clients to include even if they receive none of the wanted keys */
    public static DeliveryReport of(
            List<SubscriberEntry> all, ExpectedValues wanted, Predicate<SubscriberEntry> stale) {
        List<ClientStatus> clients = new ArrayList<>();
        List<Long> latencies = new ArrayList<>();
        Map<List<Object>, @Nullable LastChange> byKeys = new HashMap<>(); // Most clients subscribe to the same keys.
        for (SubscriberEntry known : all) {
            ConfigSubscriber subscriber = known.subscriber();
            List<Object> keys = List.of(subscriber.prefix(), subscriber.readable());
            if (!byKeys.containsKey(keys)) {
                byKeys.put(keys, wanted.lastFor(subscriber));
            }
            LastChange last = byKeys.get(keys);
            if (last == null && stale.test(known)) {
                last = LastChange.UNKNOWN;
            }
            if (last != null) {
                clients.add(client(known, last, wanted));
                DeliveryAck receipt = known.receipt();
                if (last.zxid() != 0 && receipt.zxid() == last.zxid() && receipt.tookMicros() > 0) {
                    latencies.add(receipt.tookMicros());
                }
            }
        }
        clients.sort(ORDER);
        latencies.sort(Comparator.naturalOrder());
        return new DeliveryReport(List.copyOf(clients), List.copyOf(latencies));
    }

    private static ClientStatus client(SubscriberEntry known, LastChange last, ExpectedValues wanted) {
        DeliveryAck receipt = known.receipt();
        Map<String, Integer> gray = wanted.gray(known.subscriber());
        List<DeliveryRemark> refused = new ArrayList<>();
        List<DeliveryRemark> others = new ArrayList<>();
        List<DeliveryRemark> unconfirmed = new ArrayList<>();
        List<DeliveryRemark> unread = new ArrayList<>();
        for (DeliveryRemark each : receipt.refused()) {
            Integer version = wanted.version(each.key());
            if (version == null) {
                if (each.kind().isUnused()) {
                    others.add(each);
                }
            } else if (each.kind() != DeliveryRemark.Kind.LOST && (each.refersTo(version) || isOfGray(each, gray))) {
                (each.kind().isUnused() ? refused : each.isWarning() ? unread : unconfirmed)
                        .add(new DeliveryRemark(each.key(), version, each.kind(), each.reason()));
            }
        }
        boolean here = receipt.presence() == SubscriberPresence.CONNECTED;
        long sinceMs = here ? Math.max(receipt.sinceMs(), last.timeMs()) : receipt.sinceMs();
        DeliveryState state = state(receipt, Math.max(last.zxid(), wanted.grayZxid(known)), refused, gray);
        boolean incomplete = receipt.incompleteUpTo() > 0 && last.zxid() <= receipt.incompleteUpTo();
        return new ClientStatus(
                known,
                state == DeliveryState.APPLIED && (incomplete || !unconfirmed.isEmpty())
                        ? DeliveryState.UNCONFIRMED
                        : state,
                sinceMs,
                List.copyOf(refused),
                List.copyOf(others),
                List.copyOf(unconfirmed),
                List.copyOf(unread),
                new TreeMap<>(gray),
                incomplete,
                !here && isLostToChange(receipt, last, refused));
    }

    private static boolean isLostToChange(DeliveryAck receipt, LastChange last, List<DeliveryRemark> refused) {
        boolean outlivedCommit = last.timeMs() > 0 && receipt.sinceMs() >= last.timeMs();
        return (outlivedCommit && receipt.zxid() < last.zxid())
                || refused.stream().anyMatch(each -> each.kind() == DeliveryRemark.Kind.REFUSED);
    }

    private static boolean isOfGray(DeliveryRemark rejection, Map<String, Integer> gray) {
        Integer release = gray.get(rejection.key());
        return release != null && rejection.version() == DeliveryRemark.grayVersion(release);
    }

    private static DeliveryState state(
            DeliveryAck receipt, long zxid, List<DeliveryRemark> refused, Map<String, Integer> gray) {
        if (receipt.presence() != SubscriberPresence.CONNECTED) {
            return DeliveryState.OFFLINE;
        }
        if (receipt.zxid() < zxid) {
            return DeliveryState.PENDING;
        }
        return refused.stream()
                .map(each -> switch (each.kind()) {
                    case REFUSED -> DeliveryState.REFUSED;
                    case RESTART -> DeliveryState.RESTART;
                    case OVERRIDDEN -> DeliveryState.OVERRIDDEN;
                    case UNCONFIRMED, UNREAD, RECYCLED, LOST ->
                        throw new IllegalArgumentException(each.key() + " is in use");
                })
                .min(Comparator.naturalOrder())
                .orElse(gray.isEmpty() ? DeliveryState.APPLIED : DeliveryState.GRAY);
    }

    public int count(DeliveryState state) {
        return (int) clients.stream().filter(client -> client.state() == state).count();
    }

    /** Returns the latency at the given quantile, or 0 if none is known. */
    public long latency(double part) {
        return latencies.isEmpty()
                ? 0
                : latencies.get((int) Math.min(latencies.size() - 1L, (long) Math.ceil(latencies.size() * part) - 1));
    }
}
