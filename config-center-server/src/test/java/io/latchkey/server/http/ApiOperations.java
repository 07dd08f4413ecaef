package io.latchkey.server.http;

import io.latchkey.server.common.SharedPort;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.config.EventRoutes;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authz.AccessStore;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The operations of the HTTP API. */
public final class ApiOperations {
    /** All operations of a server. These are for inspection; tests invoke them over HTTP. */
    public static final List<Endpoint> ALL = servedWith(StandaloneHttpServer.DEFAULT_CONFIG);

    private ApiOperations() {}

    /** Returns the operations of the API, and those of the adapters that the configuration enables. */
    public static List<Endpoint> servedWith(HttpConfig config) {
        try (StandaloneHttpServer standalone =
                new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, new ScriptedEngine())) {
            LocalTreeView view = LocalTreeView.attach(standalone.vertx().getOrCreateContext(), standalone.engine());
            HttpReadTracker reads = new HttpReadTracker(view, new AtomicLong());
            SubscriptionDispatcher hub = new SubscriptionDispatcher(standalone.vertx(), view, reads);
            HttpLoopContext loop = new HttpLoopContext(
                    config,
                    standalone.dependencies,
                    view,
                    reads,
                    new KeyIndex(),
                    new AccessStore(),
                    new AccessWriter(view));
            List<Endpoint> all = new ArrayList<>(ApiRouter.endpoints(
                    loop, new EventRoutes(hub, new DeliveryTable(() -> 0).anonymous()), null, Buffer.buffer()));
            all.addAll(config.compat()
                    .adapters()
                    .apply(standalone.dependencies)
                    .create(standalone.vertx(), loop, new SharedPort(standalone.vertx(), 0))
                    .endpoints());
            return all;
        }
    }
}
