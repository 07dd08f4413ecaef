package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.server.http.support.AdminKey;
import io.latchkey.server.http.support.AuthorizationHandler;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What takes something away from others wants the key, where there is one; the other tests run without. */
class AdminKeyTest {
    private static final String KEY = "sesame, open the door";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = served();
    }

    private static HttpTestServer served() {
        return new HttpTestServer(Map.of(Settings.HTTP_ADMIN_KEY, KEY));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<Endpoint> administrative() {
        return ApiOperations.ALL.stream().filter(Endpoint::administrative).toList();
    }

    /** Nothing that could be done: the body is empty, and server 9 is no member. */
    private static HttpResponse<String> call(Endpoint endpoint, String... headers) {
        HttpRequest.Builder request = server.request(
                        endpoint.template().replace("{serverId}", "9").replaceAll("\\{\\w+}", "x"))
                .header("Content-Type", "application/json")
                .method(endpoint.method().name(), BodyPublishers.ofString("{\"wrong\": 1}"));
        return server.send(headers.length == 0 ? request : request.headers(headers));
    }

    @Test
    void these_are_for_administrators() {
        assertThat(administrative())
                .extracting(e -> e.method() + " " + e.template())
                .containsExactlyInAnyOrder(
                        "POST /api/v1/locks/forced-releases",
                        "POST /api/v1/access/users/{user}/sign-out",
                        "POST /api/v1/cluster/members",
                        "PUT /api/v1/cluster/members",
                        "PUT /api/v1/cluster/members/{serverId}",
                        "DELETE /api/v1/cluster/members/{serverId}",
                        "POST /api/v1/cluster/leader",
                        "GET /api/v1/cluster/backup",
                        "DELETE /api/v1/sessions/{session}",
                        "POST /api/v1/memory/free",
                        "GET /api/v1/webhooks",
                        "POST /api/v1/webhooks",
                        "DELETE /api/v1/webhooks/{webhook}",
                        "POST /api/v1/webhooks/{webhook}/test",
                        "PUT /api/v1/tree",
                        "DELETE /api/v1/tree",
                        "POST /api/v1/tree/copy",
                        "GET /api/v1/access/users",
                        "PUT /api/v1/access/users/{user}",
                        "DELETE /api/v1/access/users/{user}",
                        "PUT /api/v1/access/roles/{role}",
                        "DELETE /api/v1/access/roles/{role}",
                        "GET /api/v1/access/audit");
    }

    @Test
    @Tag("access-46")
    void without_the_key_they_are_refused_before_anything_else_is_looked_at() {
        for (Endpoint endpoint : administrative()) {
            HttpResponse<String> refused = call(endpoint);
            assertThat(refused.statusCode()).as(endpoint.template()).isEqualTo(401);
            assertThat(refused.headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"latchkey-admin\"");
            assertThat(json(refused).getString("type")).isEqualTo("urn:latchkey:problem:admin-key-required");
            assertThat(json(refused).getString("detail"))
                    .isEqualTo("this operation requires the admin key: send it as Authorization: Bearer KEY, or give"
                            + " --admin-key-file");
            assertThat(call(endpoint, "Authorization", "Bearer " + KEY).statusCode())
                    .as(endpoint.template())
                    .isIn(200, 400, 404);
        }
    }

    @Test
    @Tag("access-03")
    void who_has_a_wrong_key_makes_no_first_user() {
        JsonObject ann =
                new JsonObject().put("password", "correct horse").put("roles", new JsonArray(List.of("admin")));
        for (String key : List.of("Bearer wrong", "Basic YW5uOmNvcnJlY3QgaG9yc2U=")) {
            HttpResponse<String> refused = server.put(
                    "/api/v1/access/users/ann", ann.encode(), "Authorization", key, "Content-Type", "application/json");
            assertThat(refused.statusCode()).isEqualTo(401);
        }
        assertThat(server.tree().node("/latchkey/access/users")).isNull();
        assertThat(server.get("/api/v1/namespaces").statusCode())
                .as("nobody signs in")
                .isEqualTo(200);
    }

    @Test
    void what_only_resembles_the_key_is_wrong() {
        Endpoint endpoint = administrative().get(0);
        for (String wrong : List.of(
                "Bearer", "Bearer x", "Bearer " + KEY + "!", "Bearer " + KEY.substring(1), "Basic " + KEY, KEY)) {
            HttpResponse<String> refused = call(endpoint, "Authorization", wrong);
            assertThat(refused.statusCode()).as(wrong).isEqualTo(401);
            assertThat(refused.body()).doesNotContain("sesame");
        }
        assertThat(json(call(endpoint, "Authorization", "Bearer wrong")).getString("detail"))
                .startsWith("invalid admin key");
    }

    @Test
    @Tag("access-53")
    void a_wrong_key_is_logged_without_the_key() {
        LogCapture log = new LogCapture(AuthorizationHandler.class);
        try (log;
                HttpTestServer fresh = served()) {
            for (int i = 0; i < 20; i++) {
                fresh.post("/api/v1/cluster/leader", new JsonObject(), "Authorization", "Bearer sesame");
            }
        }
        assertThat(log.events())
                .hasSizeBetween(1, 2) // one for each event loop
                .allSatisfy(line -> assertThat(line.getLevel()).isEqualTo(Level.WARN))
                .extracting(ILoggingEvent::getFormattedMessage)
                .allSatisfy(line -> assertThat(line)
                        .contains("127.0.0.1", "for POST /api/v1/cluster/leader")
                        .doesNotContain("sesame"));
    }

    @Test
    void with_the_key_a_lock_is_taken_away() {
        server.submit(new Request.Create("/locks/a", null, Acl.OPEN, CreateMode.PERSISTENT));
        server.submit(new Request.Create("/locks/a/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        String entry = "lock-0000000000";
        JsonObject wish = new JsonObject()
                .put("path", "/locks/a")
                .put("entry", entry)
                .put(
                        "token",
                        Long.toString(server.tree().node("/locks/a/" + entry).czxid()))
                .put("reason", "its host is gone");
        String address = "/api/v1/locks/forced-releases";
        assertThat(server.post(address, wish, "Latchkey-Author", "ann").statusCode())
                .isEqualTo(401);
        assertThat(server.tree().queue("/locks/a").names()).hasSize(1);
        assertThat(server.post(address, wish, "Latchkey-Author", "ann", "Authorization", "bearer " + KEY)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.tree().queue("/locks/a").names()).isEmpty();
    }

    @Test
    @Tag("access-01")
    void everything_else_does_without() {
        server.namespace("open");
        server.publish("open", "key", "value");
        for (Endpoint endpoint : ApiOperations.ALL) {
            boolean secret = endpoint.template().startsWith("/api/v1/access/")
                    || endpoint.template().equals("/api/v1/webhooks")
                    || endpoint.template().equals("/api/v1/cluster/backup");
            if (endpoint.method().equals(HttpMethod.GET) && !secret) {
                assertThat(endpoint.administrative()).as(endpoint.template()).isFalse();
            }
        }
        assertThat(server.get("/api/v1/locks/forced-releases").statusCode()).isEqualTo(200);
        assertThat(server.get("/api/v1/cluster/members").statusCode()).isEqualTo(200);
    }

    @Test
    void the_key_is_shown_nowhere() {
        assertThat(HttpConfig.of("127.0.0.1", 0, 1)
                        .withAdminKey(new AdminKey(KEY))
                        .toString())
                .doesNotContain("sesame");
    }
}
