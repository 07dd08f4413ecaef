package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.RequiredPermission;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each request says who sends it, and gets what its sender may have. */
class AccessTest extends AuthenticatedServerTestBase {
    /** Every operation there is, with its address filled in. */
    private HttpResponse<String> call(Endpoint endpoint, String who) {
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
        return call(endpoint.method(), path + query, "{}", "Authorization", who);
    }

    @Test
    @Tag("access-28")
    @Tag("access-48")
    void who_has_no_right_gets_nothing_by_any_operation() {
        String nobody = somebody("zoe");
        for (Endpoint endpoint : ApiOperations.ALL) {
            HttpResponse<String> answer = call(endpoint, nobody);
            assertThat(answer.body())
                    .as(endpoint.method() + " " + endpoint.template())
                    .doesNotContain("secret-url", "billing", "pbkdf2", "\"17\"", "\"orders\"");
            if (endpoint.permission().kind() == RequiredPermission.Coverage.ALL
                    || endpoint.permission().kind() == RequiredPermission.Coverage.SOME) {
                assertThat(answer.statusCode()).as(endpoint.template()).isEqualTo(403);
            }
        }
    }

    @Test
    @Tag("access-10")
    void who_does_not_say_who_he_is_is_asked_to_sign_in() {
        for (Endpoint endpoint : ApiOperations.ALL) {
            if (endpoint.permission().kind() != RequiredPermission.Coverage.NOTHING) {
                HttpResponse<String> answer = call(endpoint, "");
                assertThat(answer.statusCode())
                        .as(endpoint.method() + " " + endpoint.template())
                        .isEqualTo(401);
                assertThat(json(answer).getString("type")).isEqualTo("urn:latchkey:problem:sign-in-required");
            }
        }
        assertThat(get("/api/v1/namespaces", basic("ann", "wrong horse")).statusCode())
                .isEqualTo(401);
        assertThat(json(get("/api/v1/namespaces", basic("nobody", PASSWORD))).getString("detail"))
                .isEqualTo(json(get("/api/v1/namespaces", basic("ann", "wrong horse")))
                        .getString("detail"));
    }

    /** Whoever writes an address in another way, or claims to be a server, is asked all the same. */
    @Test
    @Tag("access-54")
    void no_spelling_and_no_header_is_a_way_around() {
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
            HttpResponse<String> answer = call(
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
            assertThat(answer.statusCode()).as(path).isBetween(400, 499);
            assertThat(answer.body()).as(path).doesNotContain("\"17\"");
        }
    }

