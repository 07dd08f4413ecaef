package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonObject;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client without credentials may do, before and after the first user exists. */
class AnonymousAccessTest {
    private static final String KEY = "the administrator's own key";
    private static final String PASSWORD = "correct horse";
    private static final String SECRET = "/config/orders/secret";
    private static final String PUBLIC = "/config/public/motd";

    @TempDir
    Path dir;

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private void start(Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>(more);
        settings.put(Settings.HTTP_ADMIN_KEY, KEY);
        nodes.start(1, dir.resolve("data"), settings);
    }

    private void startWithKeys() throws Exception {
        start(Map.of(Settings.CLIENT_FOUR_LETTER_WORDS, "*"));
        publish("orders/keys/secret");
        publish("public/keys/motd");
    }

    private void publish(String key) {
        ok("PUT", "namespaces/" + key, JsonObject.of("value", Long.toString(System.nanoTime())));
    }

    private HttpResponse<String> send(String method, String path, JsonObject body) {
        return EmbeddedNodes.send(
                1,
                nodes.request(1, "/api/v1/" + path)
                        .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                        .method(
                                method,
                                body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.encode())),
                BodyHandlers.ofString());
    }

    private String ok(String method, String path, JsonObject body) {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body();
    }

    private void addUser(String name, String role) {
        ok("PUT", "access/users/" + name, JsonObject.of("password", PASSWORD, "roles", List.of(role)));
    }

    private void setRole(String name, String... rules) {
        ok("PUT", "access/roles/" + name, JsonObject.of("rules", List.of(rules)));
    }

    private JsonObject role(String name) {
        return new JsonObject(ok("GET", "access/roles", JsonObject.of()))
                .getJsonArray("roles").stream()
                        .map(JsonObject.class::cast)
                        .filter(role -> role.getString("name").equals(name))
                        .reduce((one, other) -> {
                            throw new AssertionError(name + " is listed twice");
                        })
                        .orElseThrow();
    }

    private ZooKeeper signedIn(String user) throws Exception {
        ZooKeeper client = nodes.connect(1);
        client.addAuthInfo("digest", (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return client;
    }

    /** Waits for a reconnection, which a permission change may cause. */
    private static boolean reads(ZooKeeper client, String path) throws Exception {
        while (true) {
            try {
                client.sync("/");
                client.getData(path, false, null);
                return true;
            } catch (NoAuthException denied) {
                return false;
            } catch (KeeperException.ConnectionLossException retried) {
                assertThat(client.getState().isAlive()).isTrue();
            }
        }
    }

    private String word(String word) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", nodes.clientPort(1))) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void first_user_ends_the_access_of_open_connections_and_watches() throws Exception {
        startWithKeys();
        try (ZooKeeper anonymous = nodes.connect(1)) {
            List<String> changed = new CopyOnWriteArrayList<>();
            anonymous.addWatch("/config", event -> changed.add(event.getPath()), AddWatchMode.PERSISTENT_RECURSIVE);
            assertThat(reads(anonymous, SECRET)).isTrue();

            addUser("ann", "admin");
            assertThat(reads(anonymous, SECRET)).isFalse();
            assertThatThrownBy(() -> anonymous.setData(SECRET, new byte[1], -1)).isInstanceOf(NoAuthException.class);
            assertThatThrownBy(() -> EmbeddedNodes.create(anonymous, "/app")).isInstanceOf(NoAuthException.class);
            publish("orders/keys/secret");

            setRole("anonymous", "read public/");
            assertThat(reads(anonymous, PUBLIC)).isTrue();
            publish("public/keys/motd");
            Waiting.until("the later change is reported", () -> changed.contains(PUBLIC));
            assertThat(changed).doesNotContain(SECRET);
        }
    }

    @Test
    void client_that_sent_its_password_before_its_user_existed_gets_that_user() throws Exception {
        startWithKeys();
        try (ZooKeeper ben = signedIn("ben")) {
            assertThat(reads(ben, SECRET)).isTrue();
            addUser("ann", "admin");
            assertThat(reads(ben, SECRET)).isFalse();
            addUser("ben", "reader:orders");
            EmbeddedNodes.until("ben has authenticated again", () -> reads(ben, SECRET));
        }
    }

    @Test
    void anonymous_rules_apply_only_to_clients_without_credentials() throws Exception {
        startWithKeys();
        setRole("anonymous", "read config:", "write config:");
        addUser("ann", "admin");
        addUser("ben", "reader:public");
        try (ZooKeeper anonymous = nodes.connect(1);
                ZooKeeper ben = signedIn("ben")) {
            anonymous.setData(SECRET, new byte[1], -1);
            assertThat(reads(ben, PUBLIC)).isTrue();
            assertThat(reads(ben, SECRET)).isFalse();
            assertThatThrownBy(() -> ben.setData(PUBLIC, new byte[1], -1)).isInstanceOf(NoAuthException.class);

            ok("DELETE", "access/roles/anonymous", JsonObject.of());
            assertThat(reads(anonymous, SECRET)).isFalse();
            assertThat(role("anonymous").getInteger("version"))
                    .as("it stays stored, because the previous release allows everything without it")
                    .isEqualTo(2);
        }
    }

    @Test
    void roles_apply_although_acls_are_skipped() throws Exception {
        start(Map.of(Settings.CLIENT_SKIP_ACL, "true"));
        publish("orders/keys/secret");
        publish("public/keys/motd");
        try (ZooKeeper anonymous = nodes.connect(1)) {
            anonymous.setACL(PUBLIC, new ArrayList<>(List.of(new ACL(Perms.ALL, new Id("digest", "other:hash")))), -1);
            addUser("ann", "admin");
            addUser("ben", "reader:public");
            try (ZooKeeper ben = signedIn("ben")) {
                for (ZooKeeper client : List.of(anonymous, ben)) {
                    assertThat(reads(client, SECRET)).isFalse();
                    assertThatThrownBy(() -> client.setData(PUBLIC, new byte[1], -1))
                            .isInstanceOf(NoAuthException.class);
                }
                assertThat(reads(ben, PUBLIC)).as("the ACL is skipped").isTrue();
            }
        }
    }

    @Test
    void four_letter_words_need_the_permissions_of_the_anonymous_role() throws Exception {
        startWithKeys();
        assertThat(word("srvr")).contains("Zxid");
        addUser("ann", "admin");
        try (ZooKeeper anonymous = nodes.connect(1)) {
            assertThat(reads(anonymous, SECRET)).isFalse();
            assertThat(word("ruok")).isEqualTo("imok");
            assertThat(word("srvr")).isEqualTo("Mode: standalone\n");
            for (String word : "conf cons crst dirs dump envi gtmk hash mntr srst stat wchc wchp wchs".split(" ")) {
                assertThat(word(word)).startsWith(word + " is not executed because the role anonymous lacks");
            }
            setRole("anonymous", "read server");
            assertThat(reads(anonymous, SECRET)).isFalse();
            assertThat(word("mntr")).contains("zk_znode_count");
            assertThat(word("dump")).contains("lacks 'read config:'");
            assertThat(word("srst")).contains("lacks 'administer server'");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void client_port_beyond_loopback_needs_a_user_or_an_explicit_choice(boolean tls) throws Exception {
        Map<Setting<?>, String> exposed = new HashMap<>();
        if (tls) {
            exposed.putAll(
                    TestCertificate.create(dir, "server", "dns:localhost").forClients());
        }
        Setting<String> address = tls ? Settings.CLIENT_TLS_ADDRESS : Settings.CLIENT_ADDRESS;
        exposed.put(address, "0.0.0.0");
        assertThatThrownBy(() -> start(exposed))
                .hasMessageContainingAll(
                        address + " 0.0.0.0 is reachable", "bootstrap.adminPasswordFile", "signInRequired: false");
        nodes.stop(1);

        exposed.put(Settings.CLIENT_SIGN_IN_REQUIRED, "false");
        start(exposed);
        try (ZooKeeper anonymous = nodes.connect(1)) {
            EmbeddedNodes.create(anonymous, "/app");
            addUser("ann", "admin");
            assertThat(reads(anonymous, "/app")).isFalse();
        }
        nodes.stop(1);

        exposed.remove(Settings.CLIENT_SIGN_IN_REQUIRED);
        start(exposed);
        try (ZooKeeper ann = signedIn("ann")) {
            assertThat(reads(ann, "/app")).isTrue();
        }
    }

    @Test
    void zoo_cfg_serves_every_client_on_all_interfaces() throws Exception {
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir.resolve("data") + "\nclientPort=0\nadmin.enableServer=false\n");
        nodes.start(1, ServerConfig.of(SettingsLoader.load(file, Map.of(), Map.of())));
        try (ZooKeeper anonymous = nodes.connect(1)) {
            EmbeddedNodes.create(anonymous, "/app");
            assertThat(reads(anonymous, "/app")).isTrue();
        }
    }

    /** The previous release's {@code access open} deleted the role. */
    @Test
    void cluster_that_was_opened_under_the_previous_release_stays_open() throws Exception {
        startWithKeys();
        addUser("ann", "admin");
        LocalTreeView view = LocalTreeView.attach(
                nodes.vertx(1).getOrCreateContext(),
                Objects.requireNonNull(nodes.node(1).engine()));
        Request delete = new Request.Multi(List.of(new Request.Delete(AccessStore.ROLES + "/anonymous", -1)));
        assertThat(Waiting.get(view.started()
                        .compose(started ->
                                view.submit(new Submission(0, 0, RequestAttribution.SERVER.caller(), null, delete)))
                        .map(committed -> committed.result().error())
                        .toCompletionStage()))
                .isEqualTo(ErrorCode.OK);
        try (ZooKeeper anonymous = nodes.connect(1)) {
            assertThat(reads(anonymous, SECRET))
                    .as("an absent role allows nothing")
                    .isFalse();
        }
        nodes.stop(1);
        start(Map.of());
        try (ZooKeeper anonymous = nodes.connect(1)) {
            EmbeddedNodes.until("the choice has been stored", () -> reads(anonymous, SECRET));
        }
    }

    @Test
    void stored_role_takes_precedence_over_a_new_built_in_role() throws Exception {
        startWithKeys();
        addUser("ann", "admin");
        assertThat(role("monitoring").getBoolean("builtIn")).isTrue();
        assertThat(send("DELETE", "access/roles/monitoring", JsonObject.of()).statusCode())
                .isEqualTo(409);

        setRole("backup", "read public/");
        addUser("ben", "backup");
        assertThat(role("backup").getJsonArray("rules")).containsExactly("read config:public");
        assertThat(ok("GET", "access/explain?who=ben&verb=backup&target=server", JsonObject.of()))
                .contains("\"allowed\":false");
        assertThat(send("DELETE", "access/roles/backup", JsonObject.of()).body())
                .contains("still assigned to ben");
    }
}
