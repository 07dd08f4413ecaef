package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader that loses its rule gets no value that is published afterward. */
@Tag("e2e")
class LaggingServerPermissionsTest extends LaggingFollowerTestBase {
    private final JsonObject subscription =
            new JsonObject().put("id", UUID.randomUUID().toString()).put("instance", "web-1");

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

    @Test
    void event_stream_ends_without_the_value() throws Exception {
        CompletableFuture<HttpResponse<String>> events = get("/events");
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> events).body()).contains("event: refused");
    }

    @Test
    void change_poll_ends_without_the_value() throws Exception {
        CompletableFuture<HttpResponse<String>> poll =
                get("/changes?waitMs=60000&after=" + field(get("/changes"), "zxid"));
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> poll).statusCode()).isEqualTo(200);
    }

    @Test
    void waiting_subscription_ends_without_the_value() throws Exception {
        subscription.put("cursor", field(subscribe(0), "cursor"));
        CompletableFuture<HttpResponse<String>> poll = subscribe(50_000);
        awaitOpenRequest();

        assertThat(responseAfterLag(() -> poll).statusCode()).isEqualTo(200);
    }

    @Test
    void subscription_that_catches_up_does_not_get_the_value() throws Exception {
        subscription.put("cursor", field(subscribe(0), "cursor"));

        assertThat(responseAfterLag(() -> subscribe(0)).statusCode()).isIn(403, 503);
    }

    @Test
    void new_subscription_does_not_get_the_value() throws Exception {
        assertThat(Waiting.get(subscribe(0)).body()).contains("first");

        assertThat(responseAfterLag(() -> subscribe(0)).statusCode()).isIn(403, 503);
    }

    /** Returns the status line of a POST whose body arrives after the reader has lost its read rule. */
    private String statusWithLateBody(String path, JsonObject json) throws Exception {
        byte[] body = json.encode().getBytes(UTF_8);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), follower.port())) {
            socket.setSoTimeout(60_000);
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            socket.getOutputStream()
                    .write(("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + reader
                                    + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length
                                    + "\r\nExpect: 100-continue\r\n\r\n")
                            .getBytes(UTF_8));
            assertThat(in.readLine()).contains("100");
            assertThat(in.readLine()).isEmpty();

            setRules("write path:/app");
            EmbeddedNodes.until(
                    "the follower denies reads", () -> Waiting.get(get("/keys")).statusCode() == 403);
            socket.getOutputStream().write(body);
            return in.readLine();
        }
    }

    @Test
    void subscription_does_not_wait_if_the_rule_is_removed_before_its_body_arrives() throws Exception {
        subscription
                .put("cursor", field(subscribe(0), "cursor"))
                .put("sequence", 2)
                .put("waitMs", 50_000);

        assertThat(statusWithLateBody(ORDERS + "/subscriptions", subscription)).contains("503");
    }

    @Test
    void copy_fails_if_the_rule_for_its_source_is_removed_before_its_body_arrives() throws Exception {
        setRules("read orders/", "write path:/app");
        JsonObject copy =
                new JsonObject().put("from", "/config/orders/password").put("to", "/app");

        assertThat(statusWithLateBody("/api/v1/tree/copy", copy)).contains("503");
    }

    @Test
    void response_to_a_write_omits_the_value() throws Exception {
        setRules("read orders/", "write orders/");
        String rollout = """
                {"steps": ["1", "all"], "changes": [{"key": "password", "value": "next"}]}""";
        CompletableFuture<Void> authorized = new CompletableFuture<>();
        CompletableFuture<InputStream> body = new CompletableFuture<>();
        CompletableFuture<HttpResponse<String>> started = send(follower.request(ORDERS + "/rollouts")
                .header("Content-Type", "application/json")
                .expectContinue(true)
                .POST(BodyPublishers.ofInputStream(() -> {
                    authorized.complete(null);
                    return body.join();
                })));
        Waiting.get(authorized);

        HttpResponse<String> response = responseAfterLag(() -> {
            body.complete(new ByteArrayInputStream(rollout.getBytes(UTF_8)));
            return started;
        });

        assertThat(response.statusCode()).as(response.body()).isIn(201, 503);
    }

    @Test
    void read_is_authorized_against_the_state_that_it_would_return() throws Exception {
        assertThat(Waiting.get(get("/keys/password")).body()).contains("first");

        assertThat(responseAfterLag(() -> get("/keys/password")).statusCode()).isIn(403, 503);
        assertThat(Waiting.get(get("/keys/password")).statusCode()).isEqualTo(403);
    }
}
