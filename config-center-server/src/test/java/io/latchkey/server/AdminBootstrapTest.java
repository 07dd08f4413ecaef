package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
class AdminBootstrapTest {
    private static final String PASSWORD = "correct horse";
    private static final String ADMIN = "admin:" + PASSWORD;

    @TempDir
    Path dir;

    @Test
    void the_first_start_creates_the_administrator_and_revokes_anonymous_access() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, data(1), bootstrap(PASSWORD + "\n"));
            assertThat(nodes.http(1, "GET", "/api/v1/namespaces").statusCode()).isEqualTo(401);
            assertThat(send(nodes, 1, ADMIN, "GET", "access/users", "").statusCode())
                    .isEqualTo(200);
            assertThat(send(nodes, 1, ADMIN, "GET", "access/audit", "").body()).contains("\"server\"", "admin");
            try (ZooKeeper client = nodes.connect(1)) {
                assertThatThrownBy(() -> EmbeddedNodes.create(client, "/app"))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                client.addAuthInfo("digest", ADMIN.getBytes(UTF_8));
                EmbeddedNodes.create(client, "/app");
            }
        }
    }

    @Test
    void a_restart_neither_resets_the_password_nor_recreates_a_deleted_user() throws Exception {
        String ann = "ann:another password";
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, data(1), bootstrap(PASSWORD));
            nodes.stop(1);
            nodes.start(1, data(1), bootstrap("a changed file"));
            String body = "{\"password\": \"another password\", \"roles\": [\"admin\"]}";
            assertThat(send(nodes, 1, ADMIN, "PUT", "access/users/ann", body).statusCode())
                    .isEqualTo(200);
            assertThat(send(nodes, 1, ann, "DELETE", "access/users/admin", "").statusCode())
                    .isEqualTo(204);
            assertThat(send(nodes, 1, ann, "PUT", "access/roles/anonymous", "{\"rules\": [\"write path:/\"]}")
                            .statusCode())
                    .isEqualTo(200);
            nodes.stop(1);

            nodes.start(1, data(1), bootstrap(PASSWORD));
            assertThat(send(nodes, 1, ADMIN, "GET", "access/users", "").statusCode())
                    .isEqualTo(401);
            try (ZooKeeper client = nodes.connect(1)) {
                EmbeddedNodes.create(client, "/still-open");
            }
        }
    }

    @Test
    void servers_keep_their_ports_closed_until_one_of_them_has_created_the_user() throws Exception {
        int health = Ports.free();
        Map<Setting<?>, Integer> ports = Map.of(Settings.CLIENT_PORT, Ports.free(), Settings.HTTP_PORT, Ports.free());
        Map<Setting<?>, String> first = new HashMap<>(bootstrap(PASSWORD));
        ports.forEach((setting, port) -> first.put(setting, port.toString()));
        first.put(Settings.HTTP_HEALTH_PORT, Integer.toString(health));
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            CompletableFuture<?> alone = nodes.deploy(1, nodes.config(1, data(1), first));
            Waiting.until("the engine runs", () -> nodes.node(1).engine() != null);
            assertThat(probe(health, "/livez")).isEqualTo(200);
            assertThat(probe(health, "/readyz")).isEqualTo(503);
            for (int port : ports.values()) {
                assertThatThrownBy(() -> new Socket("127.0.0.1", port).close()).isInstanceOf(ConnectException.class);
            }

            Waiting.get(CompletableFuture.allOf(
                    alone,
                    nodes.deploy(2, nodes.config(2, data(2), bootstrap(PASSWORD))),
                    nodes.deploy(3, nodes.config(3, data(3), bootstrap(PASSWORD)))));
            assertThat(probe(health, "/readyz")).isEqualTo(200);
            for (int id : List.of(1, 2, 3)) {
                JsonObject users = new JsonObject(
                        send(nodes, id, ADMIN, "GET", "access/users", "").body());
                assertThat(users.getJsonArray("users")).hasSize(1);
                assertThat(users.getJsonArray("users").getJsonObject(0).getInteger("version"))
                        .isOne();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {" pass word ", " pass word \n", "\uFEFF pass word \r\n"})
    void password_file_is_stripped_only_of_its_bom_and_trailing_newline(String content) throws Exception {
        assertThat(config(bootstrap(content)).protection().firstAdmin().password())
                .isEqualTo(" pass word ");
    }

    @ParameterizedTest
    @CsvSource({"'', is empty", "|, is empty", "hunter2|, 8 to 1000 characters", "hunter2|hunter2, on one line"})
    void an_unusable_password_is_a_configuration_error(String content, String expected) {
        assertThatThrownBy(() -> config(bootstrap(content.replace('|', '\n'))))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("--bootstrap-admin-password-file", expected)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void a_missing_file_or_an_invalid_name_is_a_configuration_error() {
        Path missing = dir.resolve("missing");
        assertThatThrownBy(() -> config(Map.of(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE, missing.toString())))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(missing.toString());
        assertThatThrownBy(() -> config(Map.of(Settings.BOOTSTRAP_ADMIN_USER, "a/b")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("'a/b'", "bootstrap.adminPasswordFile");
    }

    private static ServerConfig config(Map<Setting<?>, String> flags) throws ConfigException {
        return ServerConfig.of(SettingsLoader.load(null, Map.of(), flags));
    }

    private Path data(int id) {
        return dir.resolve("data-" + id);
    }

    private Map<Setting<?>, String> bootstrap(String content) throws Exception {
        return Map.of(
                Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE,
                Files.writeString(dir.resolve("password"), content).toString());
    }

    private static int probe(int port, String path) throws Exception {
        return CheckedHttpClient.forHealthPort()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static HttpResponse<String> send(
            EmbeddedNodes nodes, int id, String credentials, String method, String path, String json) {
        HttpRequest.Builder request = nodes.request(id, "/api/v1/" + path)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        return EmbeddedNodes.send(id, request, HttpResponse.BodyHandlers.ofString());
    }
}
