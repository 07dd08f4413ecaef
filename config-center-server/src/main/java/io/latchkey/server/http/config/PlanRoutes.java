package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.plan.Parts;
import io.latchkey.server.api.plan.PartsRequest;
import io.latchkey.server.api.plan.PlanRequest;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans imports, copies and rollbacks, without changing anything. Dividing changes into releases is a request of its
 * own, because it spans the pages of a plan, follows the user's selection and reads no values.
 */
public record PlanRoutes(HttpLoopContext loop) {
    private static final String PLAN = ConfigRoutes.NAMESPACE + "/plan";
    private static final int STEPS_MAX = 10_000;
    /** Drafts are published with an author and a comment that are not known yet. */
    private static final int LATER_NOTE_BYTES = 200;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(POST, PLAN, RequiredPermission.someKeys(), this::plan, "limit", HttpLoopContext.CONSISTENCY)
                        .withBody(RequestBodyType.VALUES),
                Endpoint.of(POST, PLAN + "/parts", RequiredPermission.someKeys(Action.WRITE), this::parts)
                        .withBody(RequestBodyType.VALUES));
    }

    private void plan(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", STEPS_MAX, 1, STEPS_MAX);
        loop.readInBackground(request, tree -> {
            PlanRequest wanted = request.body(PlanRequest.class);
            try {
                return ApiResponse.ok(
                        new Planner(loop, request.caller(), new ConfigTree(tree), namespace, wanted, limit).plan());
            } catch (ConfigWriteException e) {
                throw loop.reader(tree, request.caller())
                        .diagnostics(namespace, List.of())
                        .render(e);
            }
        });
    }

    private void parts(ApiRequest request) {
        String namespace = request.namespace();
        loop.readInBackground(request, tree -> {
            PartsRequest body = request.body(PartsRequest.class);
            int noteBytes = ConfigWriteService.provenance(request, new Signature(body.author(), body.comment(), false))
                            .noteBytes()
                    + (body.drafts() ? LATER_NOTE_BYTES : 0);
            List<Integer> counts = new ArrayList<>();
            long bytes = 0;
            for (PartsRequest.Size change : body.changes()) {
                ConfigKey key = ReleaseBody.key(namespace, change.key());
                // Undoing the release publishes the current value, and should be atomic too.
                ZNode current = !body.drafts() && request.caller().canReadKey(key) ? tree.node(key.path()) : null;
                long size = ReleaseWrite.bytes(
                        change.key(), Math.max(change.bytes(), current == null ? 0 : current.dataLength()), noteBytes);
                if (counts.isEmpty() || bytes + size > ReleaseWrite.BYTES_MAX) {
                    counts.add(0);
                    bytes = 0;
                }
                bytes += size;
                counts.add(counts.removeLast() + 1);
            }
            return ApiResponse.ok(new Parts(counts));
        });
    }
}
