package io.latchkey.server.http.config;

import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.delivery.GrayEvent;
import io.latchkey.server.delivery.GrayHistory;
import io.latchkey.server.delivery.GraySummary;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The API form of a namespace's gray release history. It omits gray releases of which the caller can read no key. */
public record GrayHistoryJson(DataTree tree, String namespace, AuthenticatedCaller caller) {
    private static final int KEYS_LISTED = 20;

    /** Returns the events with a zxid from {@code fromZxid} up to but excluding {@code toZxid}, newest first. */
    public Stream<JsonObject> events(long fromZxid, long toZxid) {
        return new GrayHistory(tree, namespace)
                .events()
                .takeWhile(event -> event.zxid() >= fromZxid)
                .filter(event -> event.zxid() < toZxid && isVisible(event.gray()))
                .map(this::json);
    }

    /** Returns the gray releases that are active now. */
    JsonArray active() {
        return json(new GrayHistory(tree, namespace).active());
    }

    /** Adds the gray releases that were active at a point in time to a response. */
    void addActiveAt(PointInTimeView point, JsonObject response) {
        GrayHistory history = new GrayHistory(tree, namespace);
        JsonArray active = json(history.activeAt(point));
        boolean complete = history.covers(point);
        if (!active.isEmpty() || !complete) {
            response.put("activeGray", active).put("activeGrayComplete", complete);
        }
    }

    private List<String> readableKeys(GraySummary gray) {
        return gray.keys().stream()
                .filter(key -> caller.canReadKey(namespace, key))
                .toList();
    }

    private boolean isVisible(GraySummary gray) {
        return gray.keys().stream().anyMatch(key -> caller.canReadKey(namespace, key));
    }

    private JsonArray json(List<GraySummary> all) {
        return ApiJson.array(
                all.stream().filter(this::isVisible),
                gray -> json(gray)
                        .put("author", gray.author())
                        .put("comment", gray.comment())
                        .put("timeMs", gray.startMs()));
    }

    private JsonObject json(GraySummary gray) {
        List<String> keys = readableKeys(gray);
        boolean readsAll = caller.isAllowed(Action.READ, Resource.namespace(namespace));
        JsonObject json = new JsonObject()
                .put("namespace", namespace)
                .put("number", gray.number())
                .put("audience", gray.audience().json())
                .put("priority", gray.priority())
                .put("changed", readsAll ? gray.keyCount() : keys.size())
                .put("keys", new JsonArray(keys.stream().limit(KEYS_LISTED).toList()));
        return gray.rollout() == 0 ? json : json.put("rollout", gray.rollout());
    }

    private JsonObject json(GrayEvent event) {
        JsonObject json = json(event.gray())
                .put("action", event.action().name().toLowerCase(Locale.ROOT))
                .put("author", event.author())
                .put("comment", comment(event))
                .put("zxid", ApiJson.zxid(event.zxid()))
                .put("timeMs", event.timeMs());
        GrayTargeting previous = event.previous();
        if (previous != null) {
            json.put("previousAudience", previous.json());
        }
        return event.release() == 0 ? json : json.put("release", event.release());
    }

    /** The comment with which the server ends the gray release of a rollout may name any of its keys. */
    private String comment(GrayEvent event) {
        GraySummary gray = event.gray();
        boolean generated = gray.rollout() != 0 && event.author().equals(RequestAttribution.SERVER.principal());
        return generated
                        && !caller.isAllowed(Action.READ, Resource.namespace(namespace))
                        && readableKeys(gray).size() < gray.keyCount()
                ? ""
                : event.comment();
    }
}
