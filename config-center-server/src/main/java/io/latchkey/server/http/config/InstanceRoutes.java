package io.latchkey.server.http.config;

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
import io.latchkey.server.http.support.JsonPage;
import io.latchkey.server.http.support.RequiredPermission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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
            return ApiResponse.ok(
                    JsonPage.of("instances", rest, limit, all -> name(all.getFirst()), InstanceRoutes::json)
                            .put("total", instances.size()));
        });
    }

    private static String name(ConfigSubscriber subscriber) {
        return JsonArray.of(
                        subscriber.application(),
                        subscriber.instance(),
                        subscriber.identity().name())
                .encode();
    }

    private static JsonObject json(List<ConfigSubscriber> subscriptions) {
        ConfigSubscriber first = subscriptions.get(0);
        return new JsonObject()
                .put("application", first.application())
                .put("instance", first.instance())
                .put("identity", first.identity().name())
                .put("address", first.address())
                .put(
                        "reads",
                        ApiJson.array(
                                subscriptions.stream()
                                        .map(subscriber -> subscriber.namespace()
                                                + (subscriber.prefix().isEmpty() ? "" : "/" + subscriber.prefix()))
                                        .distinct(),
                                each -> each));
    }
}
