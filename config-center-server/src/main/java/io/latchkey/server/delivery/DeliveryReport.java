package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.DeliveryAck.Presence;
import io.latchkey.server.delivery.DeliveryAck.Refusal;
import io.latchkey.server.delivery.DeliveryTable.Known;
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
public record DeliveryReport(List<Client> clients, List<Long> latencies) {
    private static final Comparator<Client> ORDER = Comparator.comparing(
                    (Client client) -> client.known().who().application())
            .thenComparing(client -> client.known().who().instance())
            .thenComparing(client -> client.known().who().client())
            .thenComparing(client -> client.known().who().feed());

    /** The delivery status at one client. If several apply, the first takes precedence. */
    public enum State {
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
    public record Change(long zxid, long timeMs) {
        public static final Change NONE = new Change(0, 0);
    }

    /** The values that clients should have. */
    public interface Wanted {
        /** Returns null if the client subscribes to none of the keys. */
        @Nullable
        Change lastFor(ConfigSubscriber who);

        /** Returns a key's version, or null if the report does not cover the key. */
        @Nullable
        Integer version(String key);

        /** Returns the keys for which the client has a different value, each with its gray release number. */
        Map<String, Integer> gray(ConfigSubscriber who);

        /**
         * Returns the zxid of the last gray release change. {@link #gray} holds only once the client has acknowledged
         * it. Returns 0 if the client does not report this.
         */
        long grayZxid(Known known);
    }

    /**
     * @param sinceMs when the client entered this state
     * @param refused the keys that the application does not use as published, with the reasons
     * @param others the same for keys that the report does not cover
     * @param unconfirmed requested keys whose previous value may still be in use
     * @param unread requested keys that nothing in the application has read
     * @param gray the keys with a different value, each with its gray release number
     */
    public record Client(
            Known known,
            State state,
            long sinceMs,
            List<Refusal> refused,
            List<Refusal> others,
            List<Refusal> unconfirmed,
            List<Refusal> unread,
            Map<String, Integer> gray) {}

    /** Builds a report sorted by application and instance. */
    public static DeliveryReport of(List<Known> all, Wanted wanted) {
        List<Client> clients = new ArrayList<>();
        List<Long> latencies = new ArrayList<>();
        Map<String, @Nullable Change> byPrefix = new HashMap<>(); // Most clients subscribe to the same keys.
        for (Known known : all) {
            ConfigSubscriber who = known.who();
            if (!byPrefix.containsKey(who.prefix())) {
                byPrefix.put(who.prefix(), wanted.lastFor(who));
            }
            Change last = byPrefix.get(who.prefix());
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

    private static Client client(Known known, Change last, Wanted wanted) {
        DeliveryAck receipt = known.receipt();
        Map<String, Integer> gray = wanted.gray(known.who());
        List<Refusal> refused = new ArrayList<>();
        List<Refusal> others = new ArrayList<>();
        List<Refusal> unconfirmed = new ArrayList<>();
        List<Refusal> unread = new ArrayList<>();
        for (Refusal each : receipt.refused()) {
            Integer version = wanted.version(each.key());
            DeliveryRemark kind = DeliveryRemark.of(each.version(), each.reason());
            if (kind != null) {
                Refusal note = new Refusal(each.key(), DeliveryRemark.mask(each.version()), kind.decode(each.reason()));
                if (version != null && (note.isOf(version) || isOfGray(note, gray))) {
                    (kind == DeliveryRemark.UNREAD ? unread : unconfirmed)
                            .add(new Refusal(note.key(), version, note.reason()));
                }
            } else if (version == null) {
                others.add(each);
            } else if (each.isOf(version) || isOfGray(each, gray)) {
                refused.add(new Refusal(each.key(), version, each.reason()));
            }
        }
        boolean here = receipt.presence() == Presence.CONNECTED;
        long sinceMs = here ? Math.max(receipt.sinceMs(), last.timeMs()) : receipt.sinceMs();
        State state = state(receipt, Math.max(last.zxid(), wanted.grayZxid(known)), refused, gray);
        return new Client(
                known,
                state == State.APPLIED && !unconfirmed.isEmpty() ? State.UNCONFIRMED : state,
                sinceMs,
                List.copyOf(refused),
                List.copyOf(others),
                List.copyOf(unconfirmed),
                List.copyOf(unread),
                new TreeMap<>(gray));
    }

    private static boolean isOfGray(Refusal refusal, Map<String, Integer> gray) {
        Integer release = gray.get(refusal.key());
        return release != null && refusal.version() == Refusal.versionByGray(release);
    }

    private static State state(DeliveryAck receipt, long zxid, List<Refusal> refused, Map<String, Integer> gray) {
        if (receipt.presence() != Presence.CONNECTED) {
            return State.OFFLINE;
        }
        if (receipt.zxid() < zxid) {
            return State.PENDING;
        }
        return refused.stream()
                .map(Refusal::state)
                .min(Comparator.naturalOrder())
                .orElse(gray.isEmpty() ? State.APPLIED : State.GRAY);
    }

    public int count(State state) {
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
        private final List<Part> parts = new ArrayList<>();

        /** @param others the release's keys whose values differ */
        private record Part(GrayRelease release, Set<String> keys, Set<String> others) {}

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
                    parts.add(new Part(release, keys, others));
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
            for (Part part : parts) {
                if (part.release().audience().has(who, part.release().number())) {
                    for (String key : part.keys()) {
                        if (who.follows(key)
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
