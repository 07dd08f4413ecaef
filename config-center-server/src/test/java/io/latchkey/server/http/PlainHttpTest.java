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

/** Standard HTTP behavior that load balancers, proxies, generated clients and curl users rely on. */
class PlainHttpTest {
    private static final String KEYS = "/api/v1/namespaces/plain/keys/";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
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
    void head_responds_like_get_without_a_body(String path) {
        HttpResponse<String> getResponse = server.get(path);
        HttpResponse<String> headResponse = head(path);
        assertThat(headResponse.statusCode()).isEqualTo(getResponse.statusCode());
        assertThat(headResponse.body()).isEmpty();
        assertThat(headResponse.headers().firstValue("Content-Type"))
                .isEqualTo(getResponse.headers().firstValue("Content-Type"));
        assertThat(headResponse.headers().firstValueAsLong("Content-Length")).isPresent();
    }

    @Test
    void head_on_an_event_stream_completes() {
        HttpResponse<String> headResponse = head("/api/v1/namespaces/plain/events");
        assertThat(headResponse.statusCode()).isEqualTo(200);
        assertThat(headResponse.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    }

    @Test
    void raw_parameter_or_accept_text_plain_returns_the_bare_value() {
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
    void percent_encoded_slash_in_a_key_is_accepted() {
        assertThat(server.get(KEYS + "db%2Furl").body()).contains("\"key\":\"db/url\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"W/\"1\"", "\"7\", \"1\"", "\"7\",W/\"1\"", "*"})
    void if_none_match_accepts_weak_and_multiple_etags(String tags) {
        assertThat(server.send(server.request(KEYS + "db/url").header("If-None-Match", tags))
                        .statusCode())
                .isEqualTo(304);
        assertThat(server.send(server.request(KEYS + "db/url")
                                .header("If-None-Match", tags.replace('1', '2').replace('*', 'x')))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void if_match_accepts_a_weak_etag() {
        assertThat(server.put(KEYS + "weak", "1").statusCode()).isEqualTo(201);
        assertThat(server.put(KEYS + "weak", "2", "If-Match", "W/\"1\"").statusCode())
                .isEqualTo(200);
    }

    /** The ETags may be in one header line or in several. */
    @Test
    void if_match_succeeds_if_any_listed_etag_matches() {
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
    void key_can_be_a_query_parameter() {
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
        for (String invalid : List.of("", "?key=", "?key=a&key=b", "?key=a//b", "?key=/a", "?key=..")) {
            assertThat(server.get(at + "value" + invalid).statusCode())
                    .as(invalid)
                    .isEqualTo(400);
        }
    }

    /** The default content type of {@code curl -d}. A long body must be rejected before it is read. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20_000, 3_000_000})
    void form_encoded_body_gets_415_at_any_length(int length) {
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
