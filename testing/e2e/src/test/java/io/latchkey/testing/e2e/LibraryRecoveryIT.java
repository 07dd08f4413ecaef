package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Python and Node.js libraries keep their values during a denial or a loss of data, and recover afterwards. */
@Tag("e2e")
class LibraryRecoveryIT {
    private static final String ADMIN_KEY = "the admin key of this test";

    @TempDir
    Path dir;

    private final Map<Language, Program> drivers = new EnumMap<>(Language.class);
    private Cluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = Cluster.startedWithHttp(dir, 1, "adminKey: " + ADMIN_KEY);
        publish(Map.of("key", "db/url", "value", "production"));
        publish(Map.of("key", "ui/color", "value", "red"));
        send("PUT", "access/users/ann", Map.of("password", "correct horse", "roles", List.of("admin")));
        grant("read web/", "lock web/");
        String token = new JsonObject(send("POST", "access/tokens", Map.of("name", "web", "roles", List.of("web"))))
                .getString("token");
        for (Language language : Language.values()) {
            drivers.put(language, language.driver(dir, cluster.api(1), 30));
        }
        runOnAll("token " + token + "\nview web", "production");
    }

    @AfterEach
    void stop() {
        drivers.values().forEach(Program::close);
        cluster.close();
    }

    private String send(String method, String path, Map<String, Object> body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.api(1) + "/api/v1/" + path))
                .headers("Authorization", "Bearer " + ADMIN_KEY, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(new JsonObject(body).encode()))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    private void publish(Map<String, Object> change) throws Exception {
        send("POST", "namespaces/web/releases", Map.of("changes", List.of(change)));
    }

    private void grant(String... rules) throws Exception {
        send("PUT", "access/roles/web", Map.of("rules", List.of(rules)));
    }

    /** Replaces $ in the command with each driver's language. */
    private void runOnAll(String command, String reply) throws IOException {
        for (Map.Entry<Language, Program> each : drivers.entrySet()) {
            each.getValue().sendLine(command.replace("$", each.getKey().name()));
        }
        awaitAll(reply);
    }

    private void awaitAll(String output) {
        drivers.values().forEach(driver -> driver.awaitOutput(output));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read other/", "read web/ui/"})
    void denied_client_keeps_its_values_and_can_release_its_lock(String remainingRule) throws Exception {
        runOnAll("lock web/$", "has");

        grant(remainingRule);
        runOnAll("await STALE", "STALE 403 production red");
        awaitAll("web is stale");
        runOnAll("release web/$", "released");

        publish(Map.of("key", "db/url", "delete", true));
        grant("read web/", "lock web/");
        runOnAll("await LIVE", "LIVE - red");
        runOnAll("try web/$", "free");
    }

    @Test
    void view_keeps_its_values_until_an_empty_cluster_has_its_data_again() throws Exception {
        cluster.restart(1, "--data-dir", dir.resolve("empty").toString());
        awaitAll("has lost");
        runOnAll("await STALE", "STALE 503 production red");
        publish(Map.of("key", "ui/color", "value", "blue"));
        awaitAll("key 'web/db/url' is missing");

        cluster.restart(1);
        runOnAll("await LIVE", "LIVE - production red");
        awaitAll("web is live again");
    }
}
