package io.latchkey.compat;

import io.latchkey.compat.apollo.ApolloAdapter;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.compat.common.PollingClients;
import io.latchkey.compat.nacos.NacosAdapter;
import io.latchkey.compat.springcloud.SpringCloudConfigAdapter;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.http.support.AdapterFactory;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.CompatAdapterProvider;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.CompatProtocol;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.PortUnavailableException;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The enabled adapters on one event loop. */
public final class CompatAdapters implements CompatAdapter {
    private final List<CompatAdapter> adapters = new ArrayList<>();
    private final ConfigContentService contents;
    private final MisconfiguredClients misconfigured;

    /** The service provider that the server loads. */
    public static final class ServiceProvider implements CompatAdapterProvider {
        @Override
        public AdapterFactory serve(Set<CompatProtocol> served, HttpDependencies dependencies) {
            if (served.isEmpty()) {
                return (vertx, loop, nacosPort) -> new MisconfiguredClients(served);
            }
            PollingClients polling =
                    new PollingClients(dependencies.deliveries(), dependencies.ledger().watches, System::nanoTime);
            return (vertx, loop, nacosPort) ->
                    new CompatAdapters(vertx, loop, new ConfigContentService(vertx, loop, polling), nacosPort);
        }
    }

    private CompatAdapters(Vertx vertx, HttpLoopContext loop, ConfigContentService contents, SharedPort nacosPort) {
        this.contents = contents;
        CompatConfig centers = loop.config().compat();
        misconfigured = new MisconfiguredClients(centers.served());
        centers.served().stream()
                .sorted()
                .map(center -> switch (center) {
                    case SPRING_CLOUD_CONFIG -> new SpringCloudConfigAdapter(contents);
                    case APOLLO -> new ApolloAdapter(contents, loop, centers.apolloKey());
                    case NACOS -> new NacosAdapter(vertx, contents, loop, nacosPort);
                })
                .forEach(adapters::add);
    }

    @Override
    public List<Endpoint> endpoints() {
        return adapters.stream().flatMap(room -> room.endpoints().stream()).toList();
    }

    @Override
    public @Nullable String channel(String route) {
        return route.startsWith("/nacos/")
                ? NacosAdapter.CHANNEL
                : route.startsWith("/apollo/") ? "Apollo" : route.startsWith("/spring/") ? "Spring" : null;
    }

    @Override
    public @Nullable ProblemException explainNotFound(HttpServerRequest request) {
        return misconfigured.explainNotFound(request);
    }

    @Override
    public Future<?> open() {
        return Future.join(adapters.stream().map(CompatAdapter::open).toList())
                .recover(problem -> Future.failedFuture(new PortUnavailableException(problem)));
    }

    @Override
    public Future<?> close() {
        return Future.join(adapters.stream().map(CompatAdapter::close).toList()).onComplete(done -> contents.close());
    }
}
