package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users on three servers, across leader changes and restarts. */
@Tag("e2e")
class ClusterUsersTest {
    private static final String KEY = "Bearer the administrator's own key";
    private static final String ANN =
            "Basic " + Base64.getEncoder().encodeToString("ann:correct horse".getBytes(StandardCharsets.UTF_8));
    private static final String KEYS = "/api/v1/namespaces/orders/keys";

    @TempDir
    Path dir;

    /** The ports are fixed, so that clients can reconnect after a restart. */
    private final Map<Integer, Integer> clientPorts = new TreeMap<>();

    private void start(EmbeddedNodes nodes, List<Integer> ids) throws Exception {
        for (int id : ids) {
            start(nodes, id, "127.0.0.1");
        }
    }

    private void start(EmbeddedNodes nodes, int id, String address) throws Exception {
        nodes.start(
                id,
                dir.resolve("node-" + id),
                Map.of(
                        Settings.CLIENT_PORT,
                        clientPorts.computeIfAbsent(id, first -> Ports.free()).toString(),
                        Settings.HTTP_ADMIN_KEY,
                        KEY.substring("Bearer ".length()),
                        Settings.HTTP_ADDRESS,
                        address,
                        Settings.HTTP_INSECURE,
                        "true"));
    }

    private static int status(EmbeddedNodes nodes, int id, String authorization) {
        HttpRequest.Builder request = nodes.request(id, KEYS);
        return EmbeddedNodes.send(
                        id,
                        authorization.isEmpty() ? request : request.header("Authorization", authorization),
                        BodyHandlers.discarding())
                .statusCode();
    }

    /** Asserts the responses for a user, for tokens and for an unauthenticated client. */
    private static void expectUsers(EmbeddedNodes nodes, int id, String token, String revoked) throws Exception {
        try (ZooKeeper client = nodes.connect(id)) {
            assertThat(trySync(client)).isZero();
            assertThatThrownBy(() -> client.setData("/config/orders/a", new byte[] {1}, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
        assertThat(List.of(
                        status(nodes, id, ""),
                        status(nodes, id, ANN),
                        status(nodes, id, token),
                        status(nodes, id, revoked)))
                .as("server " + id + ": anonymous, ann, valid token, revoked token")
                .containsExactly(401, 200, 200, 401);
    }

    /** Waits until the client's server has applied all earlier writes, and returns the result code. */
    private static int trySync(ZooKeeper client) throws Exception {
        CompletableFuture<Integer> synced = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> synced.complete(code), null);
        return Waiting.get(synced);
    }

    @Test
    @Tag("access-02")
    @Tag("access-03")
    @Tag("access-04")
    @Tag("access-06")
    @Tag("access-08")
    void users_and_tokens_apply_on_all_servers_across_failover_and_restart() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            start(nodes, List.of(1, 2, 3));
            rollingRestart(nodes);
            nodes.awaitAll();
            int leader = nodes.awaitLeader();
            assertThat(nodes.http(1, "PUT", KEYS + "/a").statusCode()).isEqualTo(201);
            Stream<String> anonymousStream = EmbeddedNodes.send(
                            3, nodes.request(3, "/api/v1/namespaces/orders/events"), BodyHandlers.ofLines())
                    .body();
            JsonObject ann = new JsonObject().put("password", "correct horse").put("roles", List.of("admin"));
            for (int id : List.of(1, 2, 3)) {
                assertThat(change(nodes, id, "Bearer wrong", "PUT", "users/ann", ann)
                                .getInteger("status"))
                        .isEqualTo(401);
                assertThat(status(nodes, id % 3 + 1, ""))
                        .as("unauthenticated request")
                        .isEqualTo(200);
            }
            assertThat(change(nodes, "PUT", "users/ann", ann).getString("name")).isEqualTo("ann");
            assertThat(anonymousStream.reduce("", String::concat))
                    .as("the complete event stream")
                    .contains("sign-in-required");
            JsonObject requestBody = new JsonObject().put("name", "app").put("roles", List.of("viewer"));
            String token =
                    "Bearer " + change(nodes, "POST", "tokens", requestBody).getString("token");
            JsonObject brief = change(nodes, "POST", "tokens", requestBody);
            String revoked = "Bearer " + brief.getString("token");
            for (int id : List.of(1, 2, 3)) {
                assertThat(status(nodes, id, revoked)).isEqualTo(200);
            }
            HttpRequest.Builder revoke = nodes.request(1, "/api/v1/access/tokens/" + brief.getString("id"))
                    .header("Authorization", KEY)
                    .DELETE();
            assertThat(EmbeddedNodes.send(1, revoke, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(204);
            for (int id : List.of(1, 2, 3)) {
                expectUsers(nodes, id, token, revoked);
            }

            List<Integer> others = Stream.of(1, 2, 3).filter(id -> id != leader).toList();
            nodes.stop(leader);
            for (int id : others) {
                expectUsers(nodes, id, token, revoked);
            }
            for (int id : others) {
                nodes.stop(id);
            }
            start(nodes, others);
            expectUsers(nodes, others.get(0), token, revoked);
            start(nodes, leader, "0.0.0.0");
            expectUsers(nodes, leader, token, revoked);
        }
    }

    /** Restarts the servers as an upgrade does. A client keeps its session and its ephemeral znode. */
    private void rollingRestart(EmbeddedNodes nodes) throws Exception {
        String servers =
                clientPorts.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        try (ZooKeeper client = EmbeddedNodes.connected(servers)) {
            client.create("/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            long session = client.getSessionId();
            for (int id : List.of(1, 2, 3)) {
                nodes.stop(id);
                if (id == 3) {
                    assertThatThrownBy(() -> start(nodes, id, "0.0.0.0")).hasMessageContaining("no user exists");
                    nodes.stop(id);
                }
                start(nodes, List.of(id));
                EmbeddedNodes.until(
                        "server " + id + " is serving", () -> nodes.cluster(id).getBoolean("serving"));
            }
            // The client's state stays CONNECTED for a while after a disconnect, so only a response proves it.
            EmbeddedNodes.until("the client is connected again", () -> trySync(client) == 0);
            assertThat(client.exists("/me", false).getEphemeralOwner()).isEqualTo(session);
        }
    }

    private static JsonObject change(EmbeddedNodes nodes, String method, String path, JsonObject body) {
        return change(nodes, 1, KEY, method, path, body);
    }

    private static JsonObject change(
            EmbeddedNodes nodes, int id, String key, String method, String path, JsonObject body) {
        return new JsonObject(EmbeddedNodes.send(
                        id,
                        nodes.request(id, "/api/v1/access/" + path)
                                .headers("Authorization", key, "Content-Type", "application/json")
                                .method(method, BodyPublishers.ofString(body.encode())),
                        BodyHandlers.ofString())
                .body());
    }
}
