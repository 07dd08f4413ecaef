package io.latchkey.server.http.support;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.ApiOperations;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every HTTP request is authenticated, and authorized with its caller's permissions. */
class AccessTest extends AuthenticatedServerTestBase {
    /** Calls an endpoint with its path parameters filled in. */
    private HttpResponse<String> call(Endpoint endpoint, String authorization) {
        String path = endpoint.template()
                .replace("{namespace}", "orders")
                .replace("{key}", "pool.max")
                .replace("{lock}", "orders/17")
                .replace("{serverId}", "9")
                .replaceAll("\\{\\w+}", "x");
        String query = endpoint.query().contains("key")
                ? "?key=pool.max"
                : endpoint.query().contains("lock")
                        ? "?lock=a"
                        : endpoint.query().contains("election") ? "?election=a" : "";
        return call(endpoint.method(), path + query, "{}", "Authorization", authorization);
    }

    @Test
    @Tag("access-28")
    @Tag("access-48")
    void user_without_permissions_gets_no_data_from_any_endpoint() {
        String unprivileged = createUserWithRules("zoe");
        for (Endpoint endpoint : ApiOperations.ALL) {
            if (endpoint.template().equals("/openapi.yaml")) {
                continue; // A static file, whose examples use the same names.
            }
            HttpResponse<String> response = call(endpoint, unprivileged);
            assertThat(response.body())
                    .as(endpoint.method() + " " + endpoint.template())
                    .doesNotContain("secret-url", "billing", "pbkdf2", "\"17\"", "\"orders\"");
            if (endpoint.permission().kind() == RequiredPermission.Coverage.ALL
                    || endpoint.permission().kind() == RequiredPermission.Coverage.SOME) {
                assertThat(response.statusCode()).as(endpoint.template()).isEqualTo(403);
            }
        }
    }

    @Test
    @Tag("access-10")
    void missing_or_wrong_credentials_get_401_on_every_protected_endpoint() {
        for (Endpoint endpoint : ApiOperations.ALL) {
            if (endpoint.permission().kind() != RequiredPermission.Coverage.NOTHING) {
                HttpResponse<String> response = call(endpoint, "");
                assertThat(response.statusCode())
                        .as(endpoint.method() + " " + endpoint.template())
                        .isEqualTo(401);
                assertThat(json(response).getString("type")).isEqualTo("urn:latchkey:problem:sign-in-required");
            }
        }
        assertThat(get("/api/v1/namespaces", basic("ann", "wrong horse")).statusCode())
                .isEqualTo(401);
        assertThat(json(get("/api/v1/namespaces", basic("nobody", PASSWORD))).getString("detail"))
                .isEqualTo(json(get("/api/v1/namespaces", basic("ann", "wrong horse")))
                        .getString("detail"));
    }

    /** Authentication also applies to unusual spellings of a path and to callers that claim to be a server. */
    @Test
    @Tag("access-54")
    void path_tricks_and_spoofed_headers_do_not_bypass_authentication() {
        String key = "/api/v1/namespaces/orders/keys/pool.max";
        for (String path : List.of(
                key,
                key + "/",
                key + ";x=1",
                key + "?x=/api/v1/access/me",
                "/" + key,
                "/api/v1/access/../namespaces/orders/keys/pool.max",
                "/api/v1/access/%2e%2e/namespaces/orders/keys/pool.max",
                "/api/v1/%6eamespaces/orders/keys/pool.max",
                "/api//v1/namespaces/orders/keys/pool.max",
                "/API/v1/namespaces/orders/keys/pool.max",
                "/js/../api/v1/namespaces/orders/keys/pool.max")) {
            HttpResponse<String> response = call(
                    HttpMethod.GET,
                    path,
                    "",
                    "User-Agent",
                    "Latchkey-Server",
                    "X-Original-URL",
                    "/livez",
                    "X-Forwarded-User",
                    "ann",
                    "X-Forwarded-For",
                    "127.0.0.1");
            assertThat(response.statusCode()).as(path).isBetween(400, 499);
            assertThat(response.body()).as(path).doesNotContain("\"17\"");
        }
    }

