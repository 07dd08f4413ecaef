package io.latchkey.server.http.rollout;

import io.latchkey.protocol.DeliveryRemark;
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
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.rollout.Coverage;
import io.latchkey.server.rollout.EnumNames;
import io.latchkey.server.rollout.ProcessReport;
import io.latchkey.server.rollout.Rollout;
import io.latchkey.server.rollout.RolloutEvent;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutReach;
import io.latchkey.server.rollout.RolloutSpec;
import io.latchkey.server.rollout.RolloutState;
import io.latchkey.server.rollout.RolloutStore;
import io.latchkey.server.rollout.Treatment;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The API form of a namespace's rollouts, limited to the keys that the caller may read. */
record RolloutJson(RolloutStore store, AuthenticatedCaller caller, ConfigReader reader, long nowMs) {
    boolean isVisible(Rollout rollout) {
        return rollout.keys().stream().anyMatch(caller::canReadKey);
    }

    private boolean canRead(String key) {
        return caller.canReadKey(store.namespace(), key);
    }

    JsonObject summary(Rollout rollout) {
        return summary(rollout, event -> event(rollout, event));
    }

    /** Omits the reason of the outcome, which can quote a value, so that it is not an audited read. */
    JsonObject overview(Rollout rollout) {
        return summary(
                rollout,
                event -> event.key().isEmpty() || canRead(event.key())
                        ? event.withReason(event.key(), "").json()
                        : redacted(event));
    }

    private static JsonObject redacted(RolloutEvent event) {
        return event.withReason("", "").json().put("summary", "caused by a key that you cannot read");
    }

    private JsonObject summary(Rollout rollout, Function<RolloutEvent, JsonObject> outcome) {
        RolloutSpec spec = rollout.spec();
        JsonArray keys = ApiJson.array(
                spec.keys().stream().filter(key -> canRead(key.name())),
                key -> new JsonObject().put("key", key.name()).put("kind", key.delete() ? "DELETE" : "PUT"));
        ZNode node = Objects.requireNonNull(store.tree().node(store.path(rollout.number())));
        JsonObject json = new JsonObject()
                .put("namespace", rollout.namespace())
                .put("number", rollout.number())
                .put(BodyFields.VERSION, rollout.eventCount())
                .put("state", EnumNames.of(rollout.state()))
                .put("active", rollout.state().isActive())
                .put("keys", keys)
                .put("author", spec.provenance().author())
                .put("comment", spec.provenance().comment())
                .put("timeMs", node.ctime())
                .put("approved", spec.provenance().approval().approved())
                .mergeIn(spec.plan().json())
                .put("step", rollout.step());
        if (rollout.isHolding()) {
            long remainingMs = rollout.latest().timeMs() + spec.plan().holdMs() - nowMs;
            json.put("holdRemainingMs", Math.max(0, Math.min(spec.plan().holdMs(), remainingMs)));
        }
        if (rollout.gray() != 0) {
            json.put("gray", rollout.gray());
        }
        if (rollout.state() == RolloutState.SCHEDULED && rollout.latest().awaiting()) {
            json.put("waiting", true);
        }
        if (rollout.isRetryable()) {
            json.put("retryable", true);
        }
        if (rollout.isUnverified()) {
            json.put("unverified", true);
        }
        if (rollout.release() != 0) {
            json.put("release", rollout.release());
        }
        if (!rollout.state().isActive() || rollout.state() == RolloutState.PAUSED) {
            json.put("outcome", outcome.apply(rollout.latest()));
        }
        return spec.provenance().approval().addNamesTo(json);
    }

    private JsonObject event(Rollout rollout, RolloutEvent event) {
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
        return readable ? event.json() : redacted(event);
    }

    /** Describes a rollout that has not been created. */
    JsonObject preview(RolloutPlan plan, Collection<String> keys, DeliveryTable deliveries) {
        List<SubscriberEntry> subscriptions = deliveries.withDeparted(store.tree(), store.namespace());
        RolloutReach reach = reach(plan, keys, subscriptions);
        return new JsonObject()
                .put("namespace", store.namespace())
                .mergeIn(plan.json())
                .put("reach", reach.json())
                .put(
                        "coverage",
                        coverage(
                                plan,
                                Coverage.NONE,
                                reach.observable(),
                                reach.observable().keySet(),
                                false));
    }

    private JsonArray coverage(Rollout rollout, RolloutReach reach) {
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
    private static JsonArray coverage(
            RolloutPlan plan, Coverage coverage, Map<String, Boolean> observable, Set<String> names, boolean paused) {
        return ApiJson.array(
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
                    return new JsonObject()
                            .put("application", name)
                            .put("required", treatment.required())
                            .put("onCrash", EnumNames.of(treatment.onCrash()))
                            .put("role", role)
                            .put("blocking", paused && coverage.blocking().contains(name));
                });
    }

