package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.StaleCause;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A server whose namespace {@code shop} has subscribers, and that can restart where they do not reach it. */
abstract class HeldValuesTestBase {
    static final String SHOP = "namespaces/shop";
    static final Map<String, String> VALUES = Map.of("limit", "500", "db/url", "prod");

    final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    final ApiUser admin = new ApiUser(nodes, "admin");
    final int port = Ports.free();
    private final List<ConfigClient> clients = new ArrayList<>();
    private int sequence;

    /** The subscribers' access token, or empty in an open cluster. */
    String token = "";

    @TempDir
    Path dir;

    @AfterEach
    void stop() throws Exception {
        stopApplications();
        nodes.close();
    }

    void start(String data, int clientPort) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>();
        settings.put(Settings.CLIENT_PORT, Integer.toString(clientPort));
        settings.put(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY);
        nodes.start(1, dir.resolve(data), settings);
        EmbeddedNodes.until(
                "the server is ready", () -> nodes.http(1, "GET", "/readyz").statusCode() == 200);
    }

    interface Change {
        void run() throws Exception;
    }

    /** Restarts the server with a data directory, and changes it before the views can reconnect. */
    void whileDisconnected(String data, Change change) throws Exception {
        nodes.stop(1);
        start(data, Ports.free());
        change.run();
        nodes.stop(1);
        start(data, port);
    }

    void publish(String key, String value) {
        admin.ok("PUT", SHOP + "/keys/" + key, value);
    }

    ClientOptions.Builder options() {
        ClientOptions.Builder options =
                ClientOptions.builder("127.0.0.1:" + port).connectTimeout(Waiting.BOUND);
        return token.isEmpty() ? options : options.token(token);
    }

    ConfigView open(ClientOptions.Builder options) {
        if (token.isEmpty()) {
            // A client needs a whole session timeout to conclude that the cluster has lost data.
            options.sessionTimeout(Duration.ofSeconds(4));
        }
        ConfigClient client = ConfigClient.connect(options.build());
        clients.add(client);
        return client.view("shop");
    }

    ConfigView ready() throws InterruptedException {
        return open(options()).ready(Waiting.BOUND);
    }

    ConfigView readyWithSnapshot() throws InterruptedException {
        return open(options().snapshotDir(dir.resolve("snapshots"))).ready(Waiting.BOUND);
    }

    void awaitSnapshot(int keys) throws Exception {
        ConfigSnapshotFile file = new ConfigSnapshotFile(dir.resolve("snapshots"), "/config/shop");
        EmbeddedNodes.until("the snapshot has " + keys + " keys", () -> {
            ConfigSnapshotFile.Contents saved = file.read();
            return saved != null && saved.keys().size() == keys;
        });
    }

    void stopApplications() {
        clients.forEach(ConfigClient::close);
        clients.clear();
    }

    static void awaitCause(ConfigView view, StaleCause.Kind kind) throws Exception {
        EmbeddedNodes.until(
                "the cause is " + kind,
                () -> view.staleCause().filter(cause -> cause.kind() == kind).isPresent());
    }

    static void awaitStale(ConfigView view, StaleCause.Kind kind) throws Exception {
        awaitCause(view, kind);
        assertThat(view.state()).isEqualTo(ConfigView.State.STALE);
        assertThat(view.snapshot()).isEqualTo(VALUES);
    }

    static void awaitLive(ConfigView view, Map<String, String> values) throws Exception {
        EmbeddedNodes.until(
                "the view is live with " + values,
                () -> view.state() == ConfigView.State.LIVE && view.snapshot().equals(values));
    }

    HttpRequest.Builder request(String resource) {
        HttpRequest.Builder request = nodes.request(1, "/api/v1/" + SHOP + resource);
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> subscribe(JsonObject body) {
        body.put("id", body.containsKey("closed") ? "one-time-check" : "the-subscription")
                .put("sequence", ++sequence)
                .put("instance", "script");
        return EmbeddedNodes.send(
                1,
                request("/subscriptions")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.encode())),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> poll(String cursor, String... held) {
        return subscribe(JsonObject.of("cursor", cursor, "held", new JsonArray(List.of(held))));
    }

    int checkOnly(String held) {
        return subscribe(JsonObject.of("closed", true, "held", JsonArray.of(held)))
                .statusCode();
    }

    String cursorAfter(String cursor) {
        return new JsonObject(poll(cursor).body()).getString("cursor");
    }
}
