package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.ActiveGray;
import io.latchkey.server.api.config.KeyEntry;
import io.latchkey.server.api.config.KeyValues;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Returns many values in one response: those of named keys, or all under a prefix, currently or at a point in time. */
public record PointInTimeRoutes(HttpLoopContext loop) {
    static final String AT = "at";
    private static final String PARTLY = "partly";

    private static final int NAMED_KEYS_MAX = 1_000;
    private static final int KEYS = 10_000;
    private static final int KEYS_MAX = 100_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(
                        ConfigRoutes.NAMESPACE + "/values",
                        RequiredPermission.someKeys(),
                        this::values,
                        "prefix",
                        "after",
                        "limit",
                        AT,
                        PARTLY),
                Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/values",
                        RequiredPermission.someKeys(),
                        this::namedValues,
                        HttpLoopContext.CONSISTENCY));
    }

    /** @throws ProblemException if the parameter is not a time in the past */
    static PointInTime pointInTime(HttpLoopContext loop, String text) {
        PointInTime moment = ProblemException.parseOrReject(() -> PointInTime.parse(text));
        if (moment instanceof PointInTime.AtTime at && at.timeMs() > loop.wallClockMs()) {
            throw ProblemException.badRequest("'" + text + "' is in the future; specify a past time");
        }
        return moment;
    }

    /** Returns the requested point in time, or null for the present. */
    static @Nullable PointInTime pointInTime(HttpLoopContext loop, ApiRequest request) {
        String text = request.query(AT);
        return text == null ? null : pointInTime(loop, text);
    }

    private void values(ApiRequest request) {
        String namespace = request.namespace();
        String prefix = Objects.requireNonNullElse(request.query("prefix"), "");
        String after = Objects.requireNonNullElse(request.query("after"), "");
        int limit = request.query("limit", KEYS, 1, KEYS_MAX);
        PointInTime moment = pointInTime(loop, request);
        boolean partly = request.query(PARTLY, 0, 0, 1) == 1;
        loop.readInBackground(request, tree -> {
            ConfigTree config = moment == null ? ConfigRoutes.requireNamespace(tree, namespace) : new ConfigTree(tree);
            NamespaceState state = NamespaceState.of(config, namespace, moment);
            Stream<String> names = state.names(loop.keys(), prefix, after, List.of());
            return page(
                    request,
                    state,
                    names,
                    limit,
                    partly,
                    request.caller().at(tree).canReadAllKeys(namespace));
        });
    }

    /** Uses POST because the names do not fit in a URL. */
    private void namedValues(ApiRequest request) {
        String namespace = request.namespace();
        List<String> names = request.body(KeyValues.Request.class).keys();
        if (names.isEmpty() || names.size() > NAMED_KEYS_MAX) {
            throw ProblemException.badRequest(
                    "\"keys\" must list 1 to " + NAMED_KEYS_MAX + " keys, but lists " + names.size());
        }
        names.forEach(name -> ReleaseBody.key(namespace, name));
        loop.readInBackground(request, tree -> {
            NamespaceState state = NamespaceState.of(ConfigRoutes.requireNamespace(tree, namespace), namespace, null);
            return page(request, state, names.stream().distinct().sorted(), NAMED_KEYS_MAX, false, null);
        });
    }

    /** @param partly whether to list the keys that the history no longer covers, instead of failing */
    private ApiResponse page(
            ApiRequest request,
            NamespaceState state,
            Stream<String> names,
            int limit,
            boolean partly,
            @Nullable Boolean allReadable) {
        String namespace = request.namespace();
        DataTree tree = state.config().tree();
        ConfigReader.Bulk reader = loop.reader(tree, request.caller()).bulk(namespace);
        Page<KeyEntry> page = new Page<>();
        List<KeyEntry> entries = page.elements();
        List<String> unknown = new ArrayList<>();
        String next = null;
        long bytes = 0;
        String last = "";
        // The history of an unreadable key does not affect the response.
        Iterator<String> readable = names.filter(name -> request.caller().canReadKey(namespace, name))
                .iterator();
        while (readable.hasNext()) {
            String name = readable.next();
            ConfigKeyEntry entry;
            try {
                entry = state.get(name);
            } catch (ConfigWriteException e) {
                if (!partly) {
                    throw loop.reader(tree, request.caller())
                            .diagnostics(namespace, List.of())
                            .render(e);
                }
                unknown.add(name);
                last = name;
                continue;
            }
            if (entry == null) {
                continue;
            }
            byte[] value = reader.value(entry);
            bytes += value.length;
            if (entries.size() == limit
                    || (bytes > loop.config().limits().responseBytesMax() && !entries.isEmpty())
                    || !page.add(ConfigMessages.entry(entry, value, null))) {
                // The response would be too large, so return a cursor.
                next = last;
                break;
            }
            last = name;
        }
        PointInTimeView past = state.past();
        ActiveGray gray = past != null ? new GrayHistoryJson(tree, namespace, request.caller()).activeAt(past) : null;
        return ApiResponse.ok(new KeyValues(ApiJson.zxid(tree.zxid()), entries, next, allReadable, unknown, gray));
    }
}
