package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An application and a poller keep running while a restore replaces the data that they have read. They must discard
 * that data, whether they reconnect immediately or after the servers have written more transactions than were lost.
 */
@Tag("e2e")
class ClientCachesAfterRestoreTest {
    private static final int NEW_WRITES = 40;
    private static final String KEY = "the administrator's own key";

    @TempDir
    Path dir;

    private final Map<Integer, Map<Setting<?>, String>> ports = new TreeMap<>();
    private long wallClockMs = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();

    private ConfigClient client() {
        String servers = String.join(
                ",",
                ports.values().stream()
                        .map(each -> "127.0.0.1:" + each.get(Settings.CLIENT_PORT))
                        .toList());
        return ConfigClient.connect(ClientOptions.builder(servers)
                .connectTimeout(Waiting.BOUND)
                .requestTimeout(Waiting.BOUND)
                .sessionTimeout(Duration.ofSeconds(40))
                .build());
    }

    private Path data(int id, String history) {
        return dir.resolve(history + id);
    }

    private void start(EmbeddedNodes nodes, String history) throws Exception {
        for (int id : ports.keySet()) {
            nodes.start(id, data(id, history), ports.get(id));
        }
        nodes.awaitLeader();
        nodes.awaitAll();
    }

    private void stop(EmbeddedNodes nodes) throws Exception {
        for (int id : ports.keySet()) {
            nodes.stop(id);
        }
    }

    /** Uses its own clock, because embedded servers hold elections faster than the real one advances the epoch. */
    private void restore(Path backup, String history) throws Exception {
        wallClockMs += Duration.ofMinutes(1).toMillis();
        for (int id : ports.keySet()) {
            Path to = data(id, history);
            new BackupRestore(line -> {}, () -> wallClockMs)
                    .run(backup, to, to, new BackupRestore.Options(null, true, false));
        }
    }

    /** Writes more transactions than were lost, on ports that the application does not use. */
    private void writeOnOtherPorts(EmbeddedNodes nodes, String history) throws Exception {
        Map<Integer, Map<Setting<?>, String>> known = new TreeMap<>(ports);
        ports.replaceAll((id, old) -> freePorts());
        start(nodes, history);
        try (ConfigClient writer = client()) {
            for (int i = 0; i < NEW_WRITES; i++) {
                Waiting.get(writer.publish("shop/new", "n" + i));
            }
        }
        stop(nodes);
        ports.putAll(known);
    }

    private static Map<Setting<?>, String> freePorts() {
        return new HashMap<>(Map.of(
                Settings.CLIENT_PORT, Integer.toString(Ports.free()),
                Settings.HTTP_PORT, Integer.toString(Ports.free()),
                Settings.HTTP_ADMIN_KEY, KEY));
    }

    private static JsonObject changes(EmbeddedNodes nodes, String after) {
        return new JsonObject(
                nodes.http(1, "GET", "/api/v1/namespaces/shop/changes" + after).body());
    }

    /** The second round restores the same backup into new data directories. */
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, true"})
    void client_caches_discard_changes_lost_in_a_restore(int servers, boolean afterNewWrites) throws Exception {
        for (int id = 1; id <= servers; id++) {
            ports.put(id, freePorts());
        }
        Path backup = dir.resolve("a.backup");
        try (EmbeddedNodes nodes = servers == 1 ? EmbeddedNodes.standalone() : EmbeddedNodes.three();
                LogCapture log =
                        new LogCapture(Class.forName("io.latchkey.client.internal.config.PushBasedKeyCache"))) {
            start(nodes, "old");
            try (ConfigClient client = client();
                    ConfigView view = client.view("shop").ready(Waiting.BOUND)) {
                Waiting.get(client.publish("shop/pool", "good"));
                Waiting.get(client.publish("shop/gone", "still there"));
                assertThat(EmbeddedNodes.send(
                                        1,
                                        nodes.request(1, "/api/v1/cluster/backup")
                                                .header("Authorization", "Bearer " + KEY),
                                        BodyHandlers.ofFile(backup))
                                .statusCode())
                        .isEqualTo(200);
                int logged = 0;
                for (String history : new String[] {"old", "new"}) {
                    Waiting.get(client.remove("shop/gone"));
                    Waiting.get(client.publish("shop/late", "late"));
                    Waiting.get(client.publish("shop/pool", "bad"));
                    Waiting.until(
                            "the view has the latest value",
                            () -> view.getString("pool", "").equals("bad"));
                    String seen = changes(nodes, "").getString("zxid");

                    stop(nodes);
                    restore(backup, history);
                    if (afterNewWrites) {
                        writeOnOtherPorts(nodes, history);
                    }
                    start(nodes, history);

                    Waiting.until(
                            "the view has the restored value",
                            () -> view.getString("pool", "").equals("good"));
                    assertThat(view.snapshot())
                            .containsEntry("gone", "still there")
                            .doesNotContainKey("late")
                            .hasSize(afterNewWrites ? 3 : 2);
                    assertThat(changes(nodes, "?after=" + seen).getBoolean("restart"))
                            .isTrue();
                    assertThat(log.messages()).hasSize(++logged);
                }
            }
        }
    }
}
