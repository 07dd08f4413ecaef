package io.latchkey.server.http.support;

import io.latchkey.server.config.effect.EndedRollout;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds the rollouts and schedules that a write has ended to its response: in a header, because some responses have no
 * body, and also in a JSON body. Omits those of which the caller may read no key. Confined to the event loop.
 *
 * @param before the tree against which the write was checked
 * @param after the tree immediately after the write
 */
public record EndedRolloutReport(HttpLoopContext loop, ApiRequest request, DataTree before, DataTree after) {
    private static final String HEADER = "Latchkey-Ended-Rollouts";

    /** Bounds the header. One namespace has fewer active rollouts. */
    private static final int LISTED_MAX = 50;

    private record Listed(String namespace, int number, String state) {}

    /** @param namespaces those that the write may have changed */
    public Future<ApiResponse> addTo(ApiResponse response, Collection<String> namespaces) {
        PendingStores stores = loop.dependencies().pending();
        if (before.zxid() == after.zxid()
                || namespaces.stream().noneMatch(name -> stores.mayHaveRollouts(before, name))) {
            return Future.succeededFuture(response);
        }
        AuthenticatedCaller caller = request.caller();
        return request.context()
                .vertx()
                .executeBlocking(
                        () -> with(
                                response,
                                namespaces.stream()
                                        .flatMap(name -> stores.endedRollouts(before, after, name).stream())
                                        .filter(ended -> ended.keys().stream()
                                                .anyMatch(key -> caller.canReadKey(ended.namespace(), key)))
                                        .limit(LISTED_MAX)
                                        .toList()),
                        false);
    }

    private static ApiResponse with(ApiResponse response, List<EndedRollout> all) {
        if (all.isEmpty()) {
            return response;
        }
        Map<String, String> headers = new HashMap<>(response.headers());
        for (EndedRollout ended : all) {
            String namespace =
                    URLEncoder.encode(ended.namespace(), StandardCharsets.UTF_8).replace("+", "%20");
            headers.merge(HEADER, namespace + "/" + ended.number() + "=" + ended.state(), (a, b) -> a + ", " + b);
        }
        Buffer body = response.body();
        List<Listed> listed = ApiJson.list(all, ended -> new Listed(ended.namespace(), ended.number(), ended.state()));
        return new ApiResponse(
                response.status(),
                headers,
                body == null ? null : JsonEncoder.encode(new JsonObject(body).put("endedRollouts", listed)));
    }
}
