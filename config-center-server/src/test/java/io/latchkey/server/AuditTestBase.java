package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A server with a user, whose audit records must reach an external destination. */
abstract class AuditTestBase {
    private static final String KEY = "the administrator's own key";

    @TempDir
    Path dir;

    final EmbeddedNodes nodes = EmbeddedNodes.standalone();

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    void start(Map<Setting<?>, String> more) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>(Map.of(Settings.HTTP_ADMIN_KEY, KEY));
        settings.putAll(more);
        nodes.start(1, dir.resolve("data"), settings);
    }

    String send(String method, String path, String body) {
        HttpResponse<String> response = EmbeddedNodes.send(
                1,
                nodes.request(1, path)
                        .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body)),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return response.body();
    }

    void createUser(String name) {
        send("PUT", "/api/v1/access/users/" + name, "{\"password\": \"correct horse\", \"roles\": [\"admin\"]}");
    }

    void change(int times) {
        for (int i = 0; i < times; i++) {
            send("PUT", "/api/v1/namespaces/orders/keys/a", "" + i);
        }
    }

    /** Returns the server's audit records, oldest first. */
    List<JsonObject> auditRecords() {
        List<JsonObject> records = new ArrayList<>();
        new JsonObject(send("GET", "/api/v1/access/audit?limit=10000", ""))
                .getJsonArray("records")
                .forEach(record -> records.add(0, (JsonObject) record));
        return records;
    }

    static JsonObject last(List<JsonObject> records) {
        return records.get(records.size() - 1);
    }
}
