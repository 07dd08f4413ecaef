package io.latchkey.testing.e2e.browser;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A reverse proxy that serves a server under another host name and a path prefix. */
final class PathProxy implements AutoCloseable {
    private static final String PATH = "/tools/latchkey";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();
    private final URI server;
    private final int port;
    private final Set<String> missingPaths = ConcurrentHashMap.newKeySet();
    private final Map<String, CompletableFuture<Void>> heldPaths = new ConcurrentHashMap<>();
    private volatile @Nullable Detour detour;
    private volatile boolean discardsEvents;

    private record Detour(String part, URI server, CompletableFuture<Void> used) {}

    PathProxy(URI server) throws Exception {
        this.server = server;
        HttpServer proxy = vertx.createHttpServer().requestHandler(this::forward);
        port = proxy.listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get()
                .actualPort();
    }

    String address() {
        return "http://localhost:" + port + PATH;
    }

    /** Responds with status 404 to the paths that have this suffix. */
    void hide(String suffix) {
        missingPaths.add(suffix);
    }

    void restore(String suffix) {
        missingPaths.remove(suffix);
    }

    /** Delays the requests whose path has this suffix until {@link #release}. */
    void hold(String suffix) {
        heldPaths.put(suffix, new CompletableFuture<>());
    }

    void release(String suffix) {
        heldPaths.remove(suffix).complete(null);
    }

    /**
     * Sends the requests whose URI contains this text to another server, as a load balancer might.
     *
     * @return completes at the first such request
     */
    CompletableFuture<Void> route(String part, URI other) {
        Detour added = new Detour(part, other, new CompletableFuture<>());
        detour = added;
        return added.used();
    }

    /** Keeps new event streams open without forwarding any event, as a partitioned server does. */
    void discardEvents() {
        discardsEvents = true;
    }

    private URI serverFor(String uri) {
        Detour current = detour;
        if (current == null || !uri.contains(current.part())) {
            return server;
        }
        current.used().complete(null);
        return current.server();
    }

    private Future<Void> released(String path) {
        return heldPaths.entrySet().stream()
                .filter(held -> path.endsWith(held.getKey()))
                .findFirst()
                .map(held -> Future.fromCompletionStage(held.getValue(), vertx.getOrCreateContext()))
                .orElseGet(Future::succeededFuture);
    }

    private static void reject(HttpServerRequest incoming, int status, String type) {
        incoming.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/problem+json")
                .end("{\"type\": \"urn:latchkey:problem:" + type + "\"}");
    }

    private void forward(HttpServerRequest incoming) {
        if (!incoming.uri().startsWith(PATH + "/") || missingPaths.stream().anyMatch(incoming.path()::endsWith)) {
            reject(incoming, 404, "not-found");
            return;
        }
        incoming.pause();
        URI target = serverFor(incoming.uri());
        RequestOptions options = new RequestOptions()
                .setMethod(incoming.method())
                .setHost(target.getHost())
                .setPort(target.getPort())
                .setURI(incoming.uri().substring(PATH.length()))
                .setHeaders(incoming.headers().remove("Host"));
        released(incoming.path())
                .compose(ignored -> client.request(options))
                .compose(request -> request.send(incoming))
                .compose(response -> {
                    incoming.response()
                            .setStatusCode(response.statusCode())
                            .headers()
                            .addAll(response.headers());
                    if (discardsEvents && incoming.path().endsWith("/events")) {
                        return incoming.response().write(": waiting for a leader\n\n");
                    }
                    return response.pipeTo(incoming.response());
                })
                .onFailure(failure -> incoming.connection().close());
    }

    @Override
    public void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }
}
