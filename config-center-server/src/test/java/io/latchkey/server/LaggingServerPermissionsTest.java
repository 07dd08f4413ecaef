package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower applies the removal of a read rule and a later publish at once. The former reader gets no new value. */
@Tag("e2e")
class LaggingServerPermissionsTest {
    private static final String KEY = "the administrator's own key";
    private static final String ORDERS = "/api/v1/namespaces/orders";
    private static final String ROTATED = "rotated-password";

    private final JsonObject subscription =
            new JsonObject().put("id", UUID.randomUUID().toString()).put("instance", "web-1");
    private EmbeddedNodes nodes;
    private HttpTestServer leader;
    private HttpTestServer follower;
    private String admin = "Bearer " + KEY;
    private String reader;

    @BeforeEach
    void start() throws Exception {
        nodes = EmbeddedNodes.three();
        for (int id = 1; id <= 3; id++) {
            nodes.start(id, Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.ENGINE_EVENT_LOOPS, "1"));
        }
        nodes.awaitAll();
        int id = nodes.awaitLeader();
        leader = new HttpTestServer(nodes, id);
        follower = new HttpTestServer(nodes, id % 3 + 1);
        leader.publish("orders", "password", "first");
        String ann = "{\"password\":\"correct horse\",\"roles\":[\"admin\"]}";
        EmbeddedNodes.until(
                "all servers report support for users",
                () -> change("PUT", "users/ann", ann).statusCode() == 200);
        admin = token("admin");
        setRule("read orders/");
        reader = token("app");
        assertThat(Waiting.get(get("/keys?consistency=linearizable")).statusCode())
                .isEqualTo(200);
    }

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private HttpResponse<String> change(String method, String path, String body) {
        return leader.send(leader.request("/api/v1/access/" + path)
                .headers("Authorization", admin, "Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)));
    }

    private String token(String role) {
        String body = "{\"name\":\"%s\",\"roles\":[\"%s\"]}".formatted(role, role);
        return "Bearer " + HttpTestServer.json(change("POST", "tokens", body)).getString("token");
    }

    private void setRule(String rule) {
        assertThat(change("PUT", "roles/app", "{\"rules\":[\"" + rule + "\"]}").statusCode())
                .isEqualTo(200);
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return follower.client()
                .sendAsync(request.header("Authorization", reader).build(), BodyHandlers.ofString());
    }

    private CompletableFuture<HttpResponse<String>> get(String path) {
        return send(follower.request(ORDERS + path));
    }

    private CompletableFuture<HttpResponse<String>> subscribe(int waitMs) {
        subscription.put("sequence", subscription.getInteger("sequence", 0) + 1).put("waitMs", waitMs);
        return send(follower.request(ORDERS + "/subscriptions")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(subscription.encode())));
    }

    private static String field(CompletableFuture<HttpResponse<String>> response, String name) throws Exception {
        return HttpTestServer.json(Waiting.get(response)).getString(name);
    }

    private void awaitOpenRequest() throws Exception {
        EmbeddedNodes.until(
                "the request waits",
                () -> follower.send(follower.request("/api/v1/cluster").header("Authorization", admin))
                        .body()
                        .contains("\"httpWaiting\":1"));
    }

    /** @param request sent while the follower is paused, unless it is already open */
    private String responseAfterLag(Supplier<CompletableFuture<HttpResponse<String>>> request) throws Exception {
        CompletableFuture<Void> paused = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        follower.vertx().runOnContext(ignored -> {
            paused.complete(null);
            resumed.join();
        });
        CompletableFuture<HttpResponse<String>> response;
        try {
            Waiting.get(paused);
            response = request.get();
            setRule("read billing/");
            assertThat(leader.put(ORDERS + "/keys/password", ROTATED, "Authorization", admin)
                            .statusCode())
                    .isEqualTo(200);
        } finally {
            resumed.complete(null);
        }
        return Waiting.get(response).body();
    }

    @Test
    void event_stream_ends_without_the_value() throws Exception {
        CompletableFuture<HttpResponse<String>> events = get("/events");
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> events)).contains("event: refused").doesNotContain(ROTATED);
    }

    @Test
    void change_poll_ends_without_the_value() throws Exception {
        CompletableFuture<HttpResponse<String>> poll =
                get("/changes?waitMs=60000&after=" + field(get("/changes"), "zxid"));
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> poll)).doesNotContain(ROTATED);
    }

    @Test
    void waiting_subscription_ends_without_the_value() throws Exception {
        subscription.put("cursor", field(subscribe(0), "cursor"));
        CompletableFuture<HttpResponse<String>> poll = subscribe(50_000);
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> poll)).doesNotContain(ROTATED);
    }

    @Test
    void subscription_that_catches_up_does_not_get_the_value() throws Exception {
        subscription.put("cursor", field(subscribe(0), "cursor"));

        assertThat(responseAfterLag(() -> subscribe(0))).doesNotContain(ROTATED);
    }

    @Test
    void new_subscription_does_not_get_the_value() throws Exception {
        assertThat(Waiting.get(subscribe(0)).body()).contains("first");

        assertThat(responseAfterLag(() -> subscribe(0))).doesNotContain(ROTATED);
    }

    @Test
    void subscription_does_not_wait_if_the_rule_is_removed_before_its_body_arrives() throws Exception {
        subscription.put("cursor", field(subscribe(0), "cursor"));
        String body = subscription.put("sequence", 2).put("waitMs", 50_000).encode();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), follower.port())) {
            socket.setSoTimeout(60_000);
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            socket.getOutputStream()
                    .write(("POST " + ORDERS + "/subscriptions HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + reader
                                    + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length()
                                    + "\r\nExpect: 100-continue\r\n\r\n")
                            .getBytes(UTF_8));
            assertThat(in.readLine()).contains("100");
            assertThat(in.readLine()).isEmpty();

            setRule("read billing/");
            EmbeddedNodes.until(
                    "the follower denies reads", () -> Waiting.get(get("/keys")).statusCode() == 403);
            socket.getOutputStream().write(body.getBytes(UTF_8));

            assertThat(in.readLine()).contains("503");
        }
    }

    @Test
    void linearizable_read_does_not_get_the_value_and_its_retry_is_denied() throws Exception {
        String path = "/keys/password?consistency=linearizable";
        assertThat(Waiting.get(get(path)).body()).contains("first");

        assertThat(responseAfterLag(() -> get(path))).doesNotContain(ROTATED);
        assertThat(Waiting.get(get(path)).statusCode()).isEqualTo(403);
    }
}
