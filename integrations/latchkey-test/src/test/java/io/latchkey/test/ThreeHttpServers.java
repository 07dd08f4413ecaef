package io.latchkey.test;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/** Three servers whose HTTP ports keep their addresses when a server is restarted. */
final class ThreeHttpServers implements AutoCloseable {
    private static final int OUTCOME_UNKNOWN = 504;

    private final Vertx vertx = Vertx.vertx();
    private final ServerNetwork network;
    private final Ensemble ensemble;
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> addresses;

    ThreeHttpServers() {
        ActiveClock clock = new ActiveClock().start(vertx);
        ensemble =
                Ensemble.start(vertx, clock, LatchkeyServer.builder().servers(3).setup());
        network = new ServerNetwork(vertx, clock, ensemble::setFrozen);
        addresses = List.of(NetworkLink.openHttp(network, ports(Node::httpPort), ports(Node::nacosPort))
                .connectString()
                .split(","));
    }

    private List<IntSupplier> ports(ToIntFunction<Node> port) {
        return ensemble.nodes().stream()
                .map(node -> (IntSupplier) () -> port.applyAsInt(node))
                .toList();
    }

    /** Returns one server's URL without a trailing slash. Indexes start at 0. */
    String address(int server) {
        return "http://" + addresses.get(server);
    }

    void stop(int server) {
        ensemble.stop(ensemble.nodes().get(server));
    }

    /** Starts the stopped servers. */
    void start() {
        ensemble.startAll();
    }

    /** Publishes through one server as soon as it is ready. */
    void publish(int server, String namespace, String key, String value) throws IOException, InterruptedException {
        Waiting.until("server " + server + " is serving", () -> statusOf(address(server) + "/readyz") == 200);
        HttpRequest put = HttpRequest.newBuilder(
                        URI.create(address(server) + "/api/v1/namespaces/" + namespace + "/keys/" + key))
                .PUT(BodyPublishers.ofString(value))
                .build();
        HttpResponse<String> response;
        do { // the outcome can be unknown while other servers restart; writing the same value again is harmless
            response = client.send(put, BodyHandlers.ofString());
        } while (response.statusCode() == OUTCOME_UNKNOWN);
        if (response.statusCode() >= 300) {
            throw new IOException(response.body());
        }
    }

    private int statusOf(String address) {
        try {
            return client.send(HttpRequest.newBuilder(URI.create(address)).build(), BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no response", e);
        }
    }

    @Override
    public void close() {
        network.close();
        ensemble.stopAll();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
