package io.latchkey.server;

import static io.latchkey.server.EmbeddedNodes.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.testing.SlowLink;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server stops gracefully while its clients publish continuously. */
@Tag("e2e")
class NodeDrainTest {
    private static final String KEYS = "/api/v1/namespaces/shop/keys/";

    private final List<Publisher> publishers = new ArrayList<>();
    private volatile boolean finished;

    private record Publisher(String key, AtomicInteger writes, FutureTask<?> task) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void every_write_succeeds_exactly_once(boolean stopsLeader) throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                nodes.start(id, Map.of());
            }
            nodes.awaitAll();
            int stopped = stopsLeader ? nodes.awaitLeader() : nodes.awaitLeader() % 3 + 1;
            int other = stopped % 3 + 1;
            String servers = "127.0.0.1:%d,127.0.0.1:%d".formatted(nodes.clientPort(stopped), nodes.clientPort(other));
            try (ConfigClient java = ConfigClient.connect(ClientOptions.builder(servers)
                    .sessionTimeout(Duration.ofSeconds(40))
                    .connectTimeout(Waiting.BOUND)
                    .build())) {
                for (String key : List.of("a", "b", "c")) {
                    AtomicInteger value = new AtomicInteger();
                    HttpClient http = CheckedHttpClient.create();
                    URI first = nodes.request(stopped, KEYS + key).build().uri();
                    URI second = nodes.request(other, KEYS + key).build().uri();
                    publish(
                            "java-" + key,
                            () -> Waiting.get(java.publish("shop/java-" + key, "v" + value.incrementAndGet())));
                    publish(key, () -> {
                        try {
                            return put(http, first, value.incrementAndGet());
                        } catch (ConnectException e) {
                            return put(http, second, value.incrementAndGet());
                        }
                    });
                }
                awaitProgress();

                delayAcceptor(nodes.vertx(stopped));
                Waiting.get(nodes.node(stopped).drain().toCompletionStage());
                nodes.stop(stopped);

                awaitProgress();
                finished = true;
                for (Publisher each : publishers) {
                    each.task().get();
                    String stored = nodes.http(other, "GET", KEYS + each.key() + "?consistency=linearizable")
                            .body();
                    assertThat(new JsonObject(stored).getInteger("version"))
                            .as(stored)
                            .isEqualTo(each.writes().get());
                }
            }
        }
    }

    @Test
    void a_distant_client_that_has_just_connected_gets_its_response() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of());
            nodes.awaitAll();
            URI key = nodes.request(1, KEYS + "a").build().uri();
            try (Socket socket = new Socket(key.getHost(), key.getPort());
                    OutputStream link = new SlowLink(Duration.ofSeconds(1), 10).to(socket.getOutputStream(), true)) {
                put(CheckedHttpClient.create(), key, 1); // The server accepts connections in order.
                link.write("PUT %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\nv2"
                        .formatted(key.getPath())
                        .getBytes(StandardCharsets.US_ASCII));

                Waiting.get(nodes.node(1).drain().toCompletionStage());
                nodes.stop(1);

                assertThat(socket.getInputStream())
                        .asString(StandardCharsets.UTF_8)
                        .startsWith("HTTP/1.1 200");
            }
        }
    }

    /** Keeps the listening sockets open for a while, as on a busy machine. Closing one resets its backlog. */
    private static void delayAcceptor(Vertx vertx) {
        ((VertxInternal) vertx)
                .acceptorEventLoopGroup()
                .execute(() -> LockSupport.parkNanos(Duration.ofMillis(200).toNanos()));
    }

    private static HttpResponse<String> put(HttpClient http, URI key, int value) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(key)
                        .PUT(BodyPublishers.ofString("v" + value))
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return response;
    }

    private void publish(String key, Callable<?> write) {
        AtomicInteger writes = new AtomicInteger();
        FutureTask<?> task = new FutureTask<>(() -> {
            while (!finished) {
                write.call();
                writes.incrementAndGet();
            }
            return writes;
        });
        publishers.add(new Publisher(key, writes, task));
        new Thread(task, "publisher-" + key).start();
    }

    private void awaitProgress() throws Exception {
        for (Publisher each : publishers) {
            int target = each.writes().get() + 5;
            until(
                    each.key() + " is published",
                    () -> each.task().isDone() || each.writes().get() >= target);
        }
    }
}
