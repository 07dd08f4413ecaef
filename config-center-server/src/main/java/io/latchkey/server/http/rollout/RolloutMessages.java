package io.latchkey.server.http.rollout;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.rollout.ApplicationCoverage;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutPreview;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.api.rollout.RolloutStatus;
import io.latchkey.server.api.rollout.RolloutSummary;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.JsonSize;
import io.latchkey.server.rollout.Coverage;
import io.latchkey.server.rollout.ProcessReport;
import io.latchkey.server.rollout.ProcessReport.Status;
import io.latchkey.server.rollout.Rollout;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutReach;
import io.latchkey.server.rollout.RolloutSpec;
import io.latchkey.server.rollout.RolloutStore;
import io.latchkey.server.rollout.Treatment;
import io.latchkey.server.security.authz.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API form of a namespace's rollouts, limited to the keys that the caller may read. */
record RolloutMessages(RolloutStore store, AuthenticatedCaller caller, ConfigReader reader, long nowMs) {
    boolean isVisible(Rollout rollout) {
        return rollout.keys().stream().anyMatch(caller::canReadKey);
    }

    private boolean canRead(String key) {
        return caller.canReadKey(store.namespace(), key);
    }

    RolloutSummary summary(Rollout rollout) {
        return summary(rollout, event -> event(rollout, event));
    }

    /** Omits the reason of the outcome, which can quote a value, so that it is not an audited read. */
    RolloutSummary overview(Rollout rollout) {
        return summary(
                rollout,
                event -> event.key().isEmpty() || canRead(event.key())
                        ? event.withReason(event.key(), "")
                        : redacted(event));
    }

    private static RolloutEvent redacted(RolloutEvent event) {
        return event.withReason("", "").withSummary("caused by a key that you cannot read");
    }

    private RolloutSummary summary(Rollout rollout, UnaryOperator<RolloutEvent> outcome) {
        RolloutSpec spec = rollout.spec();
        RolloutState state = rollout.state();
        int holdMs = spec.plan().holdMs();
        return new RolloutSummary(
                rollout.namespace(),
                rollout.number(),
                rollout.eventCount(),
                state,
                state.isActive(),
                ApiJson.list(
                        spec.keys().stream().filter(key -> canRead(key.name())),
                        key -> new RolloutSummary.Key(key.name(), key.delete() ? "DELETE" : "PUT")),
                spec.provenance().author(),
                spec.provenance().comment(),
                Objects.requireNonNull(store.tree().node(store.path(rollout.number())))
                        .ctime(),
                spec.provenance().approval().approved(),
                spec.provenance().approval().names(),
                spec.plan().message(),
                rollout.step(),
                rollout.isHolding() ? Math.clamp(rollout.latest().timeMs() + holdMs - nowMs, 0L, holdMs) : null,
                rollout.gray(),
                rollout.release(),
                state == RolloutState.SCHEDULED && rollout.latest().awaiting(),
                rollout.lacksInstances(),
                rollout.isRetryable(),
                rollout.isUnverified(),
                !state.isActive() || state == RolloutState.PAUSED ? outcome.apply(rollout.latest()) : null);
    }

    private RolloutEvent event(Rollout rollout, RolloutEvent event) {
        // A failure's message may name any key.
        boolean readable = event.cause() == RolloutEvent.Cause.FAILED
                ? rollout.keys().stream().allMatch(caller::canReadKey)
                : event.key().isEmpty() || canRead(event.key());
        // A reason can quote a value.
        if (readable && event.cause() == RolloutEvent.Cause.FAILED) {
            rollout.keys().forEach(reader::require);
        } else if (readable && !event.key().isEmpty() && !event.reason().isEmpty()) {
            reader.require(new ConfigKey(store.namespace(), event.key()));
        }
        return readable ? event : redacted(event);
    }

    /** Describes a rollout that has not been created. */
    RolloutPreview preview(
            RolloutPlan plan, Collection<String> keys, DeliveryTable deliveries, ConfigWriter.Preview checked) {
        RolloutReach reach = reach(plan, keys, deliveries.withDeparted(store.tree(), store.namespace()));
        Map<String, Boolean> connected = reach.observable();
        return new RolloutPreview(
                store.namespace(),
                plan.message(),
                reach.message(),
                coverage(plan, Coverage.NONE, connected, connected.keySet(), false),
                checked.reviewNeeded(),
                checked.rolloutNeeded(),
                ConfigMessages.findings(checked.warnings()));
    }

