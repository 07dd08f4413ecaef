package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What load balancers, proxies, generated clients and people with curl expect of any HTTP server. */
class PlainHttpTest {
    private static final String KEYS = "/api/v1/namespaces/plain/keys/";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
        server.byHttp1();
        assertThat(server.put(KEYS + "db/url", "jdbc:中").statusCode()).isEqualTo(201);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> head(String path) {
        return server.send(server.request(path).method("HEAD", BodyPublishers.noBody()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/readyz",
                "/livez",
                "/metrics",
                "/openapi.yaml",
                "/api/v1/namespaces",
                KEYS + "db/url",
                KEYS + "none"
            })
    void head_answers_as_get_does_without_the_body(String path) {
        HttpResponse<String> got = server.get(path);
        HttpResponse<String> looked = head(path);
        assertThat(looked.statusCode()).isEqualTo(got.statusCode());
        assertThat(looked.body()).isEmpty();
        assertThat(looked.headers().firstValue("Content-Type"))
                .isEqualTo(got.headers().firstValue("Content-Type"));
        assertThat(looked.headers().firstValueAsLong("Content-Length")).isPresent();
    }

    @Test
    void head_of_a_stream_ends() {
        HttpResponse<String> looked = head("/api/v1/namespaces/plain/events");
        assertThat(looked.statusCode()).isEqualTo(200);
        assertThat(looked.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    }

    @Test
    void a_value_is_read_as_it_is() {
        HttpResponse<String> raw = server.get(KEYS + "db/url?raw");
        assertThat(raw.body()).isEqualTo("jdbc:中");
        assertThat(raw.headers().firstValue("Content-Type")).hasValue("text/plain; charset=utf-8");
        assertThat(raw.headers().firstValue("ETag")).hasValue("\"1\"");
        assertThat(server.send(server.request(KEYS + "db/url").header("Accept", "text/plain"))
                        .body())
                .isEqualTo("jdbc:中");
        assertThat(server.send(server.request(KEYS + "db/url").header("Accept", "text/plain, */*"))
                        .body())
                .startsWith("{");
        assertThat(server.get(KEYS + "db/url?raw=no").statusCode()).isEqualTo(400);
        assertThat(server.get(KEYS + "none?raw").statusCode()).isEqualTo(404);
    }

    @Test
    void a_slash_may_be_encoded_as_generated_clients_do() {
        assertThat(server.get(KEYS + "db%2Furl").body()).contains("\"key\":\"db/url\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"W/\"1\"", "\"7\", \"1\"", "\"7\",W/\"1\"", "*"})
    void tags_may_be_weak_and_several(String tags) {
        assertThat(server.send(server.request(KEYS + "db/url").header("If-None-Match", tags))
                        .statusCode())
                .isEqualTo(304);
        assertThat(server.send(server.request(KEYS + "db/url")
                                .header("If-None-Match", tags.replace('1', '2').replace('*', 'x')))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void a_change_takes_the_tag_that_a_proxy_made_weak() {
        assertThat(server.put(KEYS + "weak", "1").statusCode()).isEqualTo(201);
        assertThat(server.put(KEYS + "weak", "2", "If-Match", "W/\"1\"").statusCode())
                .isEqualTo(200);
    }

    /** One of several, on one line or on more. */
    @Test
    void a_change_takes_any_of_several_tags() {
        assertThat(server.put(KEYS + "several", "1").statusCode()).isEqualTo(201);
        assertThat(server.put(KEYS + "several", "2", "If-Match", "\"7\", W/\"1\"")
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.put(KEYS + "several", "3", "If-Match", "\"1\"", "If-Match", "\"2\"")
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.put(KEYS + "several", "4", "If-Match", "\"1\", \"2\"").statusCode())
                .isEqualTo(412);
    }

    @Test
    void a_key_may_stand_in_the_query() {
        String at = "/api/v1/namespaces/plain/";
        String key = "?key=in%20a/query%2Fall%2B";
        assertThat(server.put(at + "value" + key, "one").statusCode()).isEqualTo(201);
        assertThat(server.put(at + "value" + key, "two", "If-Match", "\"1\"").statusCode())
                .isEqualTo(200);
        assertThat(server.get(KEYS + "in%20a/query/all+").body()).contains("\"value\":\"two\"");
        assertThat(server.get(at + "value" + key + "&raw").body()).isEqualTo("two");
        assertThat(server.get(at + "history" + key + "&version=1").body()).contains("\"value\":\"one\"");
        assertThat(server.post(at + "rollback" + key, new JsonObject().put("version", 1))
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.delete(at + "value" + key).statusCode()).isEqualTo(200);
        for (String none : List.of("", "?key=", "?key=a&key=b", "?key=a//b", "?key=/a", "?key=..")) {
            assertThat(server.get(at + "value" + none).statusCode()).as(none).isEqualTo(400);
        }
    }

    /** What curl sends with -d if nobody says what it is. Long ones have to be refused before they are read. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20_000, 3_000_000})
    void a_form_is_refused_at_any_length(int length) {
        String form = "x".repeat(length);
        HttpResponse<String> value =
                server.put(KEYS + "form", form, "Content-Type", "application/x-www-form-urlencoded");
        assertThat(value.statusCode()).as(value.body()).isEqualTo(415);
        assertThat(value.body()).contains("text/plain");
        HttpResponse<String> json = server.send(server.request("/api/v1/leases").POST(BodyPublishers.ofString(form)));
        assertThat(json.statusCode()).as(json.body()).isEqualTo(415);
        assertThat(json.body()).contains("application/json");
    }
}
