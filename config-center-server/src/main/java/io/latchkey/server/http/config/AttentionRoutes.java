package io.latchkey.server.http.config;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.delivery.CrashedRelease;
import io.latchkey.server.api.rollout.RolloutSummary;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.delivery.DeliveryReport;
import io.latchkey.server.delivery.DeliveryState;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the pending and failed changes of all namespaces, limited to the keys that the caller may read. */
public record AttentionRoutes(HttpLoopContext loop, Rollouts rollouts) {
    private static final String NAMESPACE = "namespace";

    /** The maximum length of each list, unless the request is for one namespace. */
    private static final int LISTED_MAX = 1_000;

    /** Supplies the rollouts that are active or have failed. */
    public interface Rollouts {
        Stream<RolloutSummary> list(DataTree tree, AuthenticatedCaller caller, Predicate<String> namespaces);
    }

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.read("/api/v1/attention", RequiredPermission.SIGNED_IN, this::list, NAMESPACE));
    }

    private void list(ApiRequest request) {
        String only = request.query(NAMESPACE);
        Predicate<String> wanted = name -> only == null || only.equals(name);
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            DraftJson drafts = new DraftJson(config, caller, loop.wallClockMs());
            Stream<JsonObject> rejected =
                    loop
                            .dependencies()
                            .deliveries()
                            .namespaces((subscriber, ack) -> !ack.refused().isEmpty())
                            .stream()
                            .filter(wanted)
                            .flatMap(name -> rejected(config, caller, name));
            Stream<JsonObject> reviews = config.namespaces().stream()
                    .filter(wanted)
                    .filter(name -> new DraftStore(tree, name).count() > 0
                            && NamespaceSettings.reviewingNamespace(tree, name) != null)
                    .flatMap(name -> reviews(drafts, name));
            Stream<CrashedRelease> crashes =
                    new CrashAttention(loop.dependencies().deliveries(), caller).list(tree, wanted, loop.wallClockMs());
            Stream<JsonObject> gray =
                    config.namespaces().stream().filter(wanted).flatMap(name -> grayReleases(tree, caller, name));
            Limiter limiter = new Limiter(only == null ? LISTED_MAX : Integer.MAX_VALUE, new TreeMap<>());
            Function<JsonObject, String> namespace = each -> each.getString(NAMESPACE);
            JsonObject json = new JsonObject()
                    .put("rollouts", limiter.first(rollouts.list(tree, caller, wanted), RolloutSummary::namespace))
                    .put("crashes", limiter.first(crashes, CrashedRelease::namespace))
                    .put("grayReleases", limiter.first(gray, namespace))
                    .put("rejected", limiter.first(rejected, namespace))
                    .put("reviews", limiter.first(reviews, namespace));
            return ApiResponse.ok(limiter.omitted().isEmpty() ? json : json.put("omitted", limiter.omitted()));
        });
    }

    /** Shortens lists, and counts the rest by namespace. */
    private record Limiter(int limit, Map<String, Integer> omitted) {
        <T> List<T> first(Stream<T> all, Function<T, String> namespace) {
            List<T> first = new ArrayList<>();
            all.forEachOrdered(each -> {
                if (first.size() < limit) {
                    first.addAll(ApiJson.list(List.of(each), same -> same)); // Charges the memory budget.
                } else {
                    omitted.merge(namespace.apply(each), 1, Integer::sum);
                }
            });
            return first;
        }
    }

    private static Stream<JsonObject> grayReleases(DataTree tree, AuthenticatedCaller caller, String namespace) {
        return GrayReleaseStore.read(tree, namespace).stream()
                .filter(release -> release.rollout() == 0)
                .flatMap(release -> Stream.of(release.keys().stream()
                                .filter(key -> caller.canReadKey(namespace, key))
                                .toList())
                        .filter(keys -> !keys.isEmpty())
                        .map(keys -> new JsonObject()
                                .put(NAMESPACE, namespace)
                                .put("number", release.number())
                                .put("timeMs", release.timeMs())
                                .put("keys", new JsonArray(keys))));
    }

    /** Omits the reasons, which can quote values and would therefore be audited on every poll. */
    private Stream<JsonObject> rejected(ConfigTree config, AuthenticatedCaller caller, String namespace) {
        Map<String, Set<String>> instances = new TreeMap<>();
        for (DeliveryReport.ClientStatus client :
                DeliveryRoutes.current(loop, config, namespace).clients()) {
            for (DeliveryRemark each : client.refused()) {
                if (client.state() != DeliveryState.OFFLINE
                        && each.kind() == DeliveryRemark.Kind.REFUSED
                        && caller.canReadKey(namespace, each.key())) {
                    instances
                            .computeIfAbsent(each.key(), key -> new HashSet<>())
                            .add(client.known().subscriber().instance());
                }
            }
        }
        return instances.entrySet().stream()
                .map(each -> new JsonObject()
                        .put(NAMESPACE, namespace)
                        .put("key", each.getKey())
                        .put("instances", each.getValue().size()));
    }

    /** Describes each request by an outdated draft, or otherwise by its first. */
    private static Stream<JsonObject> reviews(DraftJson json, String namespace) {
        return json
                .readable(namespace)
                .collect(Collectors.groupingBy(Draft::request, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(drafts -> new JsonObject(MessageType.members(json.summary(drafts.stream()
                                .filter(json::isOutdated)
                                .findFirst()
                                .orElse(drafts.get(0)))))
                        .put("drafts", drafts.size()));
    }
}
