package io.latchkey.server.http.config;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.api.attention.AttentionList;
import io.latchkey.server.api.delivery.CrashedRelease;
import io.latchkey.server.api.rollout.RolloutSummary;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.delivery.DeliveryReport;
import io.latchkey.server.delivery.DeliveryState;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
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
            DeliveryTable deliveries = loop.dependencies().deliveries();
            Stream<AttentionList.Rejection> rejected =
                    deliveries.namespaces((subscriber, ack) -> !ack.refused().isEmpty()).stream()
                            .filter(wanted)
                            .flatMap(name -> rejected(config, caller, name));
            Stream<AttentionList.Review> reviews = config.namespaces().stream()
                    .filter(wanted)
                    .filter(name -> new DraftStore(tree, name).count() > 0
                            && NamespaceSettings.reviewingNamespace(tree, name) != null)
                    .flatMap(name -> reviews(drafts, name));
            Stream<CrashedRelease> crashes =
                    new CrashAttention(deliveries, caller).list(tree, wanted, loop.wallClockMs());
            Stream<AttentionList.Gray> gray =
                    config.namespaces().stream().filter(wanted).flatMap(name -> grayReleases(tree, caller, name));
            Limiter limiter = new Limiter(only == null ? LISTED_MAX : Integer.MAX_VALUE, new TreeMap<>());
            return ApiResponse.ok(new AttentionList(
                    limiter.first(rollouts.list(tree, caller, wanted), RolloutSummary::namespace),
                    limiter.first(crashes, CrashedRelease::namespace),
                    limiter.first(gray, AttentionList.Gray::namespace),
                    limiter.first(rejected, AttentionList.Rejection::namespace),
                    limiter.first(reviews, review -> review.draft().namespace()),
                    limiter.omitted()));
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

    private static Stream<AttentionList.Gray> grayReleases(
            DataTree tree, AuthenticatedCaller caller, String namespace) {
        return GrayReleaseStore.read(tree, namespace).stream()
                .filter(release -> release.rollout() == 0)
                .map(release -> new AttentionList.Gray(
                        namespace,
                        release.number(),
                        release.timeMs(),
                        release.keys().stream()
                                .filter(key -> caller.canReadKey(namespace, key))
                                .toList()))
                .filter(release -> !release.keys().isEmpty());
    }

    /** Omits the reasons, which can quote values and would therefore be audited on every poll. */
    private Stream<AttentionList.Rejection> rejected(ConfigTree config, AuthenticatedCaller caller, String namespace) {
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
                .map(each -> new AttentionList.Rejection(
                        namespace, each.getKey(), each.getValue().size()));
    }

    /** Describes each request by an outdated draft, or otherwise by its first. */
    private static Stream<AttentionList.Review> reviews(DraftJson json, String namespace) {
        return json
                .readable(namespace)
                .collect(Collectors.groupingBy(Draft::request, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(drafts -> new AttentionList.Review(
                        json.summary(drafts.stream()
                                .filter(json::isOutdated)
                                .findFirst()
                                .orElse(drafts.get(0))),
                        drafts.size()));
    }
}
