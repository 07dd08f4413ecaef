package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock history of complete servers, through the HTTP API. */
class LockHistoryTest {
    private static final Map<Setting<?>, String> SETTINGS = Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY);
    private static final String HISTORY = "locks/history?consistency=linearizable";

    @TempDir
    Path dir;

    private static LockClient connect(EmbeddedNodes nodes, int id) {
        return LockClient.connect(ClientOptions.builder("127.0.0.1:" + nodes.clientPort(id))
                .owner("pod-3")
                .sessionTimeout(Duration.ofSeconds(40))
                .connectTimeout(Waiting.BOUND)
                .build());
    }

    private static List<Object> column(JsonObject history, String field) {
        return history.getJsonArray("holds").stream()
                .map(hold -> ((JsonObject) hold).getValue(field))
                .toList();
    }

    @Test
    void restarted_server_records_its_downtime_while_it_catches_up() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                nodes.start(id, dir.resolve("node-" + id), SETTINGS);
            }
            nodes.awaitAll();
            ApiUser admin = new ApiUser(nodes, "admin");
            try (LockClient client = connect(nodes, 2)) {
                client.lock("before").acquire().release();
                LockLease spanning = client.lock("spanning").acquire();
                JsonArray gaps = admin.get(HISTORY).getJsonArray("gaps");
                nodes.stop(1);
                assertThat(dir.resolve("node-1/lock-history/checkpoint")).exists();
                client.lock("during").acquire().release();
                nodes.start(1, dir.resolve("node-1"), SETTINGS);
                nodes.awaitAll();
                spanning.release();

                JsonObject history = admin.get(HISTORY);
                assertThat(column(history, "name")).containsExactly("during", "spanning", "before");
                assertThat(column(history, "durationMs")).doesNotContainNull();
                assertThat(column(history, "outcome")).containsOnly("RELEASED");
                assertThat(history.getJsonArray("gaps")).isEqualTo(gaps);
            }
        }
    }

    @Test
    void history_is_filtered_paged_and_restricted_to_readable_locks() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, SETTINGS);
            try (LockClient client = connect(nodes, 1)) {
                for (String name : List.of("shop/a", "payroll/b", "shop/c", "payroll/d")) {
                    client.lock(name).acquire().release();
                }
            }
            ApiUser admin = new ApiUser(nodes, "admin");
            admin.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}");
            admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[]}");
            admin.ok("PUT", "access/roles/shop", "{\"rules\":[\"read lock:shop/\"]}");
            admin.ok("PUT", "access/users/ann", "{\"password\":\"ann-secret-12\",\"roles\":[\"shop\"]}");
            ApiUser ann = new ApiUser(nodes, "ann");

            JsonObject first = ann.get(HISTORY + "&limit=1");
            assertThat(column(first, "name")).containsExactly("shop/c");
            assertThat(first.getJsonArray("gaps")).isEmpty();
            JsonObject second = ann.get(HISTORY + "&limit=1&before=" + first.getString("next"));
            assertThat(column(second, "name")).containsExactly("shop/a");
            assertThat(second.containsKey("next")).isFalse();
            assertThat(ann.send("GET", HISTORY + "&path=/locks/payroll/b", "").statusCode())
                    .isEqualTo(403);

            long endMs = (Long) column(first, "endMs").get(0);
            String lock = HISTORY + "&path=/locks/shop/c";
            assertThat(column(ann.get(lock + "&fromMs=" + endMs + "&toMs=" + endMs), "owner"))
                    .containsExactly("pod-3");
            assertThat(column(ann.get(lock + "&fromMs=" + (endMs + 1)), "owner"))
                    .isEmpty();
            for (String invalid : List.of("&path=shop", "&before=x", "&fromMs=2&toMs=1")) {
                assertThat(ann.send("GET", HISTORY + invalid, "").statusCode()).isEqualTo(400);
            }

            admin.ok("PUT", "access/roles/shop", "{\"rules\":[]}");
            assertThat(ann.send("GET", lock, "").statusCode()).isEqualTo(403);
        }
    }
}
