package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Three servers, of which a follower applies the removal of a read rule and a later publish at once. */
public abstract class LaggingFollowerTestBase {
    protected static final String ORDERS = "/api/v1/namespaces/orders";
    private static final String ROTATED = "rotated-password";
    private static final String KEY = "the administrator's own key";

    private EmbeddedNodes nodes;
    private HttpTestServer leader;
    protected HttpTestServer follower;
    protected String admin = "Bearer " + KEY;
    protected String reader;

    /** Returns settings in addition to those that all tests need. */
    protected Map<Setting<?>, String> settings() {
        return Map.of();
    }

    @BeforeEach
    protected void start() throws Exception {
        Map<Setting<?>, String> all = new HashMap<>(settings());
        all.put(Settings.HTTP_ADMIN_KEY, KEY);
        all.put(Settings.ENGINE_EVENT_LOOPS, "1"); // so that one task pauses the whole server
        nodes = EmbeddedNodes.three();
        for (int id = 1; id <= 3; id++) {
            nodes.start(id, all);
        }
        nodes.awaitAll();
        int id = nodes.awaitLeader();
        leader = new HttpTestServer(nodes, id);
        follower = new HttpTestServer(nodes, id % 3 + 1);
        leader.publish("orders", "password", "first");
        String ann = "{\"password\":\"correct horse\",\"roles\":[\"admin\"]}";
        assertThat(change("PUT", "users/ann", ann).statusCode()).isEqualTo(200);
        admin = token("admin");
        setRules("read orders/");
        reader = token("app");
        EmbeddedNodes.until(
                "the follower requires authentication",
                () -> follower.get(ORDERS + "/keys").statusCode() == 401);
        assertThat(Waiting.get(send(follower.request(ORDERS + "/keys?consistency=linearizable")))
                        .statusCode())
                .isEqualTo(200);
    }

    @AfterEach
    protected void stop() throws Exception {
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

    protected void setRules(String... rules) {
        String role = new JsonObject().put("rules", List.of(rules)).encode();
        assertThat(change("PUT", "roles/app", role).statusCode()).isEqualTo(200);
    }

    protected CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return follower.client()
                .sendAsync(request.header("Authorization", reader).build(), BodyHandlers.ofString());
    }

    /**
     * Asserts that the response lacks the new value.
     *
     * @param request sent while the follower is paused, unless it is already open
     */
    protected HttpResponse<String> responseAfterLag(Supplier<CompletableFuture<HttpResponse<String>>> request)
            throws Exception {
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
            setRules("write orders/");
            assertThat(leader.put(ORDERS + "/keys/password", ROTATED, "Authorization", admin)
                            .statusCode())
                    .isEqualTo(200);
        } finally {
            resumed.complete(null);
        }
        HttpResponse<String> received = Waiting.get(response);
        assertThat(received.body()).doesNotContain(ROTATED);
        return received;
    }
}