    @Test
    @Tag("access-24")
    @Tag("access-48")
    void lists_show_what_one_may_read_and_no_more() {
        String dan = somebody("dan", "read orders/db/");
        assertThat(json(get("/api/v1/namespaces", dan)).encode())
                .contains("orders")
                .doesNotContain("billing");
        assertThat(json(get("/api/v1/namespaces/orders/keys", dan)).encode())
                .contains("db/url")
                .doesNotContain("pool.max");
        assertThat(get("/api/v1/namespaces/orders/keys/db/url", dan).statusCode())
                .isEqualTo(200);
        HttpResponse<String> refused = get("/api/v1/namespaces/orders/keys/pool.max", dan);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(json(refused).getString("detail"))
                .isEqualTo("no rule of dan (of-dan) allows: read config:orders/pool.max");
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
    void what_a_change_says_of_its_author_is_proved() {
        String eva = somebody("eva", "read orders/", "write orders/");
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
    void nobody_gives_what_he_does_not_have() {
        String fay = somebody("fay", "read orders/");
        JsonObject wish = new JsonObject().put("name", "mine").put("roles", new JsonArray(List.of("editor")));
        assertThat(post("/api/v1/access/tokens", wish, fay).statusCode()).isEqualTo(403);
        JsonObject own = new JsonObject().put("name", "mine").put("roles", new JsonArray(List.of("of-fay")));
        assertThat(post("/api/v1/access/tokens", own, fay).statusCode()).isEqualTo(201);
    }

    @Test
    void the_role_of_those_who_have_not_signed_in_gets_back_its_rules() {
        String anonymous = "/api/v1/access/roles/anonymous";
        String before = get("/api/v1/access/roles", admin).body();
        JsonObject fewer = new JsonObject().put("rules", new JsonArray(List.of("read config:")));
        assertThat(put(anonymous, fewer, admin).statusCode()).isEqualTo(200);
        assertThat(get("/api/v1/access/roles", admin).body()).isNotEqualTo(before);
        assertThat(call(HttpMethod.DELETE, anonymous, "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);
        assertThat(get("/api/v1/access/roles", admin).body()).isEqualTo(before);
        HttpResponse<String> again = call(HttpMethod.DELETE, anonymous, "", "Authorization", admin);
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(json(again).getString("detail")).contains("already has its default rules");
    }

    @Test
    @Tag("access-13")
    void the_last_administrator_stays() {
        for (HttpResponse<String> refused : List.of(
                call(HttpMethod.DELETE, USERS + "ann", "", "Authorization", admin),
                put(USERS + "ann", new JsonObject().put("roles", new JsonArray()), admin),
                put(USERS + "ann", new JsonObject().put("disabled", true), admin))) {
            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(json(refused).getString("detail"))
                    .contains("at least one administrator with a password must remain");
        }
    }

    @Test
    @Tag("access-27")
    void users_and_hashes_are_not_in_the_tree_that_one_sees() {
        for (String path : List.of("/latchkey/access", "/latchkey/access/users", "/latchkey/access/users/ann")) {
            HttpResponse<String> refused = get("/api/v1/tree?path=" + path, admin);
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.body()).doesNotContain("pbkdf2");
        }
    }

    @Test
    @Tag("access-53")
    void the_audit_trail_names_people_and_no_secrets() {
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

    private List<String> trail(String query) {
        return json(get("/api/v1/access/audit" + query, admin)).getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .map(record -> record.getString("action") + " " + record.getString("target"))
                .toList();
    }

    @Test
    void the_audit_trail_is_asked_by_key_action_and_time() {
        String api = "/api/v1/namespaces/trail";
        for (String key : List.of("db/url", "db/user", "dbx")) {
            call(HttpMethod.PUT, api + "/keys/" + key, "1", "Authorization", admin);
        }
        call(HttpMethod.DELETE, api + "/keys/db/url", "", "Authorization", admin);
        put(api + "/settings", new JsonObject().put("description", "ours"), admin);

        assertThat(trail("?key=trail/db/url"))
                .containsExactly("delete config:trail/db/url", "make config:trail/db/url");
        assertThat(trail("?key=trail/db/"))
                .containsExactly("delete config:trail/db/url", "make config:trail/db/user", "make config:trail/db/url");
        assertThat(trail("?key=trail")).contains("make settings config:trail", "make config:trail/dbx");
        assertThat(trail("?key=trail&action=delete")).containsExactly("delete config:trail/db/url");
        long deletedMs = json(get("/api/v1/access/audit?key=trail&action=delete", admin))
                .getJsonArray("records")
                .getJsonObject(0)
                .getLong("timeMs");
        assertThat(trail("?key=trail&until=" + deletedMs)).contains("delete config:trail/db/url");
        assertThat(trail("?key=trail&until=" + (deletedMs - 1))).doesNotContain("delete config:trail/db/url");
        assertThat(get("/api/v1/access/audit?until=now", admin).body())
                .contains("until must be a Unix time in milliseconds");
    }

    @Test
    void a_decision_is_explained() {
        String ivy = somebody("ivy", "write orders/");
        JsonObject told = json(get("/api/v1/access/explain?who=ivy&verb=write&target=orders/pool.max", admin));
        assertThat(told.getBoolean("allowed")).isTrue();
        assertThat(told.getString("because")).isEqualTo("role of-ivy allows: write config:orders");
        JsonObject all = json(get("/api/v1/access/explain?verb=write&target=config:", ivy));
        assertThat(all.getBoolean("allowed")).isFalse();
        assertThat(all.getBoolean("some")).isTrue();
        assertThat(json(get("/api/v1/access/explain?verb=read&target=orders/pool.max", ivy))
                        .getBoolean("allowed"))
                .isFalse();
        assertThat(get("/api/v1/access/explain?who=ann&verb=read&target=orders", ivy)
                        .statusCode())
                .isEqualTo(403);
        assertThat(get("/api/v1/access/explain?who=nobody-here&verb=read&target=orders", admin)
                        .body())
                .contains("'nobody-here' is neither a user nor the ID of a valid access token");
    }
}
