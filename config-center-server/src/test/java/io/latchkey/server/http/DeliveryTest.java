package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The HTTP API tells which application has a change, and which has not, as the applications' own clients say it. */
class DeliveryTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static HttpTestServer server;
    private static int port;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
        port = server.clientPort();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ConfigClient client(String application, String zone) {
        return ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                .connectTimeout(LONG)
                .sessionTimeout(Duration.ofSeconds(40))
                .application(application)
                .owner(application + "-1")
                .label("zone", zone)
                .build());
    }

    private static JsonObject delivery(String namespace) {
        return HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + "/delivery"));
    }

    private static void await(String namespace, String state, int count) throws Exception {
        Waiting.until(count + " " + state, () -> delivery(namespace).getInteger(state) == count);
    }

    private static JsonObject only(JsonObject report) {
        assertThat(report.getJsonArray("clients")).hasSize(1);
        return report.getJsonArray("clients").getJsonObject(0);
    }

    @Test
    void who_has_a_change_is_named_with_what_it_says_of_itself() throws Exception {
        server.publish("arrive", "pool.max", "10");
        try (ConfigClient shop = client("shop", "a");
                ConfigView view = shop.view("arrive").ready(LONG)) {
            server.publish("arrive", "pool.max", "20");
            await("arrive", "applied", 1);
            JsonObject report = delivery("arrive");
            assertThat(report.getJsonArray("keys").getJsonObject(0).getInteger("version"))
                    .isEqualTo(2);
            assertThat(report.getJsonObject("latencyMicros").getLong("max")).isPositive();
            JsonObject client = only(report);
            assertThat(client.getString("application")).isEqualTo("shop");
            assertThat(client.getString("instance")).isEqualTo("shop-1");
            assertThat(client.getJsonObject("labels").getString("zone")).isEqualTo("a");
            assertThat(view.getInt("pool.max", 0)).isEqualTo(20);
        }
        await("arrive", "applied", 0);
        assertThat(delivery("arrive").getJsonArray("clients")).isEmpty();
    }

    @Test
    void a_value_that_an_application_cannot_use_is_refused_until_a_better_one_comes() throws Exception {
        server.publish("refuse", "db/pool.max", "10");
        try (ConfigClient shop = client("shop", "a");
                ConfigView view = shop.view("refuse/db").ready(LONG)) {
            ConfigValue<Integer> max = view.value("pool.max", Integer.class, 5);
            assertThat(max.get()).isEqualTo(10);
            server.publish("refuse", "db/pool.max", "a secret word");
            await("refuse", "refused", 1);
            JsonObject refusal =
                    only(delivery("refuse")).getJsonArray("refused").getJsonObject(0);
            assertThat(refusal.getString("key")).isEqualTo("db/pool.max");
            assertThat(refusal.getInteger("version")).isEqualTo(2);
            assertThat(refusal.getString("reason")).contains("Integer").doesNotContain("secret");
            assertThat(max.get()).isEqualTo(10);
            server.publish("refuse", "db/pool.max", "30");
            await("refuse", "applied", 1);
            assertThat(max.get()).isEqualTo(30);
        }
    }

    @Test
    void a_value_is_refused_by_who_has_a_use_for_it_but_has_not_read_it_yet() throws Exception {
        server.publish("unread", "other", "1");
        try (ConfigClient shop = client("shop", "a");
                ConfigView view = shop.view("unread").ready(LONG)) {
            ConfigValue<Integer> max = view.value("pool.max", Integer.class, 5);
            server.publish("unread", "pool.max", "many");
            await("unread", "refused", 1);
            assertThat(max.get()).isEqualTo(5);
        }
    }

    /** What an application needs. */
    record Pool(int maxSize, int minSize) {
        Pool {
            if (maxSize < minSize) {
                throw new IllegalArgumentException("too small");
            }
        }
    }

    /** What the only client says of the last change, which has to be a deletion. */
    private static String refusedDeletion(String namespace) throws Exception {
        await(namespace, "refused", 1);
        JsonObject report = delivery(namespace);
        JsonObject change = report.getJsonArray("keys").getJsonObject(0);
        JsonObject refusal = only(report).getJsonArray("refused").getJsonObject(0);
        assertThat(change.getString("kind")).isEqualTo("DELETE");
        assertThat(refusal.getString("key")).isEqualTo(change.getString("key"));
        assertThat(refusal.getInteger("version")).isEqualTo(change.getInteger("version"));
        return refusal.getString("reason");
    }

    @Test
    void a_deleted_key_that_a_record_needs_is_refused_until_it_is_back() throws Exception {
        server.publish("needed", "db/pool/maxSize", "10");
        server.publish("needed", "db/pool/minSize", "1");
        try (ConfigClient shop = client("shop", "a");
                ConfigView view = shop.view("needed/db").ready(LONG)) {
            ConfigValue<Pool> pool = view.bind("pool", Pool.class);
            server.delete("/api/v1/namespaces/needed/keys/db%2Fpool%2FmaxSize");
            assertThat(refusedDeletion("needed")).contains("pool.max-size", "is missing");
            assertThat(pool.get()).isEqualTo(new Pool(10, 1));
            server.publish("needed", "db/pool/maxSize", "20");
            await("needed", "applied", 1);
            assertThat(pool.get()).isEqualTo(new Pool(20, 1));
        }
    }

    /** An application's own check may not say which key it is about. */
    record Limits(Optional<Integer> soft, Optional<Integer> hard) {
        Limits {
            if (soft.isEmpty() && hard.isEmpty()) {
                throw new IllegalArgumentException("one of them is needed");
            }
        }
    }

    @Test
    void a_deletion_after_which_a_record_refuses_its_values_is_refused_too() throws Exception {
        server.publish("checked", "limits.soft", "10");
        try (ConfigClient shop = client("shop", "a");
                ConfigView view = shop.view("checked").ready(LONG)) {
            ConfigValue<Limits> limits = view.bind("limits", Limits.class);
            server.delete("/api/v1/namespaces/checked/keys/limits.soft");
            assertThat(refusedDeletion("checked")).contains("one of them is needed");
            assertThat(limits.get().soft()).contains(10);
        }
    }

    @Test
    void who_follows_other_keys_is_not_waited_for() throws Exception {
        server.publish("parts", "a/x", "1");
        try (ConfigClient shop = client("shop", "a");
                ConfigView mine = shop.view("parts/a").ready(LONG);
                ConfigView others = shop.view("parts/b").ready(LONG)) {
            server.publish("parts", "a/x", "2");
            await("parts", "applied", 1);
            assertThat(only(delivery("parts")).getString("prefix")).isEqualTo("a");
            assertThat(mine.get("x")).contains("2");
            assertThat(others.snapshot()).isEmpty();
        }
    }

    @Test
    void questions_about_what_is_not_there_are_refused() {
        server.publish("asked", "x", "1");
        assertThat(server.get("/api/v1/namespaces/nowhere/delivery").statusCode())
                .isEqualTo(404);
        assertThat(server.get("/api/v1/namespaces/asked/delivery?zxid=1").statusCode())
                .isEqualTo(404);
        assertThat(server.get("/api/v1/namespaces/asked/delivery?zxid=x").statusCode())
                .isEqualTo(400);
    }
}
