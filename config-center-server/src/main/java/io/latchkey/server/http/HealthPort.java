package io.latchkey.server.http;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.http.support.H2cUpgradeFilter;
import io.latchkey.server.http.support.Http2Flusher;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Serves only liveness and readiness, so that remote probes need neither a user nor a certificate. Confined to the
 * context that opens it, and closed with that context.
 */
public final class HealthPort {
    private static final int CONNECTIONS_MAX = 100;
    private static final int IDLE_SECONDS = 30;

    private final BooleanSupplier ready;
    private int connections;

    private HealthPort(BooleanSupplier ready) {
        this.ready = ready;
    }

    /**
     * Listens on all interfaces.
     *
     * @param ready called on the event loop of the calling context
     */
    public static Future<HttpServer> open(Vertx vertx, int port, BooleanSupplier ready) {
        HealthPort health = new HealthPort(ready);
        HttpServerOptions options =
                new HttpServerOptions().setIdleTimeout(IDLE_SECONDS).setIdleTimeoutUnit(TimeUnit.SECONDS);
        return vertx.createHttpServer(options)
                .connectionHandler(health::admit)
                .requestHandler(health::respond)
                .listen(port, "0.0.0.0")
                .onSuccess(server -> {
                    AcceptedConnections accepted = AcceptedConnections.of(vertx);
                    if (accepted != null) { // A silent connection also holds a file descriptor.
                        accepted.guard(server.actualPort(), connection -> {
                            H2cUpgradeFilter.install(connection);
                            return true;
                        });
                    }
                });
    }

    private void admit(HttpConnection connection) {
        Http2Flusher.install(connection);
        connections++;
        connection.closeHandler(ignored -> connections--);
        if (connections > CONNECTIONS_MAX) {
            connection.close();
        }
    }

    private void respond(HttpServerRequest request) {
        int status = switch (String.valueOf(request.path())) {
            case "/livez" -> 200;
            case "/readyz", "/healthz" -> ready.getAsBoolean() ? 200 : 503;
            default -> 404;
        };
        request.response().setStatusCode(status).end(status == 200 ? "ok\n" : "");
    }
}
