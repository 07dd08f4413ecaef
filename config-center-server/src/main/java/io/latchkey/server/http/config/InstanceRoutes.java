package io.latchkey.server.http.config;

import io.latchkey.server.api.delivery.InstanceList;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.RequiredPermission;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the instances that subscribe over HTTP. They have no session, so the list of sessions omits them. */
public record InstanceRoutes(HttpLoopContext loop) {
    private static final int LISTED_MAX = 10_000;

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.read("/api/v1/instances", RequiredPermission.SIGNED_IN, this::list, "limit", "after"));
    }

    private static boolean usesHttp(ConfigSubscriber subscriber) {
        return subscriber.feed() == HttpSubscribers.FEED || !subscriber.isPush();
    }

    private void list(ApiRequest request) {
        int limit = request.query("limit", LISTED_MAX, 1, LISTED_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        DeliveryTable deliveries = loop.dependencies().deliveries();
        loop.readInBackground(request, tree -> {
            List<ConfigSubscriber> connected = new ArrayList<>();
            for (String namespace : deliveries.namespaces((subscriber, ack) -> usesHttp(subscriber))) {
                for (SubscriberEntry entry : deliveries.of(tree, namespace)) {
                    if (entry.receipt().presence() == SubscriberPresence.CONNECTED) {
                        connected.add(entry.subscriber());
                    }
                }
            }
            NavigableMap<String, List<ConfigSubscriber>> instances = connected.stream()
                    .filter(subscriber -> usesHttp(subscriber)
                            && request.caller().canReadAnyUnder(DeliveryRoutes.followed(subscriber)))
                    .collect(Collectors.groupingBy(InstanceRoutes::name, TreeMap::new, Collectors.toList()));
            Stream<List<ConfigSubscriber>> rest = instances.tailMap(after, false).values().stream();
            Page<InstanceList.Instance> page =
                    Page.of(rest, limit, all -> name(all.getFirst()), InstanceRoutes::describe);
            return ApiResponse.ok(new InstanceList(page.elements(), page.next(), instances.size()));
        });
    }

    private static String name(ConfigSubscriber subscriber) {
        return JsonArray.of(
                        subscriber.application(),
                        subscriber.instance(),
                        subscriber.identity().name())
                .encode();
    }

    private static InstanceList.Instance describe(List<ConfigSubscriber> subscriptions) {
        ConfigSubscriber first = subscriptions.get(0);
        Stream<String> reads = subscriptions.stream()
                .map(each -> each.namespace() + (each.prefix().isEmpty() ? "" : "/" + each.prefix()))
                .distinct();
        return new InstanceList.Instance(
                first.application(),
                first.instance(),
                first.identity().name(),
                first.address(),
                ApiJson.list(reads, each -> each));
    }
}