    private List<ApplicationCoverage> coverage(Rollout rollout, RolloutReach reach) {
        Coverage coverage = rollout.canaries().coverage();
        Map<String, Boolean> connected = reach.observable();
        Set<String> names = new HashSet<>(coverage.treatments().keySet());
        if (!rollout.keys().stream().allMatch(caller::canReadKey)) {
            names.retainAll(connected.keySet());
        }
        if (rollout.state().isActive()) {
            names.addAll(connected.keySet());
        }
        return coverage(rollout.spec().plan(), coverage, connected, names, rollout.isPausedUnproven());
    }

    /** @param observable see {@link RolloutReach#observable} */
    private static List<ApplicationCoverage> coverage(
            RolloutPlan plan, Coverage coverage, Map<String, Boolean> observable, Set<String> names, boolean paused) {
        return ApiJson.list(
                plan.steps().isEmpty() ? Stream.empty() : names.stream().sorted(), (String name) -> {
                    Treatment treatment = coverage.of(name);
                    String role = treatment.role();
                    boolean undecided =
                            !coverage.closed() && !coverage.treatments().containsKey(name);
                    if (plan.exclude().contains(name)) {
                        treatment = Treatment.IGNORED;
                        role = "excluded";
                    } else if (!observable.getOrDefault(name, true) && (undecided || !treatment.required())) {
                        treatment = Treatment.IGNORED;
                        role = "unobservable";
                    } else if (undecided) {
                        role = "undecided";
                    }
                    return new ApplicationCoverage(
                            name,
                            treatment.required(),
                            treatment.onCrash(),
                            role,
                            paused && coverage.blocking().contains(name));
                });
    }

    /** Counts the connected instances that report each gray value as unread. */
    private List<RolloutStatus.Unread> unread(GrayRelease gray, List<SubscriberEntry> subscriptions) {
        Map<DeliveryRemark, Set<String>> instances =
                new TreeMap<>(Comparator.comparing(DeliveryRemark::key).thenComparing(DeliveryRemark::reason));
        for (SubscriberEntry entry : subscriptions) {
            for (DeliveryRemark each : entry.receipt().refused()) {
                if (entry.receipt().presence() == SubscriberPresence.CONNECTED
                        && each.kind() == DeliveryRemark.Kind.UNREAD
                        && each.version() == gray.version()
                        && canRead(each.key())) {
                    instances
                            .computeIfAbsent(each, any -> new HashSet<>())
                            .add(entry.subscriber().instance());
                }
            }
        }
        return ApiJson.list(instances.entrySet().stream(), each -> {
            String key = each.getKey().key();
            return new RolloutStatus.Unread(
                    key,
                    reader.quote(store.namespace(), key, each.getKey().reason()),
                    each.getValue().size());
        });
    }

    private RolloutReach reach(RolloutPlan plan, Collection<String> keys, List<SubscriberEntry> subscriptions) {
        return RolloutReach.of(plan, keys.stream().filter(this::canRead).toList(), visible(subscriptions));
    }

    RolloutStatus detail(Rollout rollout, DeliveryTable deliveries) {
        return detail(rollout, deliveries, changes(rollout), List.of());
    }

    /** Omits the changes if they exceed the limit, because the response to a committed write must not fail. */
    RolloutStatus detailAfterWrite(Rollout rollout, DeliveryTable deliveries, long bytesMax, List<Finding> warnings) {
        try {
            return detail(
                    rollout,
                    deliveries,
                    ExpansionBudget.within(bytesMax, () -> {
                        List<RolloutStatus.Change> changes = changes(rollout);
                        ExpansionBudget.charge(JsonSize.of(changes).length());
                        return changes;
                    }),
                    warnings);
        } catch (ExpansionBudget.ExceededException e) {
            return detail(rollout, deliveries, null, warnings);
        }
    }