    /** Counts the connected instances that report each gray value as unread. */
    private JsonArray unread(GrayRelease gray, List<SubscriberEntry> subscriptions) {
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
        return ApiJson.array(instances.entrySet().stream(), each -> {
            String key = each.getKey().key();
            return new JsonObject()
                    .put("key", key)
                    .put(
                            "reason",
                            reader.quote(store.namespace(), key, each.getKey().reason()))
                    .put("instances", each.getValue().size());
        });
    }

    private RolloutReach reach(RolloutPlan plan, Collection<String> keys, List<SubscriberEntry> subscriptions) {
        return RolloutReach.of(plan, keys.stream().filter(this::canRead).toList(), visible(subscriptions));
    }

    JsonObject detail(Rollout rollout, DeliveryTable deliveries) {
        return detail(rollout, deliveries, changes(rollout));
    }

    /** Omits the changes if they exceed the limit, because the response to a committed write must not fail. */
    JsonObject detailAfterWrite(Rollout rollout, DeliveryTable deliveries, long bytesMax) {
        try {
            return detail(rollout, deliveries, ExpansionBudget.within(bytesMax, () -> {
                JsonArray changes = changes(rollout);
                ExpansionBudget.charge(JsonEncoder.length(changes));
                return changes;
            }));
        } catch (ExpansionBudget.ExceededException e) {
            return detail(rollout, deliveries, new JsonArray()).put("changesOmitted", true);
        }
    }

    private JsonObject detail(Rollout rollout, DeliveryTable deliveries, JsonArray changes) {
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
        JsonObject json = summary(rollout);
        RolloutReach reach = reach(rollout.spec().plan(), rollout.spec().keyNames(), subscriptions);
        if (rollout.state().isActive()) {
            json.put("reach", reach.json());
        }
        return json.put("events", ApiJson.array(rollout.events(), event -> event(rollout, event)))
                .put("changes", changes)
                .put("instances", gray == null ? new JsonArray() : instances(rollout, connected, reports))
                .mergeIn(counts(connected.values()))
                .put("applications", applications(rollout, connected.values()))
                .put("coverage", coverage(rollout, reach))
                .put("unread", gray == null ? new JsonArray() : unread(gray, subscriptions))
                .put("unobservable", new JsonArray(unobservable))
                .put("anonymous", deliveries.anonymous().count(store.namespace()))
                .put("mayStillHaveValue", new JsonArray(unconfirmed));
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

    private JsonArray changes(Rollout rollout) {
        return ApiJson.array(
                store.items(rollout).stream().filter(item -> caller.canReadKey(item.key())),
                item -> new JsonObject()
                        .put("key", item.key().key())
                        .put("base", item.base())
                        .put("before", ApiJson.value(reader.published(item.key())))
                        .put("after", ApiJson.value(reader.value(item))));
    }

    private static JsonObject counts(Collection<ProcessReport> connected) {
        return new JsonObject()
                .put("total", connected.size())
                .put(
                        "selected",
                        connected.stream().filter(ProcessReport::selected).count())
                .put(
                        "applied",
                        connected.stream()
                                .filter(each -> each.status() == ProcessReport.Status.APPLIED)
                                .count());
    }

    /** Includes the applications that have lost all their instances. */
    private JsonArray applications(Rollout rollout, Collection<ProcessReport> connected) {
        Map<String, List<ProcessReport>> byName = new TreeMap<>();
        if (rollout.state().isActive() && rollout.keys().stream().allMatch(caller::canReadKey)) {
            rollout.canaries().rosters().keySet().forEach(name -> byName.put(name, new ArrayList<>()));
        }
        connected.forEach(each -> byName.computeIfAbsent(each.application(), any -> new ArrayList<>())
                .add(each));
        return ApiJson.array(
                byName.entrySet().stream(),
                each -> new JsonObject()
                        .put("application", each.getKey())
                        .mergeIn(counts(each.getValue()))
                        .put("excluded", rollout.spec().plan().exclude().contains(each.getKey()))
                        .put(
                                "observable",
                                each.getValue().isEmpty()
                                        || each.getValue().stream().anyMatch(ProcessReport::observable)));
    }

    /** Lists the connected instances, and the canaries that disconnected without a clean exit. */
    private JsonArray instances(
            Rollout rollout, Map<String, ProcessReport> connected, Collection<ProcessReport> reports) {
        Map<String, ProcessReport> listed = new TreeMap<>();
        rollout.canaries().exposed().forEach(name -> listed.put(name, ProcessReport.unknown(name)));
        reports.forEach(report -> listed.replace(report.name(), report));
        listed.putAll(connected);
        return ApiJson.array(
                listed.values().stream().sorted(Comparator.comparing(report -> !report.selected())), report -> {
                    JsonObject json = new JsonObject()
                            .put("instance", report.name())
                            .put("identity", report.identity())
                            .put("application", report.application().isEmpty() ? report.name() : report.application())
                            .put("selected", report.selected())
                            .put("observable", report.observable())
                            .put("state", report.status().externalName());
                    return report.key().isEmpty() || !canRead(report.key())
                            ? json
                            : json.put("key", report.key()).put("reason", report.reason());
                });
    }
}
