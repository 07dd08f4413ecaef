package io.latchkey.compat;

import io.latchkey.compat.apollo.ApolloRoom;
import io.latchkey.compat.common.Contents;
import io.latchkey.compat.common.PollingClients;
import io.latchkey.compat.nacos.NacosRoom;
import io.latchkey.compat.springcloud.SpringRoom;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.OtherCenters;
import io.latchkey.server.http.support.OtherClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/** The rooms that are switched on, on one event loop. */
public final class Rooms implements OtherClients {
    private final List<OtherClients> rooms = new ArrayList<>();
    private final Contents contents;

    /** What the server finds. */
    public static final class Found implements Provider {
        @Override
        public ForLoops serve(HttpDependencies dependencies) {
            PollingClients polling =
                    new PollingClients(dependencies.deliveries(), dependencies.ledger().watches, System::nanoTime);
            return (vertx, loop, nacosPort) -> new Rooms(vertx, loop, new Contents(vertx, loop, polling), nacosPort);
        }
    }

    private Rooms(Vertx vertx, HttpLoop loop, Contents contents, SharedPort nacosPort) {
        this.contents = contents;
        OtherCenters centers = loop.config().clientsOf();
        centers.served().stream()
                .sorted()
                .map(center -> switch (center) {
                    case SPRING_CLOUD_CONFIG -> new SpringRoom(contents);
                    case APOLLO -> new ApolloRoom(contents, loop, centers.apolloKey());
                    case NACOS -> new NacosRoom(vertx, contents, loop, nacosPort);
                })
                .forEach(rooms::add);
    }

    @Override
    public List<Endpoint> endpoints() {
        return rooms.stream().flatMap(room -> room.endpoints().stream()).toList();
    }

    @Override
    public Future<?> open() {
        return Future.join(rooms.stream().map(OtherClients::open).toList())
                .recover(problem -> Future.failedFuture(new PortClosed(problem)));
    }

    @Override
    public Future<?> close() {
        return Future.join(rooms.stream().map(OtherClients::close).toList()).onComplete(done -> contents.close());
    }
}
