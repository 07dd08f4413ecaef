package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.backup.BackupRestore;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history of a key that was stored before releases were recorded. */
@Tag("e2e")
class ReleasesAndUpgradesTest {
    @TempDir
    Path dir;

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

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }
}
