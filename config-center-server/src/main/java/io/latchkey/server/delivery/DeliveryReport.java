package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.DeliveryAck.Presence;
import io.latchkey.server.delivery.DeliveryAck.RejectedValue;
import io.latchkey.server.delivery.DeliveryTable.SubscriberEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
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
                    (ClientStatus client) -> client.known().who().application())
            .thenComparing(client -> client.known().who().instance())
            .thenComparing(client -> client.known().who().client())
            .thenComparing(client -> client.known().who().feed());

    /** The delivery status at one client. If several apply, the first takes precedence. */
    public enum DeliveryState {
        OFFLINE,
        PENDING,
        REFUSED,
        /** The value takes effect after a restart. */
        RESTART,
        /** Another property source takes precedence. */
        OVERRIDDEN,
        /** The client has a different value from a gray release. */
        GRAY,
        /** The value is bound, but something built from the previous value may still be in use. */
        UNCONFIRMED,
        APPLIED
    }

    /** The last change that affects a client. */
    public record LastChange(long zxid, long timeMs) {
        public static final LastChange NONE = new LastChange(0, 0);
    }

    /** The values that clients should have. */
    public interface ExpectedValues {
        /** Returns null if the client subscribes to none of the keys. */
        @Nullable
        LastChange lastFor(ConfigSubscriber who);

        /** Returns a key's version, or null if the report does not cover the key. */
        @Nullable
        Integer version(String key);

        /** Returns the keys for which the client has a different value, each with its gray release number. */
        Map<String, Integer> gray(ConfigSubscriber who);

        /**
         * Returns the zxid of the last gray release change. {@link #gray} holds only once the client has acknowledged
         * it. Returns 0 if the client does not report this.
         */
        long grayZxid(SubscriberEntry known);
    }

    /**
     * @param sinceMs when the client entered this state
     * @param refused the keys that the application does not use as published, with the reasons
     * @param others the same for keys that the report does not cover
     * @param unconfirmed requested keys whose previous value may still be in use
     * @param unread requested keys that nothing in the application has read
     * @param gray the keys with a different value, each with its gray release number
     */
    public record ClientStatus(
            SubscriberEntry known,
            DeliveryState state,
            long sinceMs,
            List<RejectedValue> refused,
            List<RejectedValue> others,
            List<RejectedValue> unconfirmed,
            List<RejectedValue> unread,
            Map<String, Integer> gray) {}

    /** Builds a report sorted by application and instance. */
    public static DeliveryReport of(List<SubscriberEntry> all, ExpectedValues wanted) {
        List<ClientStatus> clients = new ArrayList<>();
        List<Long> latencies = new ArrayList<>();
        Map<String, @Nullable LastChange> byPrefix = new HashMap<>(); // Most clients subscribe to the same keys.
        for (SubscriberEntry known : all) {
            ConfigSubscriber who = known.who();
            if (!byPrefix.containsKey(who.prefix())) {
                byPrefix.put(who.prefix(), wanted.lastFor(who));
            }
            LastChange last = byPrefix.get(who.prefix());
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
        Map<String, Integer> gray = wanted.gray(known.who());
        List<RejectedValue> refused = new ArrayList<>();
        List<RejectedValue> others = new ArrayList<>();
        List<RejectedValue> unconfirmed = new ArrayList<>();
        List<RejectedValue> unread = new ArrayList<>();
        for (RejectedValue each : receipt.refused()) {
            Integer version = wanted.version(each.key());
            DeliveryRemark kind = DeliveryRemark.of(each.version(), each.reason());
            if (kind != null) {
                RejectedValue note =
                        new RejectedValue(each.key(), DeliveryRemark.mask(each.version()), kind.decode(each.reason()));
                if (version != null && (note.refersTo(version) || isOfGray(note, gray))) {
                    (kind == DeliveryRemark.UNREAD ? unread : unconfirmed)
                            .add(new RejectedValue(note.key(), version, note.reason()));
                }
            } else if (version == null) {
                others.add(each);
            } else if (each.refersTo(version) || isOfGray(each, gray)) {
                refused.add(new RejectedValue(each.key(), version, each.reason()));
            }
        }
        boolean here = receipt.presence() == Presence.CONNECTED;
        long sinceMs = here ? Math.max(receipt.sinceMs(), last.timeMs()) : receipt.sinceMs();
        DeliveryState state = state(receipt, Math.max(last.zxid(), wanted.grayZxid(known)), refused, gray);
        return new ClientStatus(
                known,
                state == DeliveryState.APPLIED && !unconfirmed.isEmpty() ? DeliveryState.UNCONFIRMED : state,
                sinceMs,
                List.copyOf(refused),
                List.copyOf(others),
                List.copyOf(unconfirmed),
                List.copyOf(unread),
                new TreeMap<>(gray));
    }

    private static boolean isOfGray(RejectedValue rejection, Map<String, Integer> gray) {
        Integer release = gray.get(rejection.key());
        return release != null && rejection.version() == RejectedValue.grayVersion(release);
    }

    private static DeliveryState state(
            DeliveryAck receipt, long zxid, List<RejectedValue> refused, Map<String, Integer> gray) {
        if (receipt.presence() != Presence.CONNECTED) {
            return DeliveryState.OFFLINE;
        }
        if (receipt.zxid() < zxid) {
            return DeliveryState.PENDING;
        }
        return refused.stream()
                .map(RejectedValue::state)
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

    /** Determines which gray release, if any, gives a client a value other than the expected one. */
    public static final class GrayValues {
        private final List<ReleaseKeys> parts = new ArrayList<>();

        /** @param others the release's keys whose values differ */
        private record ReleaseKeys(GrayRelease release, Set<String> keys, Set<String> others) {}

        /**
         * @param releases the releases in order of precedence
         * @param wanted returns a key's expected value, or null if the report does not cover it
         */
        public GrayValues(List<GrayRelease> releases, Function<String, @Nullable KeyChange> wanted) {
            for (GrayRelease release : releases) {
                Set<String> keys = new HashSet<>();
                Set<String> others = new HashSet<>();
                for (GrayRelease.Item item : release.items()) {
                    String key = item.key().key();
                    KeyChange change = wanted.apply(key);
                    if (change != null) {
                        keys.add(key);
                        if (!Arrays.equals(item.value(), change.value())) {
                            others.add(key);
                        }
                    }
                }
                if (!keys.isEmpty()) {
                    parts.add(new ReleaseKeys(release, keys, others));
                }
            }
        }

        /** Returns the release number for each key for which the client has a different value. */
        public Map<String, Integer> of(ConfigSubscriber who) {
            if (parts.isEmpty()) {
                return Map.of();
            }
            Map<String, Integer> found = new HashMap<>();
            Set<String> decided = new HashSet<>();
            for (ReleaseKeys part : parts) {
                if (part.release().audience().matches(who, part.release().number())) {
                    for (String key : part.keys()) {
                        if (who.subscribesTo(key)
                                && decided.add(key)
                                && part.others().contains(key)) {
                            found.put(key, part.release().number());
                        }
                    }
                }
            }
            return found;
        }
    }
}
