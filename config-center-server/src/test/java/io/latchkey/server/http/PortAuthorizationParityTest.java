package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HTTP and the client port deny the same requests and list the same entries, for callers with random permissions. */
@Tag("access-24")
@Tag("e2e")
class PortAuthorizationParityTest extends AuthenticatedServerTestBase {
    private static final int CALLERS = 60;
    private static final String DENIED = "refused";
    private static final String NONE = "none";

    private static final List<String> VERBS = List.of("read", "read", "read", "write", "administer");
    private static final List<String> SCOPES = List.of(
            "config:",
            "orders/",
            "ord*",
            "orders/app",
            "orders/app/url",
            "orders/db/",
            "orders/db/u*",
            "orders/gone",
            "shop/",
            "path:/",
            "path:/app/x",
            "lock:",
            "lock:orders/");
    /** Keys with a value, without one, or deleted. None is only a directory. */
    private static final List<String> KEYS = List.of("app", "app/url", "db/url", "db/pw", "pool.max", "gone", "never");

    private static final List<String> PATHS = List.of(
            "/",
            "/config",
            "/config/orders",
            "/config/orders/app",
            "/config/orders/db",
            "/config/billing",
            "/locks",
            "/locks/orders",
            "/app",
            "/latchkey",
            "/latchkey/history",
            "/latchkey/history/orders",
            "/latchkey/history/orders/app",
            "/latchkey/history/orders/db:url",
            "/latchkey/deleted/orders",
            "/latchkey/releases",
            "/latchkey/releases/orders",
            "/latchkey/releases/orders/1",
            "/latchkey/drafts/orders",
            "/latchkey/drafts/orders/db:url",
            "/latchkey/namespaces/orders",
            "/latchkey/members",
            "/latchkey/access",
            "/zookeeper");

    private final Random random = new Random(31);

    /** The operations of one protocol. */
    private interface Protocol {
        String read(String key);

        String versions(String key);

        String keys(String namespace);

        String namespaces();

        String node(String path);

        String change(String key);

        String createNamespace(String name);

        /** The namespace has keys, so it is never removed. */
        String removeNamespace(String name);
    }

    @Test
    void http_and_client_port_authorize_identically_for_random_permissions() throws Exception {
        int port = server.clientPort();
        fill();
        assertThat(put("/api/v1/access/roles/anonymous", rules(List.of()), admin)
                        .statusCode())
                .isEqualTo(200);
        int denied = 0;
        for (int i = 0; i < CALLERS; i++) {
            List<String> rules = randomRules();
            String token = token("p" + i, rules);
            try (ZooKeeper client = connect(port, token)) {
                List<String> overHttp = execute(new Http("Bearer " + token), i);
                call(HttpMethod.DELETE, "/api/v1/namespaces/new" + i + "h", "", "Authorization", admin);
                assertThat(execute(new ClientPort(client), i)).as("%s", rules).containsExactlyElementsOf(overHttp);
                call(HttpMethod.DELETE, "/api/v1/namespaces/new" + i + "c", "", "Authorization", admin);
                denied += (int) overHttp.stream()
                        .filter(result -> result.endsWith(DENIED))
                        .count();
            }
        }
        assertThat(denied).as("both allowed and denied requests are frequent").isBetween(CALLERS * 5, CALLERS * 35);
    }

    @Test
    @Tag("access-71")
    void undeclared_reserved_path_requires_read_server_on_both_ports() throws Exception {
        int port = server.clientPort();
        server.submit(new Request.Create(
                "/latchkey/unclaimed", new byte[1], Acl.OPEN, io.latchkey.zab.tree.CreateMode.PERSISTENT));
        assertThat(put("/api/v1/access/roles/anonymous", rules(List.of()), admin)
                        .statusCode())
                .isEqualTo(200);
        String all = token("all", List.of("read config:", "read lock:", "read path:/"));
        String servers = token("servers", List.of("read server"));
        assertThat(new Http("Bearer " + all).node("/latchkey/unclaimed")).isEqualTo(DENIED);
        assertThat(new Http("Bearer " + servers).node("/latchkey/unclaimed")).isEqualTo("[] 0 1");
        try (ZooKeeper client = connect(port, all);
                ZooKeeper other = connect(port, servers)) {
            assertThat(new ClientPort(client).node("/latchkey/unclaimed")).isEqualTo(DENIED);
            assertThat(new ClientPort(other).node("/latchkey/unclaimed")).isEqualTo("[] 0 1");
        }
    }

