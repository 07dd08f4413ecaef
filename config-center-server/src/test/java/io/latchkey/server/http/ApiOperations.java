package io.latchkey.server.http;

import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.config.EventRoutes;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authz.AccessStore;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** What the HTTP API can do. */
final class ApiOperations {
    /** All operations that servers have; who asks them to do something uses HTTP. */
    static final List<Endpoint> ALL = all();

    private ApiOperations() {}

    private static List<Endpoint> all() {
        try (StandaloneHttpServer part = new StandaloneHttpServer(StandaloneHttpServer.USUAL, new ScriptedEngine())) {
            LocalTreeView view = LocalTreeView.attach(part.vertx().getOrCreateContext(), part.engine());
            HttpReadTracker reads = new HttpReadTracker(view, new AtomicLong());
            SubscriptionDispatcher hub = new SubscriptionDispatcher(part.vertx(), new KeyChangeIndex(), view, reads);
            HttpLoopContext loop = new HttpLoopContext(
                    StandaloneHttpServer.USUAL,
                    part.parts,
                    view,
                    reads,
                    new KeyIndex(),
                    new AccessStore(),
                    new AccessWriter(view));
            return ApiRouter.endpoints(
                    loop, new EventRoutes(hub, new DeliveryTable(() -> 0).anonymous()), null, Buffer.buffer());
        }
    }
}
