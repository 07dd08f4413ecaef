package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.zab.tree.Request;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is revoked together with a token, a password or a user, and what stays valid. */
@Tag("e2e")
class CredentialRevocationTest extends AuthenticatedServerTestBase {
    private static final String TOKENS = "/api/v1/access/tokens";

    private JsonObject createToken(String authorization, JsonObject requestBody) {
        HttpResponse<String> created = post(TOKENS, requestBody.put("name", "app"), authorization);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return json(created);
    }

    private static JsonObject roles(String... roles) {
        return new JsonObject().put("roles", new JsonArray(List.of(roles)));
    }

    private static JsonObject personal() {
        return new JsonObject().put("personal", true);
    }

    private static String bearer(JsonObject token) {
        return "Bearer " + token.getString("token");
    }

    private int status(JsonObject token) {
        return get("/api/v1/namespaces", bearer(token)).statusCode();
    }

    private int revoke(JsonObject token) {
        return call(HttpMethod.DELETE, TOKENS + "/" + token.getString("id"), "", "Authorization", admin)
                .statusCode();
    }

    private void removeStoredField(JsonObject token, String field) {
        String path = "/latchkey/access/tokens/" + token.getString("id");
        JsonObject data = new JsonObject(Buffer.buffer(Objects.requireNonNull(
                Objects.requireNonNull(server.tree().node(path)).data())));
        assertThat(data.remove(field)).isNotNull();
        server.submit(new Request.SetData(path, data.toBuffer().getBytes(), Request.ANY_VERSION));
    }

    @Test
    void revoking_a_token_revokes_its_descendants_including_legacy_records() {
        JsonObject first = createToken(admin, roles("viewer"));
        JsonObject second = createToken(bearer(first), roles("viewer"));
        JsonObject third = createToken(bearer(second), roles("viewer"));
        JsonObject other = createToken(admin, roles("viewer"));
        assertThat(second.getString("endsWith")).isEqualTo(first.getString("id"));
        removeStoredField(second, "source");
        HttpRequest open = server.request("/api/v1/namespaces/orders/events")
                .header("Authorization", bearer(third))
                .build();
        Stream<String> stream =
                server.client().sendAsync(open, BodyHandlers.ofLines()).join().body();
        assertThat(revoke(first)).isEqualTo(204);
        assertThat(stream.reduce("", String::concat))
                .contains("sign-in-required", "token was revoked", "\"reason\":\"revoked\"");
        assertThat(List.of(status(second), status(third), status(other))).containsExactly(401, 401, 200);
    }

    @Test
    void revoking_the_parent_of_the_holders_token_releases_the_lock() throws Exception {
        createUserWithRules("locker", "lock orders/");
        JsonObject first = createToken(admin, roles("of-locker"));
        JsonObject second = createToken(bearer(first), roles("of-locker"));
        JsonObject other = createToken(admin, roles("of-locker"));
        int port = server.clientPort();
        try (LockClient holder = connect(port, second);
                LockClient next = connect(port, other);
                LockLease lease = holder.lock("orders/17").acquire()) {
            assertThat(revoke(first)).isEqualTo(204);
            next.lock("orders/17").acquire().close();
            assertThat(lease.lost().toCompletableFuture().join()).isNotNull();
        }
    }

