package io.latchkey.compat;

import io.latchkey.compat.apollo.ApolloAdapter;
import io.latchkey.compat.apollo.ApolloKey;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.compat.common.PollingClients;
import io.latchkey.compat.nacos.NacosAdapter;
import io.latchkey.compat.springcloud.SpringCloudConfigAdapter;
import io.latchkey.server.http.support.AdapterFactory;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.PortUnavailableException;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The enabled adapters on one event loop. */
final class CompatAdapters implements CompatAdapter {
    private final List<CompatAdapter> adapters;
    private final ConfigContentService contents;
    private final MisconfiguredClients misconfigured;

    static AdapterFactory factory(
            Set<CompatProtocol> served, @Nullable ApolloKey apolloKey, HttpDependencies dependencies) {
        if (served.isEmpty()) {
            return (vertx, loop, nacosPort) -> new MisconfiguredClients(served);
        }
        PollingClients polling =
                new PollingClients(dependencies.deliveries(), dependencies.ledger().watches, System::nanoTime);
        return (vertx, loop, nacosPort) -> {
            ConfigContentService contents = new ConfigContentService(vertx, loop, polling);
            List<CompatAdapter> adapters = served.stream()
                    .sorted()
                    .<CompatAdapter>map(protocol -> switch (protocol) {
                        case SPRING_CLOUD_CONFIG -> new SpringCloudConfigAdapter(contents);
                        case APOLLO -> new ApolloAdapter(contents, loop, apolloKey);
                        case NACOS -> new NacosAdapter(vertx, contents, loop, nacosPort);
                    })
                    .toList();
            return new CompatAdapters(adapters, contents, new MisconfiguredClients(served));
        };
    }

    private CompatAdapters(
            List<CompatAdapter> adapters, ConfigContentService contents, MisconfiguredClients misconfigured) {
        this.adapters = adapters;
        this.contents = contents;
        this.misconfigured = misconfigured;
    }

    @Override
    public List<Endpoint> endpoints() {
        return adapters.stream()
                .flatMap(adapter -> adapter.endpoints().stream())
                .toList();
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
