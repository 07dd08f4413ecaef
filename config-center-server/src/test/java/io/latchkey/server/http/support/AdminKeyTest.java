package io.latchkey.server.http.support;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.server.http.ApiOperations;
import io.latchkey.server.http.HttpTestServer;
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

/** If an admin key is configured, administrative operations require it. The other tests run without one. */
class AdminKeyTest {
    private static final String KEY = "sesame, open the door";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = startServer();
    }

    private static HttpTestServer startServer() {
        return new HttpTestServer(Map.of(Settings.HTTP_ADMIN_KEY, KEY));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<Endpoint> administrative() {
        return ApiOperations.ALL.stream().filter(Endpoint::administrative).toList();
    }

    /** Sends a request that cannot have an effect: the body is invalid, and server 9 is not a member. */
    private static HttpResponse<String> call(Endpoint endpoint, String... headers) {
        HttpRequest.Builder request = server.request(
                        endpoint.template().replace("{serverId}", "9").replaceAll("\\{\\w+}", "x"))
                .header("Content-Type", "application/json")
                .method(endpoint.method().name(), BodyPublishers.ofString("{\"wrong\": 1}"));
        return server.send(headers.length == 0 ? request : request.headers(headers));
    }

    @Test
    void administrative_endpoints_match_the_expected_list() {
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
                        "POST /api/v1/cluster/backup",
                        "DELETE /api/v1/sessions/{session}",
                        "POST /api/v1/memory/free",
                        "POST /api/v1/locks/clear",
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
    void missing_admin_key_gets_401_before_the_request_is_validated() {
        for (Endpoint endpoint : administrative()) {
            HttpResponse<String> rejected = call(endpoint);
            assertThat(rejected.statusCode()).as(endpoint.template()).isEqualTo(401);
            assertThat(rejected.headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"latchkey-admin\"");
            assertThat(json(rejected).getString("type")).isEqualTo("urn:latchkey:problem:admin-key-required");
            assertThat(json(rejected).getString("detail"))
                    .isEqualTo("this operation requires the admin key: send it as Authorization: Bearer KEY, or give"
                            + " --admin-key-file");
            assertThat(call(endpoint, "Authorization", "Bearer " + KEY).statusCode())
                    .as(endpoint.template())
                    .isIn(200, 400, 404);
        }
    }

    @Test
    @Tag("access-03")
    void first_user_cannot_be_created_with_a_wrong_admin_key() {
        JsonObject ann =
                new JsonObject().put("password", "correct horse").put("roles", new JsonArray(List.of("admin")));
        for (String key : List.of("Bearer wrong", "Basic YW5uOmNvcnJlY3QgaG9yc2U=")) {
            HttpResponse<String> rejected = server.put(
                    "/api/v1/access/users/ann", ann.encode(), "Authorization", key, "Content-Type", "application/json");
            assertThat(rejected.statusCode()).isEqualTo(401);
        }
        assertThat(server.tree().node("/latchkey/access/users")).isNull();
        assertThat(server.get("/api/v1/namespaces").statusCode())
                .as("unauthenticated request")
                .isEqualTo(200);
    }

    @Test
    void near_matches_of_the_admin_key_are_rejected() {
        Endpoint endpoint = administrative().get(0);
        for (String wrong : List.of(
                "Bearer", "Bearer x", "Bearer " + KEY + "!", "Bearer " + KEY.substring(1), "Basic " + KEY, KEY)) {
            HttpResponse<String> rejected = call(endpoint, "Authorization", wrong);
            assertThat(rejected.statusCode()).as(wrong).isEqualTo(401);
            assertThat(rejected.body()).doesNotContain("sesame");
        }
        assertThat(json(call(endpoint, "Authorization", "Bearer wrong")).getString("detail"))
                .startsWith("invalid admin key");
    }

    @Test
    @Tag("access-53")
    void a_wrong_key_is_logged_without_the_key() {
        LogCapture log = new LogCapture(AuthorizationHandler.class);
        try (log;
                HttpTestServer fresh = startServer()) {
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
    void force_release_requires_the_admin_key() {
        server.submit(new Request.Create("/locks/a", null, Acl.OPEN, CreateMode.PERSISTENT));
        server.submit(new Request.Create("/locks/a/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        String entry = "lock-0000000000";
        JsonObject requestBody = new JsonObject()
                .put("path", "/locks/a")
                .put("entry", entry)
                .put(
                        "token",
                        Long.toString(server.tree().node("/locks/a/" + entry).czxid()))
                .put("reason", "its host is gone");
        String address = "/api/v1/locks/forced-releases";
        assertThat(server.post(address, requestBody, "Latchkey-Author", "ann").statusCode())
                .isEqualTo(401);
        assertThat(server.tree().queue("/locks/a").names()).hasSize(1);
        assertThat(server.post(address, requestBody, "Latchkey-Author", "ann", "Authorization", "bearer " + KEY)
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.tree().queue("/locks/a").names()).isEmpty();
    }

    @Test
    @Tag("access-01")
    void ordinary_reads_do_not_require_the_admin_key() {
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
    void http_config_to_string_omits_the_admin_key() {
        assertThat(HttpConfig.of("127.0.0.1", 0, 1)
                        .withAdminKey(new AdminKey(KEY))
                        .toString())
                .doesNotContain("sesame");
    }
}