    private static LockClient connect(int port, JsonObject token) {
        return LockClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                .token(token.getString("token"))
                .sessionTimeout(Duration.ofSeconds(40))
                .build());
    }

    @Test
    void password_change_revokes_personal_tokens_but_not_application_tokens() {
        String ned = createUserWithRules("ned", "read orders/");
        JsonObject login = createToken(ned, personal());
        JsonObject derivedLogin = createToken(bearer(login), personal());
        JsonObject application = createToken(bearer(login), roles("of-ned"));
        JsonObject change = new JsonObject().put("old", PASSWORD).put("new", "another horse");
        assertThat(put("/api/v1/access/me/password", change, ned).statusCode()).isEqualTo(204);
        assertThat(List.of(status(login), status(derivedLogin), status(application)))
                .containsExactly(401, 401, 200);

        JsonObject next = createToken(basic("ned", "another horse"), personal());
        assertThat(put(USERS + "ned", new JsonObject().put("password", PASSWORD), admin)
                        .statusCode())
                .isEqualTo(200);
        assertThat(List.of(status(next), status(application))).containsExactly(401, 200);
    }

    @Test
    void logout_revokes_derived_personal_tokens_but_not_application_tokens() {
        String lou = createUserWithRules("lou", "read orders/");
        JsonObject login = createToken(lou, personal());
        JsonObject second = createToken(bearer(login), personal());
        JsonObject application = createToken(bearer(login), roles("of-lou"));
        assertThat(revoke(login)).isEqualTo(204);
        assertThat(List.of(status(login), status(second), status(application))).containsExactly(401, 401, 200);
    }

    @Test
    void reenabling_or_recreating_a_user_does_not_revive_personal_tokens() {
        for (String removal : List.of("disabled", "removed")) {
            JsonObject login = createToken(createUserWithRules("pia", "read orders/"), personal());
            if (removal.equals("disabled")) {
                put(USERS + "pia", new JsonObject().put("disabled", true), admin);
                put(USERS + "pia", new JsonObject().put("disabled", false), admin);
            } else {
                call(HttpMethod.DELETE, USERS + "pia", "", "Authorization", admin);
            }
            String again = createUserWithRules("pia", "read orders/");
            assertThat(status(login)).as(removal).isEqualTo(401);
            assertThat(get("/api/v1/namespaces", again).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void disabled_users_application_tokens_are_listed_and_optionally_revoked() {
        String rob = createUserWithRules("rob", "read orders/");
        JsonObject kept = createToken(rob, roles("of-rob"));
        JsonObject derived = createToken(bearer(kept), roles("of-rob"));
        JsonObject disabled = json(put(USERS + "rob", new JsonObject().put("disabled", true), admin));
        assertThat(disabled.getJsonArray("tokens").encode())
                .contains(kept.getString("id"), derived.getString("id"), "\"name\":\"app\"");
        assertThat(status(kept)).isEqualTo(200);
        disabled = json(put(USERS + "rob?withTokens=true", new JsonObject().put("disabled", true), admin));
        assertThat(disabled.getJsonArray("tokens")).isEmpty();
        assertThat(List.of(status(kept), status(derived))).containsExactly(401, 401);

        JsonObject more = createToken(createUserWithRules("sam", "read orders/"), roles("of-sam"));
        assertThat(call(HttpMethod.DELETE, USERS + "sam?withTokens=yes", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(400);
        assertThat(call(HttpMethod.DELETE, USERS + "sam?withTokens=true", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);
        assertThat(status(more)).isEqualTo(401);
    }

    @Test
    void derived_token_never_has_more_permissions_than_its_parent() {
        String roles = "/api/v1/access/roles/";
        for (String role : List.of("wide", "small")) {
            put(roles + role, new JsonObject().put("rules", new JsonArray(List.of("read orders/"))), admin);
        }
        JsonObject parent = createToken(admin, roles("wide", "small"));
        JsonObject created = createToken(bearer(parent), roles("small"));
        put(
                roles + "small",
                new JsonObject().put("rules", new JsonArray(List.of("read orders/", "read billing/"))),
                admin);
        String rate = "/api/v1/namespaces/billing/keys/rate";
        String max = "/api/v1/namespaces/orders/keys/pool.max";
        assertThat(get(rate, bearer(created)).statusCode())
                .as("the token's creator also has this permission")
                .isEqualTo(200);

        JsonObject other = createToken(admin, roles("wide"));
        put(roles + "small", new JsonObject().put("rules", new JsonArray(List.of("read orders/"))), admin);
        JsonObject narrow = createToken(bearer(other), roles("small"));
        put(
                roles + "small",
                new JsonObject().put("rules", new JsonArray(List.of("read orders/", "read billing/"))),
                admin);
        assertThat(get(rate, bearer(narrow)).statusCode()).isEqualTo(403);
        assertThat(get(max, bearer(narrow)).statusCode()).isEqualTo(200);
        put(roles + "wide", new JsonObject().put("rules", new JsonArray()), admin);
        assertThat(get(max, bearer(narrow)).statusCode()).isEqualTo(403);
        assertThat(get(max, bearer(created)).statusCode()).isEqualTo(200);
    }

    @Test
    void derived_token_cannot_outlive_its_parent() {
        long hourMs = TimeUnit.HOURS.toMillis(1);
        JsonObject own = createToken(admin, roles("viewer").put("expiresInMs", hourMs));
        assertThat(own.getBoolean("limited")).isFalse();
        JsonObject without = createToken(bearer(own), roles("viewer"));
        assertThat(without.getLong("expiresMs")).isEqualTo(own.getLong("expiresMs"));
        assertThat(without.getBoolean("limited")).isTrue();
        HttpResponse<String> longer =
                post(TOKENS, roles("viewer").put("name", "app").put("expiresInMs", 2 * hourMs), bearer(own));
        assertThat(longer.statusCode()).isEqualTo(409);
        long longestMs = json(longer).getLong("longestMs");
        assertThat(json(longer).getString("detail")).contains("at most " + longestMs);
        assertThat(createToken(bearer(own), roles("viewer").put("expiresInMs", longestMs))
                        .getLong("expiresMs"))
                .isLessThanOrEqualTo(own.getLong("expiresMs"));
        JsonObject shorter = createToken(bearer(own), roles("viewer").put("expiresInMs", hourMs / 2));
        assertThat(shorter.getLong("expiresMs")).isLessThan(own.getLong("expiresMs"));
        assertThat(shorter.getBoolean("limited")).isFalse();

        JsonObject login = createToken(admin, personal().put("expiresInMs", hourMs));
        assertThat(createToken(bearer(login), personal()).getLong("expiresMs")).isEqualTo(login.getLong("expiresMs"));
        assertThat(createToken(bearer(login), roles("viewer")).getLong("expiresMs"))
                .as("an application token may outlive the login")
                .isGreaterThan(login.getLong("expiresMs"));
        JsonObject nonExpiring = createToken(bearer(own), roles("viewer").put("neverExpires", true));
        assertThat(nonExpiring.getLong("expiresMs")).isEqualTo(own.getLong("expiresMs"));
    }

    @Test
    @Tag("access-56")
    void token_expires_after_a_year_unless_never_expires_is_set() {
        for (JsonObject requestBody : List.of(roles("viewer"), roles("viewer").put("expiresInMs", 0))) {
            JsonObject created = createToken(admin, requestBody);
            assertThat(created.getLong("expiresMs") - created.getLong("madeMs")).isEqualTo(TimeUnit.DAYS.toMillis(365));
        }
        JsonObject nonExpiring = createToken(admin, roles("viewer").put("neverExpires", true));
        assertThat(nonExpiring.getLong("expiresMs")).isNull();
        JsonObject both =
                roles("viewer").put("name", "app").put("neverExpires", true).put("expiresInMs", 5);
        assertThat(json(post(TOKENS, both, admin)).getString("detail")).contains("mutually exclusive");
        assertThat(get(TOKENS + "?neverExpires=true", admin).body())
                .contains(nonExpiring.getString("id"))
                .doesNotContain("\"expiresMs\":1");
    }

    /** A user with a password can sign in again afterward. */
    @Test
    @Tag("access-64")
    void sign_out_revokes_a_users_sessions_cookies_and_personal_tokens() throws Exception {
        String max = createUserWithRules("max", "read orders/", "lock orders/");
        String other = createUserWithRules("mia", "lock orders/");
        JsonObject login = createToken(max, personal());
        JsonObject application = createToken(max, roles("of-max"));
        JsonObject credentials = new JsonObject().put("user", "max").put("password", PASSWORD);
        String cookie = server.post("/api/v1/access/sign-in", credentials)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        int port = server.clientPort();
        try (LockClient holder = connectWithPassword(port, "max");
                LockClient next = connectWithPassword(port, "mia");
                LockLease lease = holder.lock("orders/18").acquire()) {
            assertThat(post(USERS + "max/sign-out", new JsonObject(), max).statusCode())
                    .isEqualTo(403);
            HttpResponse<String> done = post(USERS + "max/sign-out", new JsonObject(), admin);
            assertThat(done.statusCode()).as(done.body()).isEqualTo(200);
            assertThat(done.body()).as("tokens that remain valid").contains(application.getString("id"));
            next.lock("orders/18").acquire().close();
            assertThat(lease.lost().toCompletableFuture().join()).isNotNull();
        }
        HttpRequest.Builder browser =
                server.request("/api/v1/namespaces").header("Cookie", cookie.substring(0, cookie.indexOf(';')));
        assertThat(server.send(browser).statusCode()).isEqualTo(401);
        assertThat(List.of(status(login), status(application))).containsExactly(401, 200);
        assertThat(get("/api/v1/namespaces", max).statusCode()).isEqualTo(200);

        JsonObject everything = new JsonObject().put("disable", true).put("withTokens", true);
        assertThat(post(USERS + "max/sign-out", everything, admin).statusCode()).isEqualTo(200);
        assertThat(status(application)).isEqualTo(401);
        assertThat(get("/api/v1/namespaces", max).statusCode()).isEqualTo(401);
        assertThat(get("/api/v1/namespaces", other).statusCode()).isEqualTo(200);
        assertThat(post(USERS + "nobody-here/sign-out", everything, admin).statusCode())
                .isEqualTo(404);
        assertThat(post(USERS + "ann/sign-out", everything, admin).statusCode())
                .as("the last administrator")
                .isEqualTo(409);
    }

    private static LockClient connectWithPassword(int port, String name) {
        return LockClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                .credentials(name, PASSWORD)
                .sessionTimeout(Duration.ofSeconds(40))
                .build());
    }

    @Test
    @Tag("access-58")
    void token_list_reports_orphaned_tokens_and_last_use() {
        String zed = createUserWithRules("zed", "read orders/");
        JsonObject left = createToken(zed, roles("of-zed"));
        JsonObject used = createToken(admin, roles("viewer"));
        try (StandaloneHttpServer standalone =
                new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, server.engine())) {
            assertThat(standalone
                            .send(standalone.request("/api/v1/namespaces").header("Authorization", bearer(used)))
                            .statusCode())
                    .isEqualTo(200);
            standalone.flushRecords();
        }
        put(USERS + "zed", new JsonObject().put("disabled", true), admin);
        assertThat(json(get(TOKENS + "?orphaned=true", admin)).encode())
                .contains(left.getString("id"))
                .doesNotContain(used.getString("id"));
        assertThat(get(TOKENS + "?makerGone=true", admin).statusCode())
                .as("an unknown filter must not list every token")
                .isEqualTo(400);
        assertThat(json(get(TOKENS + "?unusedDays=90", admin)).getJsonArray("tokens"))
                .as("usage tracking started today")
                .isEmpty();
        long today = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(2);
        JsonObject listed = json(get(TOKENS, admin)).getJsonArray("tokens").stream()
                .map(JsonObject.class::cast)
                .filter(token -> token.getString("id").equals(used.getString("id")))
                .findFirst()
                .orElseThrow();
        assertThat(listed.getLong("lastUsedMs")).isGreaterThan(today);
    }
}
