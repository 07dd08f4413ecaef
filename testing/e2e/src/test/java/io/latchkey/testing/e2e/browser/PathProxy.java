package io.latchkey.testing.e2e.browser;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.net.URI;

/** Serves a server below a path and a host of its own, as a company's proxy does. */
final class PathProxy implements AutoCloseable {
    private static final String PATH = "/tools/latchkey";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();
    private final URI server;
    private final int port;

    PathProxy(URI server) throws Exception {
        this.server = server;
        HttpServer proxy = vertx.createHttpServer().requestHandler(this::pass);
        port = proxy.listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get()
                .actualPort();
    }

    String address() {
        return "http://localhost:" + port + PATH;
    }

    private void pass(HttpServerRequest asked) {
        if (!asked.uri().startsWith(PATH + "/")) {
            asked.response().setStatusCode(404).end();
            return;
        }
        asked.pause();
        RequestOptions options = new RequestOptions()
                .setMethod(asked.method())
                .setHost(server.getHost())
                .setPort(server.getPort())
                .setURI(asked.uri().substring(PATH.length()))
                .setHeaders(asked.headers().remove("Host"));
        client.request(options)
                .compose(request -> request.send(asked))
                .compose(answer -> {
                    asked.response()
                            .setStatusCode(answer.statusCode())
                            .headers()
                            .addAll(answer.headers());
                    return answer.pipeTo(asked.response());
                })
                .onFailure(failure -> asked.connection().close());
    }

    @Override
    public void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }
}
