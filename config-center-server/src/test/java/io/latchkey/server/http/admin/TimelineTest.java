package io.latchkey.server.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.Paging;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The data for the start page of the admin UI. */
class TimelineTest {
    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonArray events(int limit) {
        return HttpTestServer.json(server.get("/api/v1/cluster/timeline?limit=" + limit))
                .getJsonArray("events");
    }

    @Test
    void timeline_lists_releases_of_all_namespaces_newest_first() throws Exception {
        Waiting.until("the election is recorded", () -> events(100).encode().contains("\"kind\":\"leader\""));
        server.publish("shop", "banner", "hello");
        server.publish("orders", "pool.max", "10");
        server.publish("orders", "pool.max", "20");
        JsonObject newest = events(2).getJsonObject(0);
        assertThat(newest.getString("kind")).isEqualTo("release");
        assertThat(newest.getString("namespace")).isEqualTo("orders");
        assertThat(newest.getInteger("number")).isEqualTo(2);
        assertThat(newest.getJsonArray("keys")).containsExactly("pool.max");
        assertThat(events(2)).hasSize(2);
        assertThat(events(100).stream().map(event -> ((JsonObject) event).getString("namespace")))
                .contains("shop", "orders");
        String until = "/api/v1/cluster/timeline?until=" + newest.getLong("timeMs") + "&";
        Paging.assertPagesMakeUpList(query -> server.get(until + query), "after", "events", event -> event);
    }

    @Test
    void metric_history_series_have_equal_lengths() {
        JsonObject history = HttpTestServer.json(server.get("/api/v1/cluster/figures"));
        assertThat(history.getInteger("stepMs")).isPositive();
        assertThat(history.getJsonArray("commits"))
                .hasSameSizeAs(history.getJsonArray("sessions"))
                .hasSameSizeAs(history.getJsonArray("waiting"));
    }

    @Test
    void namespace_color_must_be_from_the_palette_and_is_listed() {
        server.publish("painted", "key", "value");
        String settings = "/api/v1/namespaces/painted/settings";
        assertThat(server.put(
                                settings,
                                new JsonObject().put("color", "red").encode(),
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.put(
                                settings,
                                new JsonObject().put("color", "#f00").encode(),
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(400);
        assertThat(HttpTestServer.json(server.get("/api/v1/namespaces")).getJsonArray("namespaces").stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> one.getString("name").equals("painted"))
                        .map(one -> one.getString("color")))
                .containsExactly("red");
    }
}
