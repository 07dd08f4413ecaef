package io.latchkey.server.security.account;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Token expiry on three servers whose clocks the test controls. */
class ExpiryOnThreeServersTest {
    private static final String ADMIN = AuthenticatedServerTestBase.basic("ann", AuthenticatedServerTestBase.PASSWORD);

    private final List<HttpTestServer> servers = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        EmbeddedNodes nodes = EmbeddedNodes.three();
        for (int id = 1; id <= 3; id++) {
            nodes.start(id, Map.of());
            servers.add(new HttpTestServer(nodes, id));
        }
        nodes.awaitAll();
    }

    @AfterEach
    void stop() {
        servers.forEach(HttpTestServer::close);
    }

    private static int status(HttpTestServer server, String authorization) {
        return server.send(server.request("/api/v1/namespaces").header("Authorization", authorization))
                .statusCode();
    }

    @Test
    @Tag("access-20")
    @Tag("access-22")
    void token_expiry_but_not_a_clock_jump_closes_sessions_and_streams_on_other_servers() throws Exception {
        HttpTestServer first = servers.get(0);
        String ann = AuthenticatedServerTestBase.user("admin").encode();
        assertThat(first.put("/api/v1/access/users/ann", ann, "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(200);
        JsonObject requestBody = new JsonObject()
                .put("name", "hourly")
                .put("roles", new JsonArray(List.of("service")))
                .put("expiresInMs", TimeUnit.HOURS.toMillis(1));
        String token = json(first.post("/api/v1/access/tokens", requestBody, "Authorization", ADMIN))
                .getString("token");
        AtomicLong nanos = new AtomicLong();
        List<AtomicLong> clocks = new ArrayList<>();
        List<Runnable> reapers = new ArrayList<>();
        for (HttpTestServer server : servers) {
            AtomicLong wallMs = new AtomicLong(System.currentTimeMillis());
            clocks.add(wallMs);
            reapers.add(AuthenticatedServerTestBase.credentialReaper(server, 0, wallMs::get, nanos::get));
        }
        HttpRequest open = servers.get(1)
                .request("/api/v1/namespaces/orders/events")
                .header("Authorization", "Bearer " + token)
                .build();
        ClientOptions options = ClientOptions.builder(
                        "127.0.0.1:" + servers.get(2).clientPort())
                .connectTimeout(Waiting.BOUND)
                .token(token)
                .sessionTimeout(Duration.ofMinutes(5))
                .build();
        try (LockClient client = LockClient.connect(options);
                Stream<String> events =
                        first.client().send(open, BodyHandlers.ofLines()).body()) {
            LockLease lease = client.lock("billing/3").acquire();
            clocks.forEach(wallMs -> wallMs.addAndGet(TimeUnit.DAYS.toMillis(1)));
            reapers.forEach(Runnable::run);
            assertThat(servers).allMatch(server -> status(server, "Bearer " + token) == 200);
            assertThat(lease.isValid()).isTrue();
            nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
            Waiting.until("the leader has checked for expired tokens", () -> {
                reapers.forEach(Runnable::run);
                return lease.lost().toCompletableFuture().isDone();
            });
            assertThat(events.reduce("", String::concat))
                    .as("the complete event stream")
                    .contains("sign-in-required", "token has expired");
        }
        for (HttpTestServer server : servers) { // A follower may not have applied the expiry yet.
            Waiting.until("the server rejects the token", () -> status(server, "Bearer " + token) != 200);
        }
        assertThat(servers).allMatch(server -> status(server, "Bearer " + token) == 401);
    }
}
