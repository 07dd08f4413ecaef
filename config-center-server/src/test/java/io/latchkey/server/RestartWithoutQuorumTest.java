package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP port of servers that start without a quorum, on an address that other hosts can reach. */
@Tag("e2e")
class RestartWithoutQuorumTest {
    private static final String ALL_INTERFACES = "0.0.0.0";
    private static final String BACKUP = "/api/v1/cluster/backup?withoutLeader=true";
    private static final String KEY = "/api/v1/namespaces/orders/keys/pool.max";
    private static final String METRICS = "/metrics";

    @TempDir
    Path dir;

    @Test
    @Tag("access-02")
    void servers_serve_diagnostics_only_to_the_credentials_on_their_disks() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            ApiUser admin = new ApiUser(nodes, "admin");
            for (int id = 1; id <= 3; id++) {
                Waiting.get(start(nodes, id, "first", "127.0.0.1"));
            }
            nodes.awaitAll();
            admin.ok("PUT", "namespaces/orders/keys/pool.max", "20");
            admin.ok("PUT", "access/users/ann", "{\"password\":\"ann-secret-12\",\"roles\":[\"admin\"]}");
            String token = createToken(admin).getString("token");
            JsonObject revoked = createToken(admin);
            admin.ok("DELETE", "access/tokens/" + revoked.getString("id"), "");
            for (int id = 1; id <= 3; id++) {
                nodes.stop(id);
            }

            CompletableFuture<?> survivor = start(nodes, 1, "first", ALL_INTERFACES);
            for (int id : List.of(2, 3)) {
                assertThat(start(nodes, id, "empty", ALL_INTERFACES)).isNotDone();
            }
            assertThat(admin.get("cluster").getString("lastSnapshotZxid"))
                    .as("only the journal has the credentials")
                    .isEqualTo("0");
            Waiting.until(
                    "the metrics report the loss",
                    () -> get(nodes, 1, METRICS, token).body().contains("latchkey_quorum_lost 1"));
            assertThat(new ApiUser(nodes, "ann").get("cluster").getBoolean("serving"))
                    .isFalse();
            assertThat(get(nodes, 1, BACKUP, ApiUser.ADMIN_KEY).statusCode()).isEqualTo(200);
            assertThat(get(nodes, 1, BACKUP, token).statusCode()).isEqualTo(403);
            assertThat(get(nodes, 2, METRICS, token).statusCode()).isEqualTo(503);
            for (int id : List.of(1, 2)) {
                assertThat(get(nodes, id, "/livez", "").statusCode()).isEqualTo(200);
                assertThat(get(nodes, id, "/readyz?verbose", "").body()).isEqualTo("{\"ready\":false}");
                assertThat(get(nodes, id, METRICS, ApiUser.ADMIN_KEY).statusCode())
                        .isEqualTo(200);
                assertThat(get(nodes, id, METRICS, revoked.getString("token")).statusCode())
                        .isEqualTo(503);
                assertThat(get(nodes, id, KEY, token).statusCode()).isEqualTo(503);
                for (String path : List.of(METRICS, "/api/v1/cluster", BACKUP)) {
                    assertThat(get(nodes, id, path, "").statusCode()).as(path).isEqualTo(401);
                }
            }

            nodes.stop(3);
            Waiting.get(start(nodes, 3, "first", ALL_INTERFACES));
            Waiting.get(survivor);
            Waiting.until("the survivor is ready", nodes.node(1)::isReady);
            assertThat(get(nodes, 1, KEY, token).statusCode()).isEqualTo(200);
            assertThat(get(nodes, 1, METRICS, revoked.getString("token")).statusCode())
                    .isEqualTo(401);
        }
    }

    /** Waits only for the HTTP port. The result completes with the server's startup. */
    private CompletableFuture<?> start(EmbeddedNodes nodes, int id, String disk, String address) throws Exception {
        CompletableFuture<?> started = nodes.deploy(
                id,
                nodes.config(
                        id,
                        dir.resolve(disk + id),
                        Map.of(
                                Settings.HTTP_ADMIN_KEY,
                                ApiUser.ADMIN_KEY,
                                Settings.HTTP_ADDRESS,
                                address,
                                Settings.HTTP_INSECURE,
                                "true")));
        Waiting.until("the HTTP port is open", () -> nodes.node(id).httpPort() != 0);
        return started;
    }

    private static JsonObject createToken(ApiUser admin) {
        return admin.ok("POST", "access/tokens", "{\"name\":\"prometheus\",\"roles\":[\"viewer\"]}");
    }

    /** @param secret an access token or the admin key, or empty */
    private static HttpResponse<String> get(EmbeddedNodes nodes, int id, String path, String secret) {
        HttpRequest.Builder request = nodes.request(id, path);
        return EmbeddedNodes.send(
                id,
                secret.isEmpty() ? request : request.header("Authorization", "Bearer " + secret),
                HttpResponse.BodyHandlers.ofString());
    }
}
