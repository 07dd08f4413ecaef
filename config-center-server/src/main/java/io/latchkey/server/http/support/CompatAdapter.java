package io.latchkey.server.http.support;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the clients of other configuration centers, on one event loop. */
public interface CompatAdapter {
    /** Returns the endpoints that these clients use, which are not part of the API. */
    List<Endpoint> endpoints();

    /** Returns the audit log's name for requests to a route, or null if this adapter does not serve the route. */
    default @Nullable String channel(String route) {
        return null;
    }

    /** Returns a helpful error for a request that matched no route, or null if the client is not recognized. */
    default @Nullable ProblemException explainNotFound(HttpServerRequest request) {
        return null;
    }

    /** Opens any additional ports. Fails with {@link PortUnavailableException}. */
    default Future<?> open() {
        return Future.succeededFuture();
    }

    /** Disconnects clients and completes pending long polls at shutdown. */
    default Future<?> close() {
        return Future.succeededFuture();
    }
}