    private RolloutStatus detail(
            Rollout rollout,
            DeliveryTable deliveries,
            @Nullable List<RolloutStatus.Change> changes,
            List<Finding> warnings) {
        List<SubscriberEntry> subscriptions = deliveries.withDeparted(store.tree(), store.namespace());
        GrayRelease gray = store.gray(rollout);
        Collection<ProcessReport> reports = gray == null ? List.of() : ProcessReport.of(visible(subscriptions), gray);
        Map<String, ProcessReport> connected = new TreeMap<>();
        reports.stream()
                .filter(ProcessReport::isConnected)
                .forEach(report -> connected.merge(report.name(), report, ProcessReport::merge));
        Set<String> caughtUp =
                ProcessReport.caughtUp(subscriptions, GrayReleaseStore.changedAt(store.tree(), store.namespace()));
        List<String> unconfirmed = rollout.state().isActive()
                ? List.of()
                : rollout.canaries().without(caughtUp).exposed();
        List<String> unobservable = visible(subscriptions).stream()
                .filter(entry -> entry.receipt().presence() == SubscriberPresence.CONNECTED)
                .map(SubscriberEntry::subscriber)
                .filter(subscriber -> !subscriber.isPush()
                        && rollout.spec().keys().stream().anyMatch(key -> subscriber.subscribesTo(key.name())))
                .map(ConfigSubscriber::instance)
                .distinct()
                .sorted()
                .toList();
        RolloutReach reach = reach(rollout.spec().plan(), rollout.spec().keyNames(), subscriptions);
        return new RolloutStatus(
                summary(rollout),
                rollout.state().isActive() ? reach.message() : null,
                ApiJson.list(rollout.events(), event -> event(rollout, event)),
                changes == null ? List.of() : changes,
                changes == null,
                gray == null ? List.of() : instances(rollout, connected, reports),
                counts(connected.values()),
                applications(rollout, connected.values()),
                coverage(rollout, reach),
                gray == null ? List.of() : unread(gray, subscriptions),
                unobservable,
                deliveries.anonymous().count(store.namespace()),
                unconfirmed,
                warnings);
    }

    private List<SubscriberEntry> visible(List<SubscriberEntry> subscriptions) {
        return subscriptions.stream()
                .filter(entry -> caller.canReadAnyUnder(
                        entry.subscriber().prefix().isEmpty()
                                ? Resource.namespace(store.namespace())
                                : Resource.key(
                                        store.namespace(), entry.subscriber().prefix())))
                .toList();
    }

    private List<RolloutStatus.Change> changes(Rollout rollout) {
        return ApiJson.list(
                store.items(rollout).stream().filter(item -> caller.canReadKey(item.key())),
                item -> new RolloutStatus.Change(
                        item.key().key(),
                        item.base(),
                        EncodedValue.of(reader.published(item.key())),
                        EncodedValue.of(reader.value(item))));
    }

    private static RolloutStatus.Counts counts(Collection<ProcessReport> connected) {
        long selected = connected.stream().filter(ProcessReport::selected).count();
        long applied = connected.stream()
                .filter(each -> each.status() == Status.APPLIED)
                .count();
        return new RolloutStatus.Counts(connected.size(), (int) selected, (int) applied);
    }

    /** Includes the applications that have lost all their instances. */
    private List<RolloutStatus.Application> applications(Rollout rollout, Collection<ProcessReport> connected) {
        Map<String, List<ProcessReport>> byName = new TreeMap<>();
        if (rollout.state().isActive() && rollout.keys().stream().allMatch(caller::canReadKey)) {
            rollout.canaries().rosters().keySet().forEach(name -> byName.put(name, new ArrayList<>()));
        }
        connected.forEach(each -> byName.computeIfAbsent(each.application(), any -> new ArrayList<>())
                .add(each));
        return ApiJson.list(
                byName.entrySet().stream(),
                each -> new RolloutStatus.Application(
                        each.getKey(),
                        counts(each.getValue()),
                        rollout.spec().plan().exclude().contains(each.getKey()),
                        each.getValue().isEmpty() || each.getValue().stream().anyMatch(ProcessReport::observable)));
    }

    /** Lists the connected instances, and the canaries that disconnected without a clean exit. */
    private List<RolloutStatus.Instance> instances(
            Rollout rollout, Map<String, ProcessReport> connected, Collection<ProcessReport> reports) {
        Map<String, ProcessReport> listed = new TreeMap<>();
        rollout.canaries().exposed().forEach(name -> listed.put(name, ProcessReport.unknown(name)));
        reports.forEach(report -> listed.replace(report.name(), report));
        listed.putAll(connected);
        return ApiJson.list(
                listed.values().stream().sorted(Comparator.comparing(report -> !report.selected())), this::instance);
    }

    private RolloutStatus.Instance instance(ProcessReport report) {
        boolean explained = !report.key().isEmpty() && canRead(report.key());
        return new RolloutStatus.Instance(
                report.name(),
                report.identity(),
                report.application().isEmpty() ? report.name() : report.application(),
                report.selected(),
                report.observable(),
                report.status().externalName(),
                explained ? report.key() : null,
                explained ? report.reason() : null,
                explained && report.status() == Status.OVERRIDDEN);
    }
}
