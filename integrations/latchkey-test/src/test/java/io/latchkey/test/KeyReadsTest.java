package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ViewOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A view judges a change by how the application has read the key. */
@LatchkeyTest
class KeyReadsTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    record Pool(@ConfigDefault("20") int maxSize) {}

    private static JsonObject send(LatchkeyServer server, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/namespaces/" + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return new JsonObject(
                HTTP.sendAsync(request, BodyHandlers.ofString()).join().body());
    }

    private static void await(LatchkeyServer server, String path, String field, String... keys) throws Exception {
        Waiting.until(
                field + " lists " + List.of(keys),
                () -> send(server, "GET", path, "").getJsonArray("clients").stream()
                        .flatMap(client -> ((JsonObject) client).getJsonArray(field).stream())
                        .map(each -> ((JsonObject) each).getString("key"))
                        .sorted()
                        .toList()
                        .equals(List.of(keys)));
    }

    @Test
    void key_is_unread_until_a_getter_record_or_placeholder_uses_it(LatchkeyServer server, ConfigClient client)
            throws Exception {
        try (ConfigView view =
                client.view("unread", ViewOptions.defaults().withPlaceholders()).ready(Waiting.DEADLINE)) {
            view.bind("pool", Pool.class);
            Waiting.get(client.release()
                    .put("unread/pool.max-size", "${size}")
                    .put("unread/size", "3")
                    .put("unread/pool.mxa-size", "3")
                    .put("unread/lazy", "3")
                    .publish());
            await(server, "unread/delivery", "unread", "lazy", "pool.mxa-size");
            assertThat(view.refused()).isEmpty();
            assertThat(view.getString("lazy", "")).isEqualTo("3");
            await(server, "unread/delivery", "unread", "pool.mxa-size");
            assertThat(view.snapshot()).hasSize(4);
            await(server, "unread/delivery", "unread");
        }
    }

    @Test
    void types_of_absent_keys_are_remembered_up_to_a_bound(LatchkeyServer server, ConfigClient client)
            throws Exception {
        try (ConfigView view = client.view("absent").ready(Waiting.DEADLINE)) {
            for (int i = 0; i <= 10_000; i++) {
                assertThat(view.getInt("n" + i, 1)).isEqualTo(1);
            }
            Waiting.get(client.release()
                    .put("absent/n0", "8x")
                    .put("absent/n9999", "")
                    .put("absent/n10000", "8x")
                    .publish());
            await(server, "absent/delivery", "refused", "n0", "n10000", "n9999");
            assertThat(view.refused().get("n9999")).startsWith("cannot be converted");
            assertThat(view.refused().get("n10000")).startsWith("held back");
        }
    }

    @Test
    void gray_deletion_without_a_fallback_is_unconfirmed_until_it_is_read(LatchkeyServer server, ConfigClient client)
            throws Exception {
        Waiting.get(client.release().put("gone/url", "x").put("gone/size", "1").publish());
        try (ConfigView view = client.view("gone").ready(Waiting.DEADLINE)) {
            assertThat(view.get("url")).contains("x");
            assertThat(view.getInt("size", 0)).isEqualTo(1);
            send(
                    server,
                    "POST",
                    "gone/gray",
                    "{'addresses': ['127.0.0.0/8', '::1'],"
                            + " 'changes': [{'key': 'url', 'delete': true}, {'key': 'size', 'delete': true}]}");
            await(server, "gone/gray/1", "unconfirmed", "url");
            assertThat(Waiting.get(view.readPublished("url"))).contains("x");
            assertThat(view.get("url")).isEmpty();
            await(server, "gone/gray/1", "unconfirmed");
        }
    }
}
