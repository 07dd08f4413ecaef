package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.HttpLimits;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A client without event streams asks for the next change, and misses none. */
class ChangePollTest {
    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonObject ask(String namespace, String query) {
        HttpResponse<String> answer = server.get("/api/v1/namespaces/" + namespace + "/changes" + query);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return HttpTestServer.json(answer);
    }

    @Test
    void each_change_is_told_once_and_in_order() {
        server.publish("poll", "x", "1");
        JsonObject begin = ask("poll", "");
        assertThat(begin.getJsonArray("changes")).isEmpty();
        String after = begin.getString("zxid");
        CompletableFuture<JsonObject> waiting =
                CompletableFuture.supplyAsync(() -> ask("poll", "?waitMs=60000&after=" + after));
        server.publish("poll", "x", "2");
        server.publish("poll", "y", "1");
        JsonObject first = waiting.join();
        assertThat(first.getJsonArray("changes").getJsonObject(0).getString("value"))
                .isEqualTo("2");
        JsonObject second = ask("poll", "?waitMs=60000&after=" + first.getString("zxid"));
        assertThat(second.getJsonArray("changes").getJsonObject(0).getString("key"))
                .isEqualTo("y");
        assertThat(ask("poll", "?after=" + after).getJsonArray("changes"))
                .as("what has happened already needs no waiting")
                .hasSize(1);
        assertThat(ask("poll", "?after=" + second.getString("zxid")).getJsonArray("changes"))
                .isEmpty();
        JsonObject none = ask("poll", "?waitMs=1&after=" + second.getString("zxid"));
        assertThat(none.getJsonArray("changes")).isEmpty();
        assertThat(none.getBoolean("restart")).isFalse();
    }

    /** Of the first release only one half is told, since there is a newer value of the other. */
    @Test
    void a_part_of_what_was_missed_does_not_count_as_complete() {
        String begin = ask("parts", "").getString("zxid");
        JsonObject both = new JsonObject("""
                {"changes": [{"key": "host", "value": "a"}, {"key": "port", "value": "1"}]}""");
        assertThat(server.post("/api/v1/namespaces/parts/releases", both).statusCode())
                .isEqualTo(201);
        server.publish("parts", "host", "b");
        JsonObject port = ask("parts", "?waitMs=60000&after=" + begin);
        assertThat(port.getJsonArray("changes")).hasSize(1);
        assertThat(port.getBoolean("complete")).isFalse();
        assertThat(ask("parts", "?waitMs=60000&after=" + port.getString("zxid")).getBoolean("complete"))
                .isTrue();
    }

    @Test
    void who_comes_from_another_ensemble_has_to_read_everything_again() {
        server.publish("far", "x", "1");
        assertThat(ask("far", "?waitMs=60000&after=" + Long.MAX_VALUE).getBoolean("restart"))
                .isTrue();
        assertThat(server.get("/api/v1/namespaces/far/changes?waitMs=x").statusCode())
                .isEqualTo(400);
    }

    @Test
    void who_asks_for_what_is_no_name_takes_no_place_of_others() {
        for (int i = 0; i <= HttpLimits.DEFAULT.streamsMax(); i++) {
            assertThat(server.get("/api/v1/namespaces/%01/changes").statusCode())
                    .isEqualTo(400);
        }
        assertThat(ask("places", "").getJsonArray("changes")).isEmpty();
    }
}
