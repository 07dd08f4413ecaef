package io.latchkey.compat.springcloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses to Spring Cloud Config clients. */
class SpringCloudConfigAdapterTest {
    private static final String STATE = "X-Config-State";
    /** The time after which a long poll returns even without a change. */
    private static final long HOLD_MS = 10_000;

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = startServer();
    }

    private static HttpTestServer startServer() {
        return new HttpTestServer(Map.of(AdapterSettings.ENABLED, "spring-cloud-config"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonObject fetch(String path, String... headers) {
        return fetch(server, path, headers);
    }

    private static JsonObject fetch(HttpTestServer target, String path, String... headers) {
        var request = target.request("/spring/" + path).GET();
        HttpResponse<String> response = target.send(headers.length == 0 ? request : request.headers(headers));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return HttpTestServer.json(response);
    }

    /** Merges the sources as an application does: the first source wins. */
    private static Map<String, Object> properties(JsonObject response) {
        Map<String, Object> all = new HashMap<>();
        response.getJsonArray("propertySources")
                .forEach(source -> ((JsonObject) source)
                        .getJsonObject("source")
                        .forEach(each -> all.putIfAbsent(each.getKey(), each.getValue())));
        return all;
    }

    @Test
    void profile_groups_and_includes_add_their_namespaces() {
        server.publish(
                "grouped", "a.yml", "spring.profiles: {include: log, group: {prod: [db], db: prod, default: dev}}");
        server.publish("grouped-prod", "a.yml", "{a: prod, b: prod, c: prod}");
        server.publish("grouped-db", "a.yml", "{b: db, c: db}");
        server.publish("grouped-log", "c", "log");
        server.publish("grouped-dev", "d", "dev");
        assertThat(properties(fetch("grouped/prod"))).containsAllEntriesOf(Map.of("a", "prod", "b", "db", "c", "log"));
        assertThat(properties(fetch("grouped/log,prod,db"))).containsEntry("c", "db");
        assertThat(properties(fetch("grouped/default"))).doesNotContainKey("d");

        server.publish(
                "grouped",
                "spring.profiles.group.prod",
                IntStream.range(0, 100).mapToObj(i -> "p" + i).collect(Collectors.joining(",")));
        assertThat(server.send(server.request("/spring/grouped/prod").GET()).statusCode())
                .isEqualTo(400);
    }

    @Test
    void most_specific_namespace_wins_and_keys_override_files() {
        server.publish("shop", "pool/max", "20");
        server.publish("shop", "wait", "5s\n");
        server.publish("shop", "a.yaml", "pool: {max: 1, min: 2}\nsizes: [1, 2, 3]");
        server.publish("shop", "db/b.properties", "url=jdbc:h2\n");
        server.publish("shop", "b.yaml", "sizes: [7]");
        server.publish("shop-prod", "pool/max", "70");
        server.publish("shop-eu", "pool/max", "80");
        server.publish("application", "pool/max", "3");
        server.publish("application", "currency", "CNY");
        assertThat(properties(fetch("shop/default")))
                .containsEntry("pool.max", "20")
                .containsEntry("pool.min", 2)
                .containsEntry("wait", "5s")
                .containsEntry("db.url", "jdbc:h2")
                .containsEntry("sizes[0]", 7)
                .doesNotContainKey("sizes[1]")
                .containsEntry("currency", "CNY");
        assertThat(properties(fetch("shop/prod"))).containsEntry("pool.max", "70");
        assertThat(properties(fetch("shop/prod,eu/main?whatever=1"))).containsEntry("pool.max", "80");
        assertThat(properties(fetch("none,shop/prod"))).containsEntry("pool.max", "70");
        assertThat(properties(fetch("application/default"))).containsEntry("pool.max", "3");
    }

    @Test
    void plain_file_is_served_verbatim() {
        server.publish("files", "logging/logback.xml", "<configuration/>");
        server.publish("files-prod", "logging/logback.xml", "<configuration debug='true'/>");
        String file = "/main/logging/logback.xml";
        assertThat(server.get("/spring/files/default" + file).body()).isEqualTo("<configuration/>");
        assertThat(server.get("/spring/files/prod" + file).body()).contains("debug");
        assertThat(server.get("/spring/files/default/main/none.xml").statusCode())
                .isEqualTo(404);
    }

    @Test
    void documents_for_inactive_profiles_are_omitted() {
        server.publish("staged", "staged.yml", """
                db: test
                ---
                spring.config.activate.on-profile: prod & !(eu | us)
                db: production
                ---
                spring.config.activate.on-profile: [us, eu]
                db: far
                """);
        assertThat(properties(fetch("staged/default"))).containsEntry("db", "test");
        assertThat(properties(fetch("staged/dev"))).containsEntry("db", "test");
        assertThat(properties(fetch("staged/prod"))).containsEntry("db", "production");
        assertThat(properties(fetch("staged/prod,eu"))).containsEntry("db", "far");
    }

    @Test
    void text_file_resolves_placeholders_and_prefers_the_profile_variant() {
        server.publish("texts", "web.port", "8443");
        server.publish("texts", "web.name", "port-${web.port}");
        server.publish("texts", "nginx.conf", "listen ${web.port}; ${web.name} ${none} ${none:80} \\${web.port} ${");
        server.publish("texts", "nginx-prod.conf", "prod");
        String file = "/main/nginx.conf";
        assertThat(server.get("/spring/texts/default" + file).body())
                .isEqualTo("listen 8443; port-8443 ${none} 80 ${web.port} ${");
        assertThat(server.get("/spring/texts/default" + file + "?resolvePlaceholders=false")
                        .body())
                .startsWith("listen ${web.port};");
        assertThat(server.get("/spring/texts/eu,prod" + file).body()).isEqualTo("prod");
        for (int i = 0; i < 60; i++) {
            server.publish("texts", "twice." + i, ("${twice." + (i + 1) + "}").repeat(2));
        }
        server.publish("texts", "wide.conf", "${twice.0}");
        server.publish("texts", "deep.conf", "${".repeat(50_000) + "}".repeat(50_000));
        for (String name : List.of("wide.conf", "deep.conf")) {
            assertThat(server.get("/spring/texts/default/main/" + name).body()).contains("expands beyond");
        }
        for (String whole : List.of("texts-prod.yml", "main/texts-prod.properties")) {
            assertThat(server.get("/spring/" + whole).body()).contains("for example /spring/shop/prod");
        }
    }

    @Test
    void watching_client_keeps_its_values_until_a_malformed_file_is_corrected() {
        server.publish("kept", "a.yaml", "x: 1");
        String changed = fetch("kept/default").getString("version");
        server.publish("kept", "y", "2");
        server.publish("kept", "a.yaml", "x: [1");

        JsonObject kept = fetch("kept/default", STATE, changed + ".0");
        assertThat(kept.getJsonArray("propertySources")).isEmpty();
        assertThat(kept.getString("version")).isEqualTo(changed);

        server.publish("kept", "a.yaml", "x: 3");
        assertThat(properties(fetch("kept/default", STATE, kept.getString("state"))))
                .containsEntry("x", 3)
                .containsEntry("y", "2");
    }

    @Test
    void malformed_file_fails_the_request_even_if_an_earlier_version_is_valid() {
        server.publish("broken", "b.yaml", "y: 1");
        for (String text : List.of("y: [1", "y: !prod", "spring.config.activate.on-profile: a & b | c")) {
            server.publish("broken", "b.yaml", text);
            HttpResponse<String> response = server.get("/spring/broken/default");
            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(response.body()).contains("cannot read 'broken/b.yaml'");
        }
    }

    @Test
    void request_with_a_state_header_waits_for_a_change_in_any_profile() {
        server.publish("held", "x", "1");
        String state = fetch("held/default").getString("state");
        CompletableFuture<JsonObject> waiting = CompletableFuture.supplyAsync(
                () -> fetch("held/default", STATE, state), task -> new Thread(task).start());
        server.publish("other", "x", "2");
        server.publish("held-prod", "x", "2");
        assertThat(properties(waiting.join())).containsEntry("x", "1");
        assertThat(issuedMs(waiting.join().getString("state")) - issuedMs(state))
                .as("the change ended the poll before its timeout")
                .isLessThan(HOLD_MS);
        JsonObject second = fetch("held/prod", STATE, state);
        assertThat(properties(second)).containsEntry("x", "2");
        assertThat(second.getString("state")).isNotEqualTo(state);
    }

    private static long issuedMs(String state) {
        return Long.parseLong(state.split("\\.", -1)[1]);
    }

    @Test
    void request_with_an_expired_or_unknown_state_returns_without_waiting() {
        server.publish("calm", "x", "1");
        String changed = fetch("calm/default").getString("version");
        assertThat(fetch("calm/default", STATE, changed + ".1").getString("state"))
                .as("the hold time of this state has elapsed")
                .startsWith(changed + ".")
                .isNotEqualTo(changed + ".1");
        assertThat(properties(fetch("calm/default", STATE, "from another server")))
                .containsEntry("x", "1");
    }

    @Test
    void gray_release_selects_a_client_by_label() {
        server.publish("gray", "x", "1");
        JsonObject release = new JsonObject("""
                {"labels": {"zone": "a"}, "changes": [{"key": "x", "value": "2"}]}""");
        assertThat(server.post("/api/v1/namespaces/gray/gray", release).statusCode())
                .isEqualTo(201);
        assertThat(properties(fetch("gray/default"))).containsEntry("x", "1");
        assertThat(properties(fetch("gray/default", "Latchkey-Labels", "rack=1, zone=a")))
                .containsEntry("x", "2");
    }

    @Test
    @Tag("e2e")
    void rollout_reaches_only_watching_clients() throws Exception {
        server.publish("rolled", "x", "1");
        JsonObject rollout = new JsonObject("""
                {"steps": ["all"], "holdMs": 3600000, "allowUnverified": true, "changes": [{"key": "x", "value": "2"}]}""");
        assertThat(server.post("/api/v1/namespaces/rolled/rollouts", rollout).statusCode())
                .isEqualTo(201);

        Waiting.until("the watching client has the value", () -> {
            String expired = fetch("rolled/default").getString("version") + ".1";
            return "2"
                    .equals(properties(fetch("rolled/default", STATE, expired)).get("x"));
        });
        assertThat(properties(fetch("rolled/default", "Latchkey-Labels", "watch=off")))
                .containsEntry("x", "1");
    }

    @Test
    void watching_client_appears_in_the_delivery_status() throws Exception {
        server.publish("told", "x", "1");
        String state = fetch("told/default").getString("state");
        CompletableFuture<JsonObject> waiting = CompletableFuture.supplyAsync(
                () -> fetch("told/default", STATE, state), task -> new Thread(task).start());
        Waiting.until("the client confirms its version", () -> delivery("told").getInteger("applied") == 1);
        assertThat(delivery("told").getJsonArray("clients").getJsonObject(0).getString("application"))
                .isEqualTo("told");
        server.publish("told", "x", "2");
        waiting.join();
        assertThat(delivery("told").getInteger("pending"))
                .as("the value was sent but is not yet confirmed")
                .isEqualTo(1);
    }

    private static JsonObject delivery(String namespace) {
        return HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + "/delivery"));
    }

    @Test
    void server_shutdown_completes_pending_long_polls() throws Exception {
        HttpTestServer stopping = startServer();
        stopping.publish("last", "x", "1");
        String state = fetch(stopping, "last/default").getString("state");
        CompletableFuture<JsonObject> waiting = CompletableFuture.supplyAsync(
                () -> fetch(stopping, "last/default", STATE, state), task -> new Thread(task).start());
        Waiting.until(
                "the request is waiting",
                () -> HttpTestServer.json(stopping.get("/api/v1/namespaces/last/delivery"))
                                .getInteger("applied")
                        == 1);
        stopping.close();
        assertThat(properties(waiting.join())).containsEntry("x", "1");
    }

    @Test
    void disabled_adapter_unknown_label_and_invalid_name_are_rejected() {
        try (HttpTestServer plain = new HttpTestServer()) {
            assertThat(plain.get("/spring/shop/default").statusCode()).isEqualTo(404);
        }
        assertThat(server.get("/spring/shop/default/feature").statusCode()).isEqualTo(404);
        assertThat(server.get("/spring/sh%20%01op/default").statusCode()).isEqualTo(400);
    }

    @Test
    void request_whose_applications_and_profiles_combine_to_too_many_namespaces_is_rejected() {
        String names = IntStream.range(0, 40).mapToObj(i -> "n" + i).collect(Collectors.joining(","));
        HttpResponse<String> response = server.get("/spring/" + names + "/" + names);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("1000 namespaces");
    }
}
