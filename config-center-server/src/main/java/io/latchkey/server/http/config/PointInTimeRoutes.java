package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.PointInTimeView;
import io.latchkey.server.config.PointInTimeView.Moment;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Returns all values under a prefix in one response, either current or at a point in time. */
public record PointInTimeRoutes(HttpLoopContext loop) {
    static final String AT = "at";
    private static final String PARTLY = "partly";

    private static final int KEYS = 10_000;
    private static final int KEYS_MAX = 100_000;

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.read(
                ConfigRoutes.NAMESPACE + "/values",
                RequiredPermission.someKeys(),
                this::values,
                "prefix",
                "after",
                "limit",
                AT,
                PARTLY));
    }

    /** @throws ProblemException if the parameter is not a time in the past */
    static Moment moment(HttpLoopContext loop, String text) {
        Moment moment = BodyFields.parsed(() -> Moment.parse(text));
        if (moment instanceof Moment.AtTime at && at.timeMs() > loop.wallClockMs()) {
            throw ProblemException.badRequest("'" + text + "' is in the future; specify a past time");
        }
        return moment;
    }

    /** Returns the requested point in time, or null for the present. */
    static @Nullable Moment moment(HttpLoopContext loop, ApiRequest request) {
        String text = request.query(AT);
        return text == null ? null : moment(loop, text);
    }

    private void values(ApiRequest request) {
        String namespace = request.namespace();
        String prefix = Objects.requireNonNullElse(request.query("prefix"), "");
        String after = Objects.requireNonNullElse(request.query("after"), "");
        int limit = request.query("limit", KEYS, 1, KEYS_MAX);
        Moment moment = moment(loop, request);
        boolean partly = request.query(PARTLY, 0, 0, 1) == 1;
        long bytesMax = loop.config().limits().answerBytesMax();
        loop.survey(request, tree -> {
            Source source = moment == null ? now(tree, namespace) : then(tree, namespace, moment, partly);
            JsonArray entries = new JsonArray();
            JsonObject answer = new JsonObject().put("zxid", ApiJson.zxid(tree.zxid()));
            long bytes = 0;
            String last = "";
            for (String name : source.keys()) {
                ConfigKey key = new ConfigKey(namespace, name);
                boolean wanted = name.startsWith(prefix) && name.compareTo(after) > 0;
                if (!wanted || !request.visitor().readsKey(namespace, name)) {
                    continue;
                }
                ConfigTree.Entry entry = source.entry().apply(key);
                if (entry == null) {
                    continue;
                }
                bytes += entry.value().length;
                if (entries.size() == limit || (bytes > bytesMax && !entries.isEmpty())) {
                    // The response would be too large, so return a cursor.
                    answer.put("next", last);
                    break;
                }
                entries.add(ApiJson.entry(entry));
                last = name;
            }
            List<String> unknown = source.unknown().stream()
                    .filter(name -> name.startsWith(prefix))
                    .filter(name -> request.visitor().readsKey(namespace, name))
                    .sorted()
                    .toList();
            if (!unknown.isEmpty()) {
                answer.put("unknown", new JsonArray(unknown));
            }
            return ApiResponse.ok(answer.put("entries", entries));
        });
    }

    /**
     * @param keys the sorted keys
     * @param unknown the keys that the history no longer covers
     */
    private record Source(
            Iterable<String> keys, List<String> unknown, Function<ConfigKey, ConfigTree.@Nullable Entry> entry) {}

    private Source now(DataTree tree, String namespace) {
        ConfigTree center = new ConfigTree(tree);
        var node = center.namespaceNode(namespace);
        if (node == null) {
            throw ConfigRoutes.noNamespace(namespace);
        }
        return new Source(loop.keys().page(node, "", Integer.MAX_VALUE).keys(), List.of(), center::get);
    }

    private static Source then(DataTree tree, String namespace, Moment moment, boolean partly) {
        PointInTimeView past = PointInTimeView.of(new ConfigTree(tree), namespace, moment);
        List<String> unknown = new ArrayList<>();
        return new Source(partly ? past.keys((key, why) -> unknown.add(key)) : past.keys(), unknown, past::get);
    }
}
