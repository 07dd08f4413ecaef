package io.latchkey.server.rollout;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.HealthReport;
import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryAck;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberIdentity;
import io.latchkey.server.delivery.SubscriberPresence;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The current delivery status of a rollout's values in one process. Processes are distinguished by their client IDs, because
 * several can share an instance name.
 *
 * @param name the instance name. If another identity owns that name, it is followed by this identity in parentheses
 * @param identity see {@link SubscriberIdentity#name}
 * @param namesake whether another identity owns its name, so that it cannot be selected by name
 * @param application see {@link ConfigSubscriber#group}
 * @param observable whether its client can reject values and report a clean exit; clients of other configuration centers
 *     cannot
 * @param selected whether the rollout's gray release includes it
 * @param tentative whether it may only be loading the values for an application that is starting; see {@link StartupFilter}
 * @param acknowledging whether it has acknowledged any values. An HTTP client that exits immediately after loading them
 *     has not, and stays listed as connected for a while
 * @param parent whether it has forked, and so may only supervise the processes that use the values
 * @param sinceMs see {@link DeliveryAck#sinceMs}
 * @param key the key that it rejects or does not use, or empty
 * @param reason its reason for that, or empty
 * @param crash the cause of a crash that it has reported, or null
 */
public record ProcessReport(
        long id,
        String name,
        String identity,
        boolean namesake,
        String application,
        boolean observable,
        boolean selected,
        boolean tentative,
        boolean acknowledging,
        boolean parent,
        long sinceMs,
        SubscriberPresence presence,
        Status status,
        String key,
        String reason,
        @Nullable String crash) {
    static final String PARENT_LABEL = "latchkey.parent";

    /** If the subscriptions of a process differ, the first status takes precedence. */
    public enum Status {
        REJECTED,
        UNHEALTHY,
        /** Selected, and has not acknowledged the latest version of the gray release. */
        PENDING,
        UNREADY,
        /** The values need a restart, or something that was built from the previous values may still be in use. */
        RESTART,
        OVERRIDDEN,
        APPLIED,
        /** Connected and not selected. */
        WAITING,
        OFFLINE;

        boolean isHarm() {
            return this == REJECTED || this == UNHEALTHY;
        }

        public String externalName() {
            return this == OVERRIDDEN || this == RESTART || this == UNREADY ? "unused" : EnumNames.of(this);
        }
    }

    /** Returns the report for a selected instance of which no server has a record. */
    public static ProcessReport unknown(String name) {
        return new ProcessReport(
                0,
                name,
                "",
                false,
                "",
                true,
                true,
                false,
                false,
                false,
                0,
                SubscriberPresence.LOST,
                Status.OFFLINE,
                "",
                "",
                null);
    }

    public boolean isConnected() {
        return presence == SubscriberPresence.CONNECTED;
    }

    /** Returns the reports of the processes that subscribe to a key of the release, including recently departed ones. */
    public static Collection<ProcessReport> of(List<SubscriberEntry> subscriptions, GrayRelease gray) {
        Set<String> keys = Set.copyOf(gray.keys());
        List<SubscriberEntry> relevant = subscribingTo(keys, subscriptions);
        Map<String, String> owners = owners(relevant, gray.audience());
        Map<Long, ProcessReport> reports = new HashMap<>();
        for (SubscriberEntry entry : relevant) {
            ConfigSubscriber subscriber = entry.subscriber();
            boolean namesake = subscriber.identity().principal() != null
                    && !subscriber.identity().name().equals(owners.get(subscriber.instance()));
            reports.merge(subscriber.client(), of(entry, namesake, gray, keys), ProcessReport::merge);
        }
        return reports.values();
    }

    /** Returns the subscriptions that receive any of the keys. */
    static List<SubscriberEntry> subscribingTo(Collection<String> keys, List<SubscriberEntry> subscriptions) {
        Map<List<Object>, Boolean> coversKeys = new HashMap<>();
        return subscriptions.stream()
                .filter(entry -> coversKeys.computeIfAbsent(
                        List.of(entry.subscriber().prefix(), entry.subscriber().readable()),
                        any -> keys.stream().anyMatch(entry.subscriber()::subscribesTo)))
                .toList();
    }

    /** A name belongs to the identity for which it was selected, or else to the connected one that has had it longest. */
    private static Map<String, String> owners(List<SubscriberEntry> subscriptions, GrayTargeting audience) {
        Map<String, String> owners = new HashMap<>(audience.identities());
        subscriptions.stream()
                .filter(entry -> entry.subscriber().identity().principal() != null)
                .sorted(Comparator.comparing(
                                (SubscriberEntry entry) -> entry.receipt().presence() != SubscriberPresence.CONNECTED)
                        .thenComparingLong(entry -> entry.receipt().sinceMs()))
                .forEach(entry -> owners.putIfAbsent(
                        entry.subscriber().instance(),
                        entry.subscriber().identity().name()));
        return owners;
    }

    private static ProcessReport of(SubscriberEntry entry, boolean namesake, GrayRelease gray, Set<String> keys) {
        ConfigSubscriber subscriber = entry.subscriber();
        DeliveryAck ack = entry.receipt();
        boolean selected = gray.audience().matches(subscriber, gray.number());
        SubscriberPresence presence = hasCrashedEarlier(ack, gray) ? SubscriberPresence.LOST : ack.presence();
        boolean connected = presence == SubscriberPresence.CONNECTED;
        boolean current = selected && connected && ack.zxid() >= gray.zxid();
        Status status =
                !connected ? Status.OFFLINE : !selected ? Status.WAITING : current ? Status.APPLIED : Status.PENDING;
        DeliveryRemark decisive = null;
        for (DeliveryRemark each : selected ? ack.refused() : List.<DeliveryRemark>of()) {
            int version = each.version();
            // A client may report a deletion without a version.
            boolean applies = keys.contains(each.key())
                    && (version == gray.version() || (current && version == DeliveryRemark.GONE));
            Status reported = statusOf(each);
            // A rejection counts even after the process has exited.
            if (applies && (connected || reported.isHarm()) && reported.compareTo(status) < 0) {
                status = reported;
                decisive = each;
            }
        }
        if (status == Status.APPLIED && ack.isFullOfGrayValues()) {
            status = Status.PENDING; // The entries of another gray release may have displaced a rejection.
        }
        return new ProcessReport(
                subscriber.client(),
                namesake
                        ? subscriber.instance() + " ("
                                + Objects.requireNonNull(subscriber.identity().principal())
                                        .id() + ")"
                        : subscriber.instance(),
                subscriber.identity().name(),
                namesake,
                subscriber.group(),
                subscriber.isPush(),
                selected,
                subscriber.isPush() && subscriber.feed() != HttpSubscribers.FEED && ack.zxid() == 0,
                ack.zxid() > 0,
                subscriber.labels().containsKey(PARENT_LABEL),
                ack.sinceMs(),
                presence,
                status,
                decisive == null ? "" : decisive.key(),
                decisive == null
                        ? ""
                        : decisive.encodedReason()
                                .substring(status == Status.UNHEALTHY ? HealthReport.UNHEALTHY.length() : 0),
                decisive == null ? null : HealthReport.crash(decisive));
    }

    /** An HTTP client stays listed as connected for a while after reporting its crash, and must not become a canary. */
    private static boolean hasCrashedEarlier(DeliveryAck ack, GrayRelease gray) {
        return ack.presence() == SubscriberPresence.CONNECTED
                && ack.refused().stream()
                        .anyMatch(each -> each.version() != gray.version()
                                && each.version() != DeliveryRemark.GONE
                                && HealthReport.crash(each) != null);
    }

    private static Status statusOf(DeliveryRemark remark) {
        return switch (remark.kind()) {
            case REFUSED -> HealthReport.isUnhealthy(remark) ? Status.UNHEALTHY : Status.REJECTED;
            case RESTART -> Status.RESTART;
            case OVERRIDDEN -> Status.OVERRIDDEN;
            case UNCONFIRMED -> HealthReport.isNotReady(remark) ? Status.UNREADY : Status.RESTART;
            case UNREAD, RECYCLED, LOST -> Status.APPLIED;
        };
    }

    /** Combines two subscriptions of a process, or two processes of an instance. */
    public ProcessReport merge(ProcessReport other) {
        ProcessReport first = status.compareTo(other.status) <= 0 ? this : other;
        return new ProcessReport(
                id,
                name,
                identity.isEmpty() ? other.identity : identity,
                namesake,
                first.application,
                observable || other.observable,
                selected,
                tentative && other.tentative,
                acknowledging || other.acknowledging,
                parent,
                Math.min(sinceMs, other.sinceMs),
                presence.compareTo(other.presence) <= 0 ? presence : other.presence,
                first.status,
                first.key,
                first.reason,
                first.crash);
    }

    /** Returns this report for a process that no server lists any longer. */
    ProcessReport lost() {
        return new ProcessReport(
                id,
                name,
                identity,
                namesake,
                application,
                observable,
                selected,
                false,
                acknowledging,
                parent,
                sinceMs,
                SubscriberPresence.LOST,
                Status.OFFLINE,
                "",
                "",
                null);
    }

    /** Returns the instances that exited cleanly, or have acknowledged this zxid on all their connections. */
    public static Set<String> caughtUp(List<SubscriberEntry> subscriptions, long zxid) {
        Set<String> confirmed = new HashSet<>();
        Set<String> connected = new HashSet<>();
        Set<String> lost = new HashSet<>();
        Set<String> behind = new HashSet<>();
        for (SubscriberEntry entry : subscriptions) {
            String name = entry.subscriber().instance();
            confirmed.add(name);
            if (entry.receipt().presence() == SubscriberPresence.CONNECTED) {
                (entry.receipt().zxid() >= zxid ? connected : behind).add(name);
            } else if (entry.receipt().presence() == SubscriberPresence.LOST) {
                lost.add(name);
            }
        }
        confirmed.removeIf(name -> behind.contains(name) || (lost.contains(name) && !connected.contains(name)));
        return confirmed;
    }
}
