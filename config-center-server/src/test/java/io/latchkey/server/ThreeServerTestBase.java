package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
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
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three servers that all tests of a class share, with {@code ann} as administrator. Unauthenticated clients have no
 * permissions.
 */
@TestInstance(Lifecycle.PER_CLASS)
public abstract class ThreeServerTestBase {
    protected static final List<Integer> ALL = List.of(1, 2, 3);
    protected static final String PASSWORD = "correct horse";
    protected static final String ACCESS = "/api/v1/access/";
    protected static final String KEYS = "/api/v1/namespaces/orders/keys/";
    protected static final String ADMIN_KEY_HEADER = "Bearer the administrator's own key";

    private final Map<Integer, Map<Setting<?>, String>> settings = new TreeMap<>();
    private Path dir;
    private EmbeddedNodes nodes;

    /** Returns one server's settings, in addition to those that all tests need. */
    protected Map<Setting<?>, String> settings(int id, Path directory) throws Exception {
        return Map.of();
    }

    protected NodeEnvironment environment() {
        return NodeEnvironment.local();
    }

    @BeforeAll
    void startAll(@TempDir Path directory) throws Exception {
        dir = directory;
        nodes = EmbeddedNodes.three();
        for (int id : ALL) {
            Map<Setting<?>, String> all = new HashMap<>(settings(id, directory));
            all.put(Settings.CLIENT_PORT, Integer.toString(Ports.free()));
            all.put(Settings.HTTP_ADMIN_KEY, ADMIN_KEY_HEADER.substring("Bearer ".length()));
            settings.put(id, all);
            start(id);
        }
        nodes.awaitAll();
        assertThat(nodes.http(1, "PUT", KEYS + "first").statusCode()).isEqualTo(201);
        assertThat(put(1, ACCESS + "users/ann", user("admin"), ADMIN_KEY_HEADER).statusCode())
                .isEqualTo(200);
        role("anonymous");
        for (int id : ALL) {
            sync(id);
        }
    }

    @AfterAll
    void stopAll() throws Exception {
        nodes.close();
    }

    /** Starts a server, on the same ports if it is a restart. */
    protected final void start(int id) throws Exception {
        nodes.start(id, nodes.config(id, dir.resolve("node-" + id), settings.get(id)), environment());
    }

    protected final void stop(int id) throws Exception {
        nodes.stop(id);
    }

    protected static void until(String what, Callable<Boolean> condition) throws Exception {
        EmbeddedNodes.until(what, condition);
    }

    protected final int leader() {
        return json(send(1, "GET", "/api/v1/cluster", "", "Authorization", ADMIN_KEY_HEADER))
                .getInteger("leader");
    }

    protected final ZabServer engine(int id) {
        return Objects.requireNonNull(nodes.node(id).engine());
    }

    /** Returns the server's committed tree. */
    protected final DataTree tree(int id) {
        ZabServer engine = engine(id);
        CompletableFuture<DataTree> tree = new CompletableFuture<>();
        Subscriber subscriber = batch -> tree.complete(batch.tree());
        engine.subscribe(subscriber);
        DataTree first = tree.join();
        engine.unsubscribe(subscriber);
        return first;
    }

    protected final int clientPort(int id) {
        return nodes.clientPort(id);
    }

    protected final HttpRequest.Builder request(int id, String path) {
        return nodes.request(id, path);
    }

    protected static <T> HttpResponse<T> send(
            int id, HttpRequest.Builder request, HttpResponse.BodyHandler<T> response) {
        return EmbeddedNodes.send(id, request, response);
    }

    protected final HttpResponse<String> send(int id, String method, String path, String body, String... headers) {
        HttpRequest.Builder request = request(id, path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        return send(id, headers.length == 0 ? request : request.headers(headers), BodyHandlers.ofString());
    }

    protected final HttpResponse<String> put(int id, String path, JsonObject body, String authorization) {
        return send(id, "PUT", path, body.encode(), "Authorization", authorization);
    }

    protected final HttpResponse<String> get(int id, String path, String authorization) {
        return send(id, "GET", path, "", "Authorization", authorization);
    }

    protected final int status(int id, String method, String path, String authorization) {
        return send(id, method, path, method.equals("PUT") ? "1" : "", "Authorization", authorization)
                .statusCode();
    }

    protected static JsonObject json(HttpResponse<String> response) {
        return new JsonObject(response.body());
    }

    protected static JsonObject user(String... roles) {
        return new JsonObject().put("password", PASSWORD).put("roles", new JsonArray(List.of(roles)));
    }

    protected static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Sets a role's rules on server 1. */
    protected final void role(String name, String... rules) {
        HttpResponse<String> response = put(
                1,
                ACCESS + "roles/" + name,
                new JsonObject().put("rules", new JsonArray(List.of(rules))),
                ADMIN_KEY_HEADER);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Creates a token with a dedicated role on server 1. */
    protected final JsonObject token(String name, String... rules) {
        role("of-" + name, rules);
        JsonObject requestBody = new JsonObject().put("name", name).put("roles", new JsonArray(List.of("of-" + name)));
        return json(send(1, "POST", ACCESS + "tokens", requestBody.encode(), "Authorization", ADMIN_KEY_HEADER));
    }

    /** Waits until the server has applied all acknowledged writes. */
    protected final void sync(int id) throws Exception {
        try (ZooKeeper client = signedIn(id, "ann")) {
            CompletableFuture<Integer> synced = new CompletableFuture<>();
            client.sync("/", (code, path, context) -> synced.complete(code), null);
            assertThat(Waiting.get(synced)).isZero();
        }
    }

    protected final ZooKeeper connect(int id) throws Exception {
        return nodes.connect(id);
    }

    /** @param password the credentials for the scheme, or the text of a token */
    protected final ZooKeeper signedIn(int id, String scheme, String password) throws Exception {
        ZooKeeper client = connect(id);
        client.addAuthInfo(scheme, password.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    protected final ZooKeeper signedIn(int id, String name) throws Exception {
        return signedIn(id, "digest", name + ":" + PASSWORD);
    }

    /** Asserts that a client with these credentials gets AuthFailed, and so does not retry. */
    protected final void expectAuthFailed(int id, String scheme, String credentials) throws Exception {
        CompletableFuture<Void> authFailed = new CompletableFuture<>();
        try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + clientPort(id), 40_000, event -> {
            if (event.getState() == KeeperState.AuthFailed) {
                authFailed.complete(null);
            }
        })) {
            client.addAuthInfo(scheme, credentials.getBytes(StandardCharsets.UTF_8));
            Waiting.get(authFailed);
        }
    }
}
