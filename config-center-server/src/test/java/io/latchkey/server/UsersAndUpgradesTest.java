package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades from a release without users, and from a release with users. */
@Tag("e2e")
class UsersAndUpgradesTest {
    private static final String KEY = "the administrator's own key";
    private static final String PASSWORD = "correct horse";
    private static final String TOKEN = "lk_k734j3zu_3IwkeebdLZrmT3wch4D0jIse-YZS8cXe4M26efbbN2IBtUK6n";
    private static final String REVOKED = "lk_etlvqfdi_NCQwZE9diBreDyYrbji7wS_IMrWsgBRm5rmtQuwOvwsc0o-Hg";
    private static final String VALUE = "/api/v1/namespaces/orders/keys/a";

    @TempDir
    Path dir;

    private final Map<Integer, ServerWithoutUsers> earlier = new TreeMap<>();

    @AfterEach
    void stop() throws Exception {
        for (ServerWithoutUsers server : earlier.values()) {
            server.close();
        }
    }

    /** A server of an earlier release would expose password hashes and accept writes from any client. */
    @Test
    @Tag("access-01")
    @Tag("access-05")
    @Tag("access-06")
    void users_cannot_be_created_until_all_servers_are_upgraded_and_clients_keep_working() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                earlier.put(id, ServerWithoutUsers.start(nodes.config(id, data(id), Map.of())));
            }
            Waiting.until(
                    "the servers are serving",
                    () -> earlier.values().stream()
                            .allMatch(server -> server.status().state().serving()));
            String clientPort = Integer.toString(Ports.free());
            upgrade(nodes, 1, Map.of(Settings.CLIENT_PORT, clientPort));
            try (ZooKeeper client = nodes.connect(1)) {
                client.create("/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                expectOpen(nodes, 1, client, 201);
                expectUserCreationRejected(nodes, 1, "server 2, 3");

                upgrade(nodes, 2, Map.of());
                expectOpen(nodes, 2, client, 200);
                expectUserCreationRejected(nodes, 1, "server 3");
                expectUserCreationRejected(nodes, 2, "server 3");

                upgrade(nodes, 3, Map.of());
                expectOpen(nodes, 3, client, 200);
                EmbeddedNodes.until(
                        "a user can be created", () -> createUser(nodes, 3).statusCode() == 200);
                client.setData("/me", new byte[] {1}, -1); // the unauthenticated client keeps working
                assertThat(nodes.http(1, "GET", VALUE).statusCode()).isEqualTo(401);
            }
        }
    }

    /** An older server would publish a draft with one approval where two are required. */
    @Test
    void reviews_are_rejected_while_a_member_is_rolled_back() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                nodes.start(id, data(id), Map.of(Settings.HTTP_ADMIN_KEY, KEY));
            }
            EmbeddedNodes.until(
                    "a key exists", () -> nodes.http(1, "PUT", VALUE).statusCode() / 100 == 2);
            EmbeddedNodes.until("a user exists", () -> createUser(nodes, 1).statusCode() == 200);
            nodes.stop(3);
            earlier.put(3, ServerWithoutUsers.start(nodes.config(3, data(3), Map.of())));
            EmbeddedNodes.until(
                    "the level has dropped",
                    () -> get(nodes, 1, "cluster", basic("ann")).body().contains("\"featureLevel\":0"));
            assertThat(asAnn(nodes, "PUT", "settings", "{\"review\": true}").body())
                    .contains("feature level 2", "server 3");
            assertThat(asAnn(nodes, "POST", "approvals", "{}").body()).contains("feature level 2");

            earlier.remove(3).close();
            nodes.start(3, data(3), Map.of());
            EmbeddedNodes.until(
                    "reviews can be enabled",
                    () -> asAnn(nodes, "PUT", "settings", "{\"review\": true}").statusCode() == 200);
        }
    }

    private static HttpResponse<String> asAnn(EmbeddedNodes nodes, String method, String path, String body) {
        return EmbeddedNodes.send(
                1,
                nodes.request(1, "/api/v1/namespaces/orders/" + path)
                        .headers("Authorization", basic("ann"), "Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body)),
                BodyHandlers.ofString());
    }

    /**
     * The backup is from an earlier release. It contains the administrator {@code ann}, the user {@code ben}, who may
     * acquire the locks under {@code orders/}, and two tokens, one of them revoked. Unauthenticated clients have no
     * permissions.
     *
     * @param withoutTokens whether the restore drops all tokens
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("access-07")
    @Tag("access-09")
    void credentials_and_permissions_from_an_earlier_release_are_preserved(boolean withoutTokens) throws Exception {
        Path backup =
                Path.of(Objects.requireNonNull(getClass().getResource("/users-without-rules-for-elections.backup"))
                        .toURI());
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                new BackupRestore(line -> {})
                        .run(backup, data(id), data(id), new BackupRestore.Options(null, false, withoutTokens));
                nodes.start(id, data(id), Map.of());
            }
            for (int id : List.of(1, 2, 3)) {
                EmbeddedNodes.until(
                        "server " + id + " is serving",
                        () -> nodes.http(id, "GET", "/readyz").statusCode() == 200);
                expectUsers(nodes, id, withoutTokens ? 401 : 200);
            }
        }
    }

    private static void expectUsers(EmbeddedNodes nodes, int id, int forToken) throws Exception {
        String ann = basic("ann");
        assertThat(List.of(
                        status(nodes, id, "access/users", ann),
                        status(nodes, id, "access/users", basic("ben")),
                        status(nodes, id, "locks", basic("ben")),
                        status(nodes, id, "namespaces", "Bearer " + TOKEN),
                        status(nodes, id, "namespaces", "Bearer " + REVOKED),
                        status(nodes, id, "namespaces", "Basic YW5uOndyb25n"))) // ann:wrong
                .containsExactly(200, 403, 200, forToken, 401, 401);
        assertThat(get(nodes, id, "access/explain?who=ben&verb=lock&target=orders/17", ann)
                        .body())
                .contains("\"allowed\":true", "locker", "lock lock:orders");
        try (ZooKeeper client = nodes.connect(id)) {
            assertThatThrownBy(() -> client.getChildren("/config/orders", false))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            client.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            assertThat(client.getChildren("/config/orders", false)).containsExactly("a");
        }
    }

    private static String basic(String name) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    private static int status(EmbeddedNodes nodes, int id, String path, String authorization) {
        return get(nodes, id, path, authorization).statusCode();
    }

    private static HttpResponse<String> get(EmbeddedNodes nodes, int id, String path, String authorization) {
        return EmbeddedNodes.send(
                id,
                nodes.request(id, "/api/v1/" + path).header("Authorization", authorization),
                BodyHandlers.ofString());
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }

    private void upgrade(EmbeddedNodes nodes, int id, Map<Setting<?>, String> more) throws Exception {
        earlier.remove(id).close();
        Map<Setting<?>, String> settings = new HashMap<>(more);
        settings.put(Settings.HTTP_ADMIN_KEY, KEY);
        nodes.start(id, data(id), settings);
        EmbeddedNodes.until(
                "server " + id + " is serving", () -> nodes.cluster(id).getBoolean("serving"));
    }

    /** Asserts that unauthenticated clients can still read and write. */
    private static void expectOpen(EmbeddedNodes nodes, int id, ZooKeeper client, int status) throws Exception {
        assertThat(nodes.http(id, "PUT", VALUE).statusCode()).isEqualTo(status);
        assertThat(nodes.http(id, "GET", VALUE).statusCode()).isEqualTo(200);
        client.setData("/config/orders/a", new byte[] {1}, -1);
    }

    private static void expectUserCreationRejected(EmbeddedNodes nodes, int id, String servers) throws Exception {
        EmbeddedNodes.until(
                "server " + id + " has the status of its peers",
                () -> !nodes.http(id, "GET", "/api/v1/cluster").body().contains("UNKNOWN"));
        EmbeddedNodes.until("only older servers block user creation", () -> {
            HttpResponse<String> rejected = createUser(nodes, id);
            assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(409);
            return rejected.body().contains("start or upgrade " + servers + "\"");
        });
        assertThat(nodes.http(id, "GET", VALUE).statusCode())
                .as("nothing was stored")
                .isEqualTo(200);
    }

    private static HttpResponse<String> createUser(EmbeddedNodes nodes, int id) {
        JsonObject ann = new JsonObject().put("password", PASSWORD).put("roles", List.of("admin"));
        return EmbeddedNodes.send(
                id,
                nodes.request(id, "/api/v1/access/users/ann")
                        .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                        .PUT(BodyPublishers.ofString(ann.encode(), StandardCharsets.UTF_8)),
                BodyHandlers.ofString());
    }
}