    private List<String> execute(Protocol protocol, int number) {
        List<String> results = new ArrayList<>();
        for (String key : KEYS) {
            results.add("read " + key + ": " + protocol.read(key));
            results.add("history of " + key + ": " + protocol.versions(key));
            results.add("change " + key + ": " + protocol.change(key));
        }
        for (String namespace : List.of("orders", "billing")) {
            results.add("keys of " + namespace + ": " + protocol.keys(namespace));
            results.add("remove " + namespace + ": " + protocol.removeNamespace(namespace));
        }
        PATHS.forEach(path -> results.add(path + ": " + protocol.node(path)));
        results.add("namespaces: " + protocol.namespaces());
        results.add("make a namespace: " + protocol.createNamespace("new" + number));
        return results;
    }

    private void fill() {
        for (String path : List.of("/locks/orders", "/app", "/app/x")) {
            server.submit(
                    new Request.Create(path, new byte[] {1}, Acl.OPEN, io.latchkey.zab.tree.CreateMode.PERSISTENT));
        }
        assertThat(call(HttpMethod.PUT, "/api/v1/namespaces/shop", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(201);
        for (String key : KEYS) {
            if (!key.equals("never")) {
                assertThat(call(HttpMethod.PUT, key(key), "v1", "Authorization", admin)
                                .statusCode())
                        .isIn(200, 201);
                call(HttpMethod.PUT, key(key), "v2", "Authorization", admin);
            }
        }
        assertThat(call(HttpMethod.PUT, "/api/v1/namespaces/orders/drafts/db/url", "v3", "Authorization", admin)
                        .statusCode())
                .isEqualTo(201);
        assertThat(put("/api/v1/namespaces/orders/settings", new JsonObject(), admin)
                        .statusCode())
                .isEqualTo(200);
        assertThat(call(HttpMethod.DELETE, key("gone"), "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(200);
    }

    private static String key(String key) {
        return "/api/v1/namespaces/orders/keys/" + key;
    }

    private static JsonObject rules(List<String> rules) {
        return new JsonObject().put("rules", new JsonArray(rules));
    }

    private List<String> randomRules() {
        List<String> rules = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            String verb = VERBS.get(random.nextInt(VERBS.size()));
            String scope = SCOPES.get(random.nextInt(SCOPES.size()));
            rules.add((verb.equals("write") && scope.startsWith("lock") ? "lock" : verb) + " " + scope);
        }
        return rules;
    }

    private String token(String name, List<String> rules) {
        assertThat(put("/api/v1/access/roles/" + name, rules(rules), admin).statusCode())
                .isEqualTo(200);
        JsonObject requestBody = new JsonObject().put("name", name).put("roles", new JsonArray(List.of(name)));
        return json(post("/api/v1/access/tokens", requestBody, admin)).getString("token");
    }

    private static ZooKeeper connect(int port, String token) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        client.addAuthInfo("latchkey", token.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private final class Http implements Protocol {
        private final String token;

        Http(String token) {
            this.token = token;
        }

        /** @return the status if it concerns authorization or existence, or else the result of {@code then} */
        private String execute(HttpMethod method, String path, ResponseParser then, String... headers) {
            List<String> all = new ArrayList<>(List.of("Authorization", token));
            all.addAll(List.of(headers));
            HttpResponse<String> response = call(method, path, "", all.toArray(String[]::new));
            return response.statusCode() == 403
                    ? DENIED
                    : response.statusCode() == 404 ? NONE : then.of(json(response));
        }

        @Override
        public String read(String key) {
            return execute(HttpMethod.GET, key(key), json -> json.getString("value"));
        }

        @Override
        public String versions(String key) {
            return execute(HttpMethod.GET, "/api/v1/namespaces/orders/history/" + key, json -> {
                List<Integer> versions = new ArrayList<>();
                json.getJsonArray("revisions").forEach(one -> versions.add(((JsonObject) one).getInteger("version")));
                return new TreeSet<>(versions).toString();
            });
        }

        @Override
        public String keys(String namespace) {
            return execute(HttpMethod.GET, "/api/v1/namespaces/" + namespace + "/keys", json -> {
                TreeSet<String> keys = new TreeSet<>();
                json.getJsonArray("keys").forEach(one -> keys.add(((JsonObject) one).getString("key")));
                return keys.toString();
            });
        }

        @Override
        public String namespaces() {
            return execute(HttpMethod.GET, "/api/v1/namespaces", json -> {
                TreeSet<String> names = new TreeSet<>();
                json.getJsonArray("namespaces").forEach(one -> names.add(((JsonObject) one).getString("name")));
                return names.toString();
            });
        }

        @Override
        public String node(String path) {
            String address = "/api/v1/tree?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
            return execute(HttpMethod.GET, address, json -> {
                TreeSet<String> children = new TreeSet<>();
                json.getJsonArray("children").forEach(one -> children.add(one.toString()));
                JsonObject stat = json.getJsonObject("stat");
                return children + " " + stat.getInteger("numChildren") + " " + stat.getInteger("dataLength");
            });
        }

        @Override
        public String change(String key) {
            return execute(HttpMethod.PUT, key(key), json -> "allowed", "If-Match", "\"999\"");
        }

        @Override
        public String createNamespace(String name) {
            return execute(HttpMethod.PUT, "/api/v1/namespaces/" + name + "h", json -> "allowed");
        }

        @Override
        public String removeNamespace(String name) {
            return execute(HttpMethod.DELETE, "/api/v1/namespaces/" + name, json -> "allowed");
        }
    }

    /** Extracts the result from a response that was not denied. */
    private interface ResponseParser {
        String of(JsonObject json);
    }

    /** The stock ZooKeeper client. */
    private record ClientPort(ZooKeeper client) implements Protocol {
        private interface ZkCall {
            String get() throws KeeperException, InterruptedException;
        }

        private static String execute(ZkCall zkCall) {
            try {
                return zkCall.get();
            } catch (KeeperException e) {
                return e.code() == Code.NOAUTH ? DENIED : e.code() == Code.NONODE ? NONE : "allowed";
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        private static String path(String key) {
            return "/config/orders/" + key;
        }

        private static String history(String key) {
            return "/latchkey/history/orders/" + key.replace('/', ':');
        }

        @Override
        public String read(String key) {
            return execute(() -> new String(client.getData(path(key), false, null), StandardCharsets.UTF_8));
        }

        @Override
        public String versions(String key) {
            return execute(() -> {
                TreeSet<Integer> versions = new TreeSet<>();
                for (String version : client.getChildren(history(key), false)) {
                    versions.add(Integer.valueOf(version));
                    assertThat(client.getData(history(key) + "/" + version, false, null))
                            .isNotEmpty();
                }
                return versions.toString();
            });
        }

        @Override
        public String keys(String namespace) {
            TreeSet<String> keys = new TreeSet<>();
            String top = "/config/" + namespace;
            return execute(() -> {
                collect(top, top.length() + 1, keys);
                return keys.toString();
            });
        }

        private void collect(String path, int from, TreeSet<String> keys) throws KeeperException, InterruptedException {
            for (String child : client.getChildren(path, false)) {
                String at = path + "/" + child;
                if (!execute(() -> client.getData(at, false, null) == null ? DENIED : "")
                        .equals(DENIED)) {
                    keys.add(at.substring(from));
                }
                collect(at, from, keys);
            }
        }

        @Override
        public String namespaces() {
            String names = execute(() -> new TreeSet<>(client.getChildren("/config", false)).toString());
            return names.equals(DENIED) ? "[]" : names; // HTTP returns an empty list if the caller may read no key
        }

        @Override
        public String node(String path) {
            return execute(() -> {
                Stat stat = new Stat();
                TreeSet<String> children = new TreeSet<>(client.getChildren(path, false, stat));
                return children + " " + stat.getNumChildren() + " " + stat.getDataLength();
            });
        }

        @Override
        public String change(String key) {
            String result = execute(() -> {
                client.setData(path(key), new byte[0], 999);
                return "changed";
            });
            return result.equals(NONE) ? "allowed" : result;
        }

        @Override
        public String createNamespace(String name) {
            return execute(() -> {
                client.create("/config/" + name + "c", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                return "allowed";
            });
        }

        @Override
        public String removeNamespace(String name) {
            return execute(() -> {
                client.delete("/config/" + name, -1);
                return "allowed";
            });
        }
    }
}
