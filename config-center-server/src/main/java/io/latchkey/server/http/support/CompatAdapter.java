package io.latchkey.server.http.support;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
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

    /** Loads the adapters. The module is required only if {@code served} is not empty. */
    static AdapterFactory of(Set<CompatProtocol> served, HttpDependencies dependencies) throws IOException {
        Optional<CompatAdapterProvider> provider = ServiceLoader.load(
                        CompatAdapterProvider.class, CompatAdapter.class.getClassLoader())
                .findFirst();
        if (provider.isPresent()) {
            return provider.get().serve(served, dependencies);
        } else if (served.isEmpty()) {
            return (vertx, loop, nacosPort) -> List::of;
        }
        throw new IOException("http.clientsOf is set, but this build does not include the 'other-centers' module");
    }
}
