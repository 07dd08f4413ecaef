package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.ctrip.framework.apollo.Config;
import com.ctrip.framework.apollo.ConfigService;
import com.ctrip.framework.apollo.core.enums.ConfigFileFormat;
import io.latchkey.client.ConfigClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the unmodified Apollo Java client, which signs its requests. */
@Tag("e2e")
class StockApolloTest {
    private static final String PASSWORD = "correct horse";

    private LatchkeyServer server;
    private ConfigClient admin;
    private Map<String, String> settings;

    @BeforeEach
    void start(@TempDir Path cache) throws Exception {
        server = LatchkeyServer.builder().servers(3).start();
        Waiting.until(
                "all servers have reported their status, which creating a user requires", this::allServersHaveReported);
        server.addUser("ann", PASSWORD, "admin");
        admin = server.configClient("ann", options -> options.credentials("ann", PASSWORD));
        settings = Map.of(
                "app.id",
                "shop",
                "apollo.meta",
                server.httpUrl() + "/apollo",
                "apollo.access-key.secret",
                secret("shop"),
                "apollo.cache-dir",
                cache.toString(),
                "apollo.longPollingInitialDelayInMills",
                "1");
        settings.forEach(System::setProperty);
    }

    @AfterEach
    void stop() {
        settings.keySet().forEach(System::clearProperty);
        server.close();
    }

    /** A server is listed with its disk state only after it has reported its own status. */
    private boolean allServersHaveReported() {
        String cluster = send(HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/cluster")));
        return new JsonObject(cluster)
                .getJsonArray("servers").stream().allMatch(each -> ((JsonObject) each).containsKey("readOnly"));
    }

    private static String send(HttpRequest.Builder request) {
        try {
            return HttpClient.newHttpClient()
                    .send(request.build(), BodyHandlers.ofString())
                    .body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no response", e);
        }
    }

    /** Returns the secret that {@code latchkey tokens create shop --role service --apollo} would print. */
    private String secret(String application) {
        String basic = Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return new JsonObject(send(HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/access/tokens"))
                        .header("Authorization", "Basic " + basic)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(
                                "{\"name\": \"" + application + "\", \"roles\": [\"service\"], \"apollo\": true}"))))
                .getString("token");
    }

    private void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    /** Returns the new values of a property that the application's listener receives. */
    private static BlockingQueue<String> changes(Config config, String property) {
        BlockingQueue<String> values = new LinkedBlockingQueue<>();
        config.addChangeListener(event -> {
            if (event.isChanged(property)) {
                values.add(String.valueOf(event.getChange(property).getNewValue()));
            }
        });
        return values;
    }

    @Test
    void apollo_client_reads_its_namespaces_and_gets_updates_after_a_leader_crash() throws Exception {
        publish("shop/pool.max", "20");
        publish("shop/greeting", "你好");
        publish("shop/rules.yaml", "discount: 5\n");
        publish("shop/db/url", "jdbc:h2");
        publish("common/currency", "CNY");
        Config application = ConfigService.getAppConfig();
        assertThat(application.getProperty("pool.max", "none")).isEqualTo("20");
        assertThat(application.getProperty("greeting", "none")).isEqualTo("你好");
        assertThat(application.getProperty("discount", "none")).isEqualTo("5");
        assertThat(ConfigService.getConfigFile("rules", ConfigFileFormat.YAML).getContent())
                .isEqualTo("discount: 5\n");
        assertThat(ConfigService.getConfig("db").getProperty("url", "none")).isEqualTo("jdbc:h2");
        assertThat(ConfigService.getConfig("common").getProperty("currency", "none"))
                .isEqualTo("CNY");
        Config late = ConfigService.getConfig("late");
        assertThat(late.getProperty("x", "none")).isEqualTo("none");

        BlockingQueue<String> max = changes(application, "pool.max");
        BlockingQueue<String> x = changes(late, "x");
        publish("shop/pool.max", "30");
        assertThat(max.take()).isEqualTo("30");
        publish("late/x", "1");
        assertThat(x.take()).isEqualTo("1");
        server.killLeader();
        server.awaitLeader();
        publish("shop/pool.max", "40");
        assertThat(max.take()).isEqualTo("40");
    }
}
