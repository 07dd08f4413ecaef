package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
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

/** What ends with a token, a password or a user, and what goes on. */
class CredentialRevocationTest extends AuthenticatedServerTestBase {
    private static final String TOKENS = "/api/v1/access/tokens";

    private JsonObject make(String who, JsonObject wish) {
        HttpResponse<String> made = post(TOKENS, wish.put("name", "app"), who);
        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        return json(made);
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

    private void forget(JsonObject token, String field) {
        String path = "/latchkey/access/tokens/" + token.getString("id");
        JsonObject data = new JsonObject(Buffer.buffer(Objects.requireNonNull(
                Objects.requireNonNull(server.tree().node(path)).data())));
        assertThat(data.remove(field)).isNotNull();
        server.submit(new Request.SetData(path, data.toBuffer().getBytes(), Request.ANY_VERSION));
    }

    @Test
    void what_a_token_has_made_ends_with_it_also_if_an_earlier_release_has_stored_it() {
        JsonObject first = make(admin, roles("viewer"));
        JsonObject second = make(bearer(first), roles("viewer"));
        JsonObject third = make(bearer(second), roles("viewer"));
        JsonObject other = make(admin, roles("viewer"));
        assertThat(second.getString("endsWith")).isEqualTo(first.getString("id"));
        forget(second, "source");
        HttpRequest open = server.request("/api/v1/namespaces/orders/events")
                .header("Authorization", bearer(third))
                .build();
        Stream<String> stream =
                server.client().sendAsync(open, BodyHandlers.ofLines()).join().body();
        assertThat(revoke(first)).isEqualTo(204);
        assertThat(stream.reduce("", String::concat)).contains("the access token was revoked");
        assertThat(List.of(status(second), status(third), status(other))).containsExactly(401, 401, 200);
    }

    @Test
    void a_lock_passes_on_when_the_token_ends_that_has_made_that_of_its_holder() throws Exception {
        somebody("locker", "lock orders/");
        JsonObject first = make(admin, roles("of-locker"));
        JsonObject second = make(bearer(first), roles("of-locker"));
        JsonObject other = make(admin, roles("of-locker"));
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
    void a_new_password_ends_the_logins_of_its_user_and_no_application() {
        String ned = somebody("ned", "read orders/");
        JsonObject login = make(ned, personal());
        JsonObject madeByLogin = make(bearer(login), personal());
        JsonObject application = make(bearer(login), roles("of-ned"));
        JsonObject change = new JsonObject().put("old", PASSWORD).put("new", "another horse");
        assertThat(put("/api/v1/access/me/password", change, ned).statusCode()).isEqualTo(204);
        assertThat(List.of(status(login), status(madeByLogin), status(application)))
                .containsExactly(401, 401, 200);

        JsonObject next = make(basic("ned", "another horse"), personal());
        assertThat(put(USERS + "ned", new JsonObject().put("password", PASSWORD), admin)
                        .statusCode())
                .isEqualTo(200);
        assertThat(List.of(status(next), status(application))).containsExactly(401, 200);
    }

    @Test
    void who_logs_out_leaves_his_applications_running() {
        String lou = somebody("lou", "read orders/");
        JsonObject login = make(lou, personal());
        JsonObject second = make(bearer(login), personal());
        JsonObject application = make(bearer(login), roles("of-lou"));
        assertThat(revoke(login)).isEqualTo(204);
        assertThat(List.of(status(login), status(second), status(application))).containsExactly(401, 401, 200);
    }

    @Test
    void who_comes_back_signs_in_again() {
        for (String way : List.of("disabled", "removed")) {
            JsonObject login = make(somebody("pia", "read orders/"), personal());
            if (way.equals("disabled")) {
                put(USERS + "pia", new JsonObject().put("disabled", true), admin);
                put(USERS + "pia", new JsonObject().put("disabled", false), admin);
            } else {
                call(HttpMethod.DELETE, USERS + "pia", "", "Authorization", admin);
            }
            String again = somebody("pia", "read orders/");
            assertThat(status(login)).as(way).isEqualTo(401);
            assertThat(get("/api/v1/namespaces", again).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void who_goes_leaves_tokens_that_are_told_and_can_be_revoked_with_him() {
        String rob = somebody("rob", "read orders/");
        JsonObject kept = make(rob, roles("of-rob"));
        JsonObject byKept = make(bearer(kept), roles("of-rob"));
        JsonObject disabled = json(put(USERS + "rob", new JsonObject().put("disabled", true), admin));
        assertThat(disabled.getJsonArray("tokens").encode())
                .contains(kept.getString("id"), byKept.getString("id"), "\"name\":\"app\"");
        assertThat(status(kept)).isEqualTo(200);
        disabled = json(put(USERS + "rob?withTokens=true", new JsonObject().put("disabled", true), admin));
        assertThat(disabled.getJsonArray("tokens")).isEmpty();
        assertThat(List.of(status(kept), status(byKept))).containsExactly(401, 401);

        JsonObject more = make(somebody("sam", "read orders/"), roles("of-sam"));
        assertThat(call(HttpMethod.DELETE, USERS + "sam?withTokens=yes", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(400);
        assertThat(call(HttpMethod.DELETE, USERS + "sam?withTokens=true", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);
        assertThat(status(more)).isEqualTo(401);
    }

    @Test
    void a_token_never_may_more_than_the_one_that_made_it() {
        String roles = "/api/v1/access/roles/";
        for (String role : List.of("wide", "small")) {
            put(roles + role, new JsonObject().put("rules", new JsonArray(List.of("read orders/"))), admin);
        }
        JsonObject maker = make(admin, roles("wide", "small"));
        JsonObject made = make(bearer(maker), roles("small"));
        put(
                roles + "small",
                new JsonObject().put("rules", new JsonArray(List.of("read orders/", "read billing/"))),
                admin);
        String rate = "/api/v1/namespaces/billing/keys/rate";
        String max = "/api/v1/namespaces/orders/keys/pool.max";
        assertThat(get(rate, bearer(made)).statusCode()).as("so may its maker").isEqualTo(200);

        JsonObject other = make(admin, roles("wide"));
        put(roles + "small", new JsonObject().put("rules", new JsonArray(List.of("read orders/"))), admin);
        JsonObject narrow = make(bearer(other), roles("small"));
        put(
                roles + "small",
                new JsonObject().put("rules", new JsonArray(List.of("read orders/", "read billing/"))),
                admin);
        assertThat(get(rate, bearer(narrow)).statusCode()).isEqualTo(403);
        assertThat(get(max, bearer(narrow)).statusCode()).isEqualTo(200);
        put(roles + "wide", new JsonObject().put("rules", new JsonArray()), admin);
        assertThat(get(max, bearer(narrow)).statusCode()).isEqualTo(403);
        assertThat(get(max, bearer(made)).statusCode()).isEqualTo(200);
    }

    @Test
    void no_token_outlives_the_one_that_has_made_it() {
        long hourMs = TimeUnit.HOURS.toMillis(1);
        JsonObject own = make(admin, roles("viewer").put("expiresInMs", hourMs));
        assertThat(own.getBoolean("limited")).isFalse();
        JsonObject without = make(bearer(own), roles("viewer"));
        assertThat(without.getLong("expiresMs")).isEqualTo(own.getLong("expiresMs"));
        assertThat(without.getBoolean("limited")).isTrue();
        HttpResponse<String> longer =
                post(TOKENS, roles("viewer").put("name", "app").put("expiresInMs", 2 * hourMs), bearer(own));
        assertThat(longer.statusCode()).isEqualTo(409);
        long longestMs = json(longer).getLong("longestMs");
        assertThat(json(longer).getString("detail")).contains("at most " + longestMs);
        assertThat(make(bearer(own), roles("viewer").put("expiresInMs", longestMs))
                        .getLong("expiresMs"))
                .isLessThanOrEqualTo(own.getLong("expiresMs"));
        JsonObject shorter = make(bearer(own), roles("viewer").put("expiresInMs", hourMs / 2));
        assertThat(shorter.getLong("expiresMs")).isLessThan(own.getLong("expiresMs"));
        assertThat(shorter.getBoolean("limited")).isFalse();

        JsonObject login = make(admin, personal().put("expiresInMs", hourMs));
        assertThat(make(bearer(login), personal()).getLong("expiresMs")).isEqualTo(login.getLong("expiresMs"));
        assertThat(make(bearer(login), roles("viewer")).getLong("expiresMs"))
                .as("what a user makes for an application")
                .isGreaterThan(login.getLong("expiresMs"));
        JsonObject endless = make(bearer(own), roles("viewer").put("neverExpires", true));
        assertThat(endless.getLong("expiresMs")).isEqualTo(own.getLong("expiresMs"));
    }

    /** Programs of earlier releases say no time, or 0, where they want none. */
    @Test
    @Tag("access-56")
    void a_token_ends_after_a_year_unless_its_maker_wants_none() {
        for (JsonObject wish : List.of(roles("viewer"), roles("viewer").put("expiresInMs", 0))) {
            JsonObject made = make(admin, wish);
            assertThat(made.getLong("expiresMs") - made.getLong("madeMs")).isEqualTo(TimeUnit.DAYS.toMillis(365));
        }
        JsonObject endless = make(admin, roles("viewer").put("neverExpires", true));
        assertThat(endless.getLong("expiresMs")).isNull();
        JsonObject both =
                roles("viewer").put("name", "app").put("neverExpires", true).put("expiresInMs", 5);
        assertThat(json(post(TOKENS, both, admin)).getString("detail")).contains("mutually exclusive");
        assertThat(get(TOKENS + "?neverExpires=true", admin).body())
                .contains(endless.getString("id"))
                .doesNotContain("\"expiresMs\":1");
    }

    /** Whoever signs in by a password can come back with it, and begins anew. */
    @Test
    @Tag("access-64")
    void an_administrator_ends_all_that_somebody_has_in_one_step() throws Exception {
        String max = somebody("max", "read orders/", "lock orders/");
        String other = somebody("mia", "lock orders/");
        JsonObject login = make(max, personal());
        JsonObject application = make(max, roles("of-max"));
        JsonObject credentials = new JsonObject().put("user", "max").put("password", PASSWORD);
        String cookie = server.post("/api/v1/access/sign-in", credentials)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        int port = server.clientPort();
        try (LockClient holder = byPassword(port, "max");
                LockClient next = byPassword(port, "mia");
                LockLease lease = holder.lock("orders/18").acquire()) {
            assertThat(post(USERS + "max/sign-out", new JsonObject(), max).statusCode())
                    .isEqualTo(403);
            HttpResponse<String> done = post(USERS + "max/sign-out", new JsonObject(), admin);
            assertThat(done.statusCode()).as(done.body()).isEqualTo(200);
            assertThat(done.body()).as("what goes on").contains(application.getString("id"));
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

    private static LockClient byPassword(int port, String name) {
        return LockClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                .credentials(name, PASSWORD)
                .sessionTimeout(Duration.ofSeconds(40))
                .build());
    }

    @Test
    @Tag("access-58")
    void tokens_that_nobody_may_need_are_found() {
        String zed = somebody("zed", "read orders/");
        JsonObject left = make(zed, roles("of-zed"));
        JsonObject used = make(admin, roles("viewer"));
        try (StandaloneHttpServer part = new StandaloneHttpServer(StandaloneHttpServer.USUAL, server.engine())) {
            assertThat(part.send(part.request("/api/v1/namespaces").header("Authorization", bearer(used)))
                            .statusCode())
                    .isEqualTo(200);
            part.writeNotes();
        }
        put(USERS + "zed", new JsonObject().put("disabled", true), admin);
        JsonObject gone = json(get(TOKENS + "?makerGone=true", admin));
        assertThat(gone.encode()).contains(left.getString("id")).doesNotContain(used.getString("id"));
        assertThat(json(get(TOKENS + "?unusedDays=90", admin)).getJsonArray("tokens"))
                .as("uses are noted since today")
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
