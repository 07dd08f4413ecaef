package io.latchkey.server.http.support;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the adapters for clients of other configuration centers add to a server.
 *
 * @param adapters is called once for each HTTP server
 * @param port a port that the adapters open in addition to the HTTP port, or null
 * @param tokenKinds the kinds of access tokens that these clients need
 */
public record CompatConfig(
        Function<HttpDependencies, AdapterFactory> adapters,
        @Nullable Port port,
        List<DerivedToken> tokenKinds) {
    public static final CompatConfig NONE =
            new CompatConfig(dependencies -> (vertx, loop, port) -> List::of, null, List.of());

    /**
     * @param clients the clients that connect to the port, as a noun phrase for operators
     * @param setting the name of the setting that changes the port
     * @param number 0 for any free port
     */
    public record Port(String clients, String setting, int number) {}
}
