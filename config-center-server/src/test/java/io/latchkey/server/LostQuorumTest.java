package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.Backup;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.core.Zxid;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers a secured cluster from the loss of two disks, and then of all. */
@Tag("e2e")
class LostQuorumTest {
    private static final String BACKUP = "cluster/backup?withoutLeader=true";
    private static final String KEY = "namespaces/orders/keys/pool.max";

    @TempDir
    Path dir;

    @Test
    void restarted_survivor_is_backed_up_and_each_restore_raises_the_zxids() throws Exception {
        Path file = dir.resolve("survivor.backup");
        Map<Setting<?>, String> settings = new HashMap<>(Map.of(
                Settings.HTTP_ADMIN_KEY,
                ApiUser.ADMIN_KEY,
                Settings.BOOTSTRAP_ADMIN_USER,
                "ann",
                Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE,
                Files.writeString(dir.resolve("password"), "ann-secret-12").toString()));
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            ApiUser admin = new ApiUser(nodes, "admin");
            ApiUser ann = new ApiUser(nodes, "ann");
            startAll(nodes, "first", settings);
            Waiting.until(
                    "a snapshot exists",
                    () -> !admin.get("cluster").getString("lastSnapshotZxid").equals("0"));
            ann.ok("PUT", "namespaces/orders", "");
            ann.ok("PUT", KEY, "20");
            long seen = Long.parseLong(admin.get("cluster").getString("lastZxid"));
            stopAll(nodes);

            nodes.start(1, dir.resolve("first1"), settings);
            nodes.start(2, dir.resolve("empty2"), Map.of());
            nodes.start(3, dir.resolve("empty3"), Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
            Waiting.until(
                    "the loss is reported",
                    () -> admin.get("cluster").encode().contains("server 1, which has the only copy"));
            assertThat(admin.send("GET", "cluster/backup", "").body()).contains("not-serving", "--without-leader");
            assertThat(nodes.http(1, "GET", "/api/v1/" + BACKUP).statusCode()).isEqualTo(401);
            assertThat(ann.send("GET", BACKUP, "").statusCode()).isEqualTo(403);
            assertThat(download(nodes, 3).statusCode()).isEqualTo(409);
            HttpResponse<byte[]> backup = download(nodes, 1);
            assertThat(backup.headers().firstValue(Backup.LEADERLESS_HEADER)).isPresent();
            Files.write(file, backup.body());

            settings.put(Settings.BOOTSTRAP_BACKUP_FILE, file.toString());
            for (String disks : List.of("second", "third")) {
                stopAll(nodes);
                startAll(nodes, disks, settings);
                assertThat(ann.get(KEY).getString("value")).isEqualTo("20");
                assertThat(Zxid.of(admin.get("cluster").getLong("epoch"), 0)).isGreaterThan(seen);
                ann.ok("PUT", KEY, "30");
                seen = Long.parseLong(admin.get("cluster").getString("lastZxid"));
            }
            stopAll(nodes);
            startAll(nodes, "third", settings);
            assertThat(ann.get(KEY).getString("value")).isEqualTo("30");
        }
    }

    private void startAll(EmbeddedNodes nodes, String disks, Map<Setting<?>, String> settings) throws Exception {
        List<CompletableFuture<?>> starts = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            starts.add(nodes.deploy(id, nodes.config(id, dir.resolve(disks + id), settings)));
        }
        for (int id = 1; id <= 3; id++) {
            Waiting.get(starts.get(id - 1));
            Waiting.until("the server is ready", nodes.node(id)::isReady);
        }
    }

    private static void stopAll(EmbeddedNodes nodes) throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.stop(id);
        }
    }

    private static HttpResponse<byte[]> download(EmbeddedNodes nodes, int id) {
        return EmbeddedNodes.send(
                id,
                nodes.request(id, "/api/v1/" + BACKUP).header("Authorization", "Bearer " + ApiUser.ADMIN_KEY),
                HttpResponse.BodyHandlers.ofByteArray());
    }
}