    @Test
    @Tag("access-24")
    @Tag("access-48")
    void listings_contain_only_readable_entries() {
        String dan = createUserWithRules("dan", "read orders/db/");
        assertThat(json(get("/api/v1/namespaces", dan)).encode())
                .contains("orders")
                .doesNotContain("billing");
        assertThat(json(get("/api/v1/namespaces/orders/keys", dan)).encode())
                .contains("db/url")
                .doesNotContain("pool.max");
        assertThat(get("/api/v1/namespaces/orders/keys/db/url", dan).statusCode())
                .isEqualTo(200);
        HttpResponse<String> rejected = get("/api/v1/namespaces/orders/keys/pool.max", dan);
        assertProblem(rejected, 403, "not-allowed", "of-dan", "read config:orders/pool.max");
        assertThat(get("/api/v1/tree?path=/config/orders/db/url", dan).body()).contains("secret-url");
        assertThat(get("/api/v1/tree?path=/config/orders", dan).body())
                .contains("db")
                .doesNotContain("pool.max");
        assertThat(get("/api/v1/tree?path=/latchkey/history/orders", dan).body())
                .contains("db:url")
                .doesNotContain("pool.max");
        assertThat(get("/api/v1/tree?path=/latchkey/history/orders/pool.max", dan)
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void author_is_the_authenticated_user_not_the_author_header() {
        String eva = createUserWithRules("eva", "read orders/", "write orders/");
        HttpResponse<String> done = call(
                HttpMethod.PUT,
                "/api/v1/namespaces/orders/keys/eva",
                "1",
                "Authorization",
                eva,
                "Latchkey-Author",
                "somebody%20else");
        assertThat(json(done).getString("author")).isEqualTo("eva");
        JsonObject newest = json(get("/api/v1/access/audit?who=eva", admin))
                .getJsonArray("records")
                .getJsonObject(0);
        assertThat(newest.getString("target")).isEqualTo("config:orders/eva");
        assertThat(newest.getString("action")).isEqualTo("make");
        assertThat(newest.getString("from")).isEqualTo("127.0.0.1");
        assertThat(json(get("/api/v1/access/audit?target=config:orders/eva", admin))
                        .getJsonArray("records"))
                .isEqualTo(new JsonArray().add(newest));
    }

    @Test
    @Tag("access-21")
    void user_cannot_create_a_token_with_permissions_they_lack() {
        String fay = createUserWithRules("fay", "read orders/");
        JsonObject requestBody = new JsonObject().put("name", "mine").put("roles", new JsonArray(List.of("editor")));
        assertThat(post("/api/v1/access/tokens", requestBody, fay).statusCode()).isEqualTo(403);
        JsonObject own = new JsonObject().put("name", "mine").put("roles", new JsonArray(List.of("of-fay")));
        assertThat(post("/api/v1/access/tokens", own, fay).statusCode()).isEqualTo(201);
    }

    @Test
    void deleting_the_anonymous_role_removes_its_rules() {
        String anonymous = "/api/v1/access/roles/anonymous";
        JsonObject fewer = new JsonObject().put("rules", new JsonArray(List.of("read config:public")));
        assertThat(put(anonymous, fewer, admin).statusCode()).isEqualTo(200);
        assertThat(get("/api/v1/access/roles", admin).body()).contains("read config:public");
        assertThat(call(HttpMethod.DELETE, anonymous, "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);
        assertThat(get("/api/v1/access/roles", admin).body()).doesNotContain("read config:public");
    }

    @Test
    @Tag("access-13")
    void last_administrator_cannot_be_deleted_demoted_or_disabled() {
        for (HttpResponse<String> rejected : List.of(
                call(HttpMethod.DELETE, USERS + "ann", "", "Authorization", admin),
                put(USERS + "ann", new JsonObject().put("roles", new JsonArray()), admin),
                put(USERS + "ann", new JsonObject().put("disabled", true), admin))) {
            assertProblem(rejected, 409, "conflict", "one administrator");
        }
    }

    @Test
    @Tag("access-27")
    void tree_api_denies_the_access_records_even_to_administrators() {
        for (String path : List.of("/latchkey/access", "/latchkey/access/users", "/latchkey/access/users/ann")) {
            HttpResponse<String> rejected = get("/api/v1/tree?path=" + path, admin);
            assertThat(rejected.statusCode()).isEqualTo(403);
            assertThat(rejected.body()).doesNotContain("pbkdf2");
        }
    }

    @Test
    @Tag("access-53")
    void audit_log_records_sign_ins_without_passwords_or_hashes() {
        String credentials =
                new JsonObject().put("user", "ann").put("password", PASSWORD).encode();
        HttpResponse<String> signedIn =
                call(HttpMethod.POST, "/api/v1/access/sign-in", credentials, "X-Forwarded-For", "192.0.2.7");
        assertThat(signedIn.statusCode()).isEqualTo(200);
        assertThat(get("/api/v1/namespaces", basic("ann", "wrong horse")).statusCode())
                .isEqualTo(401);
        assertThat(get("/api/v1/access/audit?limit=1000", admin).body())
                .contains("\"sign in\"", "user ann", "192.0.2.7")
                .doesNotContain(PASSWORD, "wrong horse", "pbkdf2");
    }

    private List<String> auditRecords(String query) {
        return json(get("/api/v1/access/audit" + query, admin)).getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .map(record -> record.getString("action") + " " + record.getString("target"))
                .toList();
    }

    @Test
    void audit_log_can_be_filtered_by_key_action_and_time() {
        String api = "/api/v1/namespaces/trail";
        for (String key : List.of("db/url", "db/user", "dbx")) {
            call(HttpMethod.PUT, api + "/keys/" + key, "1", "Authorization", admin);
        }
        call(HttpMethod.DELETE, api + "/keys/db/url", "", "Authorization", admin);
        put(api + "/settings", new JsonObject().put("description", "ours"), admin);

        assertThat(auditRecords("?key=trail/db/url"))
                .containsExactly("delete config:trail/db/url", "make config:trail/db/url");
        assertThat(auditRecords("?key=trail/db/"))
                .containsExactly("delete config:trail/db/url", "make config:trail/db/user", "make config:trail/db/url");
        assertThat(auditRecords("?key=trail")).contains("make settings config:trail", "make config:trail/dbx");
        assertThat(auditRecords("?key=trail&action=delete")).containsExactly("delete config:trail/db/url");
        long deletedMs = json(get("/api/v1/access/audit?key=trail&action=delete", admin))
                .getJsonArray("records")
                .getJsonObject(0)
                .getLong("timeMs");
        assertThat(auditRecords("?key=trail&until=" + deletedMs)).contains("delete config:trail/db/url");
        assertThat(auditRecords("?key=trail&until=" + (deletedMs - 1))).doesNotContain("delete config:trail/db/url");
        assertProblem(get("/api/v1/access/audit?until=now", admin), 400, "bad-request", "until");
    }

    @Test
    void explain_returns_the_decision_and_the_matching_rule() {
        String ivy = createUserWithRules("ivy", "write orders/");
        JsonObject explanation = json(get("/api/v1/access/explain?who=ivy&verb=write&target=orders/pool.max", admin));
        assertThat(explanation.getBoolean("allowed")).isTrue();
        assertThat(explanation.getString("because")).isEqualTo("role of-ivy allows: write config:orders");
        JsonObject all = json(get("/api/v1/access/explain?verb=write&target=config:", ivy));
        assertThat(all.getBoolean("allowed")).isFalse();
        assertThat(all.getBoolean("some")).isTrue();
        assertThat(json(get("/api/v1/access/explain?verb=read&target=orders/pool.max", ivy))
                        .getBoolean("allowed"))
                .isFalse();
        assertThat(get("/api/v1/access/explain?who=ann&verb=read&target=orders", ivy)
                        .statusCode())
                .isEqualTo(403);
        assertProblem(
                get("/api/v1/access/explain?who=nobody-here&verb=read&target=orders", admin),
                404,
                "not-found",
                "'nobody-here'");
    }
}
