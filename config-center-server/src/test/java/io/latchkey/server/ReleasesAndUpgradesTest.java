package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.config.release.Release;
import io.latchkey.zab.core.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade with writes at each step. A server of the earlier release leads until it is the last one. */
@Tag("e2e")
class ReleasesAndUpgradesTest {
    private static final String KEY = "/api/v1/namespaces/orders/keys/a";

    @TempDir
    Path dir;

    private final Map<Integer, ServerWithoutUsers> earlier = new TreeMap<>();

    @AfterEach
    void stop() throws Exception {
        for (ServerWithoutUsers server : earlier.values()) {
            server.close();
        }
    }

    @Test
    void releases_are_recorded_once_an_upgraded_server_leads_and_no_version_is_lost() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                earlier.put(id, ServerWithoutUsers.start(nodes.config(id, data(id), Map.of())));
            }
            Waiting.until(
                    "the servers are serving",
                    () -> earlier.values().stream()
                            .allMatch(server -> server.status().state().serving()));
            List<Integer> order = new ArrayList<>(List.of(1, 2, 3));
            order.sort((a, b) -> Boolean.compare(leads(a), leads(b)));
            int versions = 0;
            for (int id : order) {
                earlier.remove(id).close();
                nodes.start(id, data(id), Map.of());
                EmbeddedNodes.until(
                        "server " + id + " is serving", () -> nodes.cluster(id).getBoolean("serving"));
                assertThat(nodes.http(id, "PUT", KEY).statusCode()).isIn(200, 201);
                assertThat(nodes.http(id, "DELETE", KEY).statusCode()).isEqualTo(200);
                versions += 2;
            }
            JsonObject history = new JsonObject(nodes.http(order.get(2), "GET", "/api/v1/namespaces/orders/history/a")
                    .body());
            assertThat(history.getJsonArray("revisions")).hasSize(versions);
            JsonArray releases = new JsonObject(nodes.http(order.get(2), "GET", "/api/v1/namespaces/orders/releases")
                            .body())
                    .getJsonArray("releases");
            assertThat(releases.size()).isEqualTo(2);
            assertThat(releases.getJsonObject(0).getInteger("number")).isEqualTo(2);
            assertThat(releases.getJsonObject(0).getString("kind")).isEqualTo(Release.ReleaseType.CHANGE.name());
        }
    }

    /** The backup is from an earlier release and contains the key {@code orders/a}. */
    @Test
    void value_published_before_the_upgrade_is_readable_at_its_zxid() throws Exception {
        Path backup =
                Path.of(Objects.requireNonNull(getClass().getResource("/users-without-rules-for-elections.backup"))
                        .toURI());
        new BackupRestore(line -> {}).run(backup, data(1), data(1), new BackupRestore.Options(null, false, false));
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, data(1), Map.of());
            JsonObject before = send(nodes, "GET", "/keys/a", "");
            assertThat(send(nodes, "GET", "/releases", "").getJsonArray("releases"))
                    .isEmpty();
            send(nodes, "PUT", "/keys/a", "after the upgrade");
            JsonArray releases = send(nodes, "GET", "/releases", "").getJsonArray("releases");
            assertThat(releases.getJsonObject(0).getInteger("number")).isEqualTo(1);
            assertThat(send(nodes, "GET", "/keys/a?at=" + before.getString("zxid"), ""))
                    .isEqualTo(before);
            assertThat(send(nodes, "GET", "/values?at=" + before.getString("zxid"), "")
                            .getJsonArray("entries"))
                    .contains(before);
        }
    }

    private static JsonObject send(EmbeddedNodes nodes, String method, String path, String body) {
        String ann =
                "Basic " + Base64.getEncoder().encodeToString("ann:correct horse".getBytes(StandardCharsets.UTF_8));
        HttpResponse<String> response = EmbeddedNodes.send(
                1,
                nodes.request(1, "/api/v1/namespaces/orders" + path)
                        .header("Authorization", ann)
                        .method(method, BodyPublishers.ofString(body)),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return new JsonObject(response.body());
    }

    private boolean leads(int id) {
        return earlier.get(id).status().state().role() == Role.LEADING;
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }
}
