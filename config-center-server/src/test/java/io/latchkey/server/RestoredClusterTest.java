package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a stock client sees when its cluster is restored from a backup that is older than the client's state. */
class RestoredClusterTest {
    private static final String KEY = "the administrator's own key";

    @TempDir
    Path dir;

    /** The restore recovers users, and optionally drops tokens so that a revoked one stays invalid. */
    @Test
    void restore_expires_the_clients_session_and_keeps_zxids_increasing() throws Exception {
        int http = Ports.free();
        Map<Setting<?>, String> settings = Map.of(
                Settings.CLIENT_PORT,
                Integer.toString(Ports.free()),
                Settings.HTTP_PORT,
                Integer.toString(http),
                Settings.HTTP_ADMIN_KEY,
                KEY);
        int clients = Integer.parseInt(settings.get(Settings.CLIENT_PORT));
        Path file = dir.resolve("a.backup");
        CompletableFuture<Void> expired = new CompletableFuture<>();
        ZooKeeper client;
        long seen;
        JsonObject token;
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, dir.resolve("old"), settings);
            client = EmbeddedNodes.connected(clients);
            client.register(event -> {
                if (event.getState() == KeeperState.Expired) {
                    expired.complete(null);
                }
            });
            EmbeddedNodes.create(client, "/app");
            client.create("/app/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            sendAsAdmin(http, "PUT", "users/ann", "{\"password\": \"correct horse\", \"roles\": [\"admin\"]}");
            sendAsAdmin(http, "PUT", "roles/anonymous", "{\"rules\": [\"read path:/\", \"write path:/\"]}");
            token = new JsonObject(sendAsAdmin(http, "POST", "tokens", "{\"name\": \"a\", \"roles\": [\"viewer\"]}"));
            assertThat(download(http, file).statusCode()).isEqualTo(200);
            sendAsAdmin(http, "DELETE", "tokens/" + token.getString("id"), "");
            assertThat(status(http, token)).isEqualTo(401);
            EmbeddedNodes.create(client, "/later");
            seen = client.exists("/later", false).getCzxid();
        }
        new BackupRestore(line -> {})
                .run(file, dir.resolve("new"), dir.resolve("new"), new BackupRestore.Options(null, false, true));
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, dir.resolve("new"), settings);
            Waiting.get(expired);
            client.close();
            ZooKeeper next = EmbeddedNodes.connected(clients);
            assertThat(next.getChildren("/app", false)).isEmpty();
            assertThat(next.exists("/later", false)).isNull();
            EmbeddedNodes.create(next, "/later");
            assertThat(next.exists("/later", false).getCzxid()).isGreaterThan(seen);
            next.close();
            assertThat(status(http, token)).as("revoked after the backup").isEqualTo(401);
            assertThat(sendAsAdmin(http, "GET", "users", "")).contains("ann");
        }
    }

    private static int status(int port, JsonObject token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/namespaces"))
                .header("Authorization", "Bearer " + token.getString("token"))
                .build();
        return CheckedHttpClient.create()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Sends a request with the admin key. */
    private static String sendAsAdmin(int port, String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/access/" + path))
                .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = CheckedHttpClient.create().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body();
    }

    private static HttpResponse<Path> download(int port, Path file) throws Exception {
        return CheckedHttpClient.create()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/cluster/backup"))
                                .header("Authorization", "Bearer " + KEY)
                                .build(),
                        HttpResponse.BodyHandlers.ofFile(file));
    }
}
