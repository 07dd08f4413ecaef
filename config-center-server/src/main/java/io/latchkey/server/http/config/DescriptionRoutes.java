package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.DescriptionList;
import io.latchkey.server.api.config.DescriptionRequest;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.description.DescriptionStore;
import io.latchkey.server.config.description.DescriptionText;
import io.latchkey.server.config.description.DescriptionWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Endpoints for the descriptions of keys. */
public record DescriptionRoutes(HttpLoopContext loop) {
    private static final String DESCRIPTIONS = ConfigRoutes.NAMESPACE + "/descriptions";
    private static final String KEY = "key";
    private static final int PAGE_MAX = 2_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(DESCRIPTIONS, RequiredPermission.someKeys(), this::list, KEY, "limit", "after"),
                Endpoint.of(POST, DESCRIPTIONS, RequiredPermission.someKeys(Action.WRITE), this::describe)
                        .withBody(RequestBodyType.VALUES));
    }

    private void list(ApiRequest request) {
        String namespace = request.namespace();
        String name = request.query(KEY);
        ConfigKey only = name == null ? null : ReleaseBody.key(namespace, name);
        int limit = request.query("limit", PAGE_MAX, 1, PAGE_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        loop.readInBackground(request, tree -> {
            DescriptionStore store = new DescriptionStore(tree, namespace);
            Stream<String> described = only == null
                    ? store.keys()
                    : Stream.of(only.key()).filter(key -> !store.get(key).isEmpty());
            Stream<String> keys = described
                    .filter(key -> key.compareTo(after) > 0 && request.caller().canReadKey(namespace, key))
                    .sorted();
            Page<DescriptionList.Entry> page =
                    Page.of(keys, limit, key -> key, key -> new DescriptionList.Entry(key, store.get(key)));
            return ApiResponse.ok(new DescriptionList(page.elements(), page.next()));
        });
    }

    private void describe(ApiRequest request) {
        loop.requireServing();
        request.respond(request.context()
                .vertx()
                .executeBlocking(() -> edits(request), false)
                .compose(edits -> apply(request, edits)));
    }

    private Future<ApiResponse> apply(ApiRequest request, List<DescriptionWrite.Edit> edits) {
        for (DescriptionWrite.Edit edit : edits) {
            if (edit.expected() != null) { // The outcome reveals whether the text matches.
                request.require(Action.READ, Resource.key(request.namespace(), edit.key()));
            }
        }
        ConfigWrite write = new DescriptionWrite(
                request.namespace(), edits, loop.dependencies().pending());
        return new ConfigWriteService(loop)
                .perform(request, ConfigWriteService.provenance(request, request.note(0)), write)
                .map(done -> ApiResponse.noContent());
    }

    private static List<DescriptionWrite.Edit> edits(ApiRequest request) {
        List<DescriptionRequest.Edit> changes =
                request.body(DescriptionRequest.class).changes();
        if (changes.isEmpty() || changes.size() > DescriptionRequest.CHANGES_MAX) {
            throw ProblemException.badRequest(
                    "\"changes\" must be an array of 1 to " + DescriptionRequest.CHANGES_MAX + " descriptions");
        }
        Map<String, DescriptionWrite.Edit> edits = new LinkedHashMap<>();
        for (DescriptionRequest.Edit change : changes) {
            DescriptionWrite.Edit edit = edit(request.namespace(), change);
            if (edits.put(edit.key(), edit) != null) {
                throw ProblemException.badRequest("duplicate key '" + edit.key() + "'");
            }
        }
        return List.copyOf(edits.values());
    }

    private static DescriptionWrite.Edit edit(String namespace, DescriptionRequest.Edit change) {
        String key = ReleaseBody.key(namespace, change.key()).key();
        String text = change.description().strip();
        String problem = DescriptionText.validationError(text);
        if (problem != null) {
            throw ProblemException.badRequest("the description of key '" + key + "' " + problem);
        }
        return new DescriptionWrite.Edit(key, text, change.ifDescription());
    }
}
