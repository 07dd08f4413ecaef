package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How users and applications authenticate, and what ends when a credential becomes invalid. */
class SignInTest extends AuthenticatedServerTestBase {
    @Test
    void a_token_works_until_it_is_revoked() {
        JsonObject requestBody =
                new JsonObject().put("name", "billing-app").put("roles", new JsonArray(List.of("service")));
        HttpResponse<String> created = post("/api/v1/access/tokens", requestBody, admin);
        assertThat(created.statusCode()).isEqualTo(201);
        String token = "Bearer " + json(created).getString("token");
        assertThat(get("/api/v1/namespaces/billing/keys/rate", token).body()).contains("billing-rate");
        assertThat(put("/api/v1/namespaces/billing/keys/rate", new JsonObject(), token)
                        .statusCode())
                .isEqualTo(403);
        assertThat(get("/api/v1/access/tokens", admin).body())
                .contains("billing-app")
                .doesNotContain(json(created).getString("token"));
        String id = json(created).getString("id");
        assertThat(call(HttpMethod.DELETE, "/api/v1/access/tokens/" + id, "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);
        HttpResponse<String> rejected = get("/api/v1/namespaces/billing/keys/rate", token);
        assertThat(rejected.statusCode()).isEqualTo(401);
        assertThat(json(rejected).getString("detail")).contains("token " + id).contains("revoked");
    }

    /** As Prometheus scrapes them. */
    @Test
    void metrics_require_a_token_with_the_viewer_role() {
        for (String role : List.of("viewer", "service")) {
            JsonObject requestBody =
                    new JsonObject().put("name", "prometheus").put("roles", new JsonArray(List.of(role)));
            String token = "Bearer "
                    + json(post("/api/v1/access/tokens", requestBody, admin)).getString("token");
            assertThat(get("/metrics", token).statusCode()).isEqualTo(role.equals("viewer") ? 200 : 403);
        }
        assertThat(call(HttpMethod.GET, "/metrics", "").statusCode()).isEqualTo(401);
    }

    private int guess(String name, String password, String address) {
        return call(
                        HttpMethod.GET,
                        "/api/v1/namespaces",
                        "",
                        "Authorization",
                        basic(name, password),
                        "X-Forwarded-For",
                        address)
                .statusCode();
    }

    @Test
    @Tag("access-11")
    @Tag("access-52")
    void password_guessing_is_throttled_without_locking_out_the_owner() {
        createUserWithRules("una", "read orders/");
        List<Integer> statuses = IntStream.range(0, 200)
                .mapToObj(i -> guess("una", "horse " + i, "192.0.2.66"))
                .toList();
        // A delay can elapse before any guess, so FailedSignInTest checks individual attempts at a fixed time.
        assertThat(statuses).startsWith(401).contains(429);
        assertThat(statuses.stream().filter(status -> status == 401))
                .as("passwords that were verified")
                .hasSizeLessThan(20);
        assertThat(guess("una", PASSWORD, "192.0.2.1"))
                .as("from the user's usual address")
                .isEqualTo(200);
    }

    @Test
    void token_can_revoke_itself_but_not_other_tokens() {
        JsonObject requestBody = new JsonObject().put("name", "a").put("roles", new JsonArray(List.of("viewer")));
        JsonObject one = json(post("/api/v1/access/tokens", requestBody, admin));
        JsonObject other = json(post("/api/v1/access/tokens", requestBody, admin));
        String token = "Bearer " + one.getString("token");
        for (JsonObject revoked : List.of(other, one)) {
            assertThat(call(
                                    HttpMethod.DELETE,
                                    "/api/v1/access/tokens/" + revoked.getString("id"),
                                    "",
                                    "Authorization",
                                    token)
                            .statusCode())
                    .isEqualTo(revoked == one ? 204 : 409);
        }
        assertThat(get("/api/v1/namespaces", token).statusCode()).isEqualTo(401);
    }

    @Test
    void personal_token_acts_as_its_user_until_the_user_is_disabled() {
        String lea = createUserWithRules("lea", "read orders/", "write orders/");
        JsonObject requestBody = new JsonObject().put("name", "login").put("personal", true);
        String token = "Bearer "
                + json(post("/api/v1/access/tokens", requestBody, lea)).getString("token");
        assertThat(json(get("/api/v1/access/me", token)).getString("name")).isEqualTo("lea");
        assertThat(json(put("/api/v1/namespaces/orders/keys/lea", new JsonObject(), token))
                        .getString("author"))
                .isEqualTo("lea");
        assertThat(put(USERS + "lea", new JsonObject().put("disabled", true), admin)
                        .statusCode())
                .isEqualTo(200);
        assertThat(get("/api/v1/namespaces", token).statusCode()).isEqualTo(401);
    }

    @Test
    @Tag("access-50")
    void sign_in_sets_a_session_cookie_that_sign_out_invalidates() {
        createUserWithRules("gus", "read orders/");
        JsonObject credentials = new JsonObject().put("user", "gus").put("password", PASSWORD);
        HttpResponse<String> signedIn = server.post("/api/v1/access/sign-in", credentials);
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
        String set = signedIn.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(set).containsIgnoringCase("HttpOnly").contains("SameSite=Strict");
        String cookie = set.substring(0, set.indexOf(';'));
        HttpResponse<String> me =
                server.send(server.request("/api/v1/access/me").header("Cookie", cookie));
        assertThat(json(me).getString("name")).isEqualTo("gus");
        assertThat(server.send(server.request("/api/v1/namespaces").header("Cookie", cookie))
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.post("/api/v1/access/sign-out", new JsonObject(), "Cookie", cookie)
                        .statusCode())
                .isEqualTo(204);
        assertThat(server.send(server.request("/api/v1/namespaces").header("Cookie", cookie))
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void cookie_is_secure_behind_a_tls_terminating_proxy() {
        createUserWithRules("gil", "read orders/");
        JsonObject credentials = new JsonObject().put("user", "gil").put("password", PASSWORD);
        String origin = "https://127.0.0.1:" + server.port();
        String[] proxied = {"Origin", origin, "X-Forwarded-Proto", "https"};
        HttpResponse<String> signedIn = server.post("/api/v1/access/sign-in", credentials, proxied);
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
        assertThat(signedIn.headers().firstValue("Set-Cookie").orElseThrow()).contains("; Secure;");
        HttpResponse<String> plain = server.post("/api/v1/access/sign-in", credentials);
        assertThat(plain.headers().firstValue("Set-Cookie").orElseThrow()).doesNotContain("Secure");
    }

    @Test
    @Tag("access-12")
    @Tag("access-52")
    void password_change_invalidates_the_old_password_and_its_cookies() {
        String hal = createUserWithRules("hal", "read orders/");
        JsonObject credentials = new JsonObject().put("user", "hal").put("password", PASSWORD);
        String set = server.post("/api/v1/access/sign-in", credentials)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        JsonObject mistaken = new JsonObject().put("old", "wrong horse").put("new", "another horse");
        assertThat(json(put("/api/v1/access/me/password", mistaken, hal)).getString("type"))
                .isEqualTo("urn:latchkey:problem:wrong-password");
        JsonObject change = new JsonObject().put("old", PASSWORD).put("new", "another horse");
        assertThat(put("/api/v1/access/me/password", change, hal).statusCode()).isEqualTo(204);
        assertThat(get("/api/v1/namespaces", hal).statusCode()).isEqualTo(401);
        assertThat(server.send(server.request("/api/v1/namespaces")
                                .header("Cookie", set.substring(0, set.indexOf(';'))))
                        .statusCode())
                .isEqualTo(401);
        assertThat(get("/api/v1/namespaces", basic("hal", "another horse")).statusCode())
                .isEqualTo(200);
    }

    @Test
    @Tag("access-48")
    void event_stream_is_filtered_and_closes_when_its_user_is_disabled() throws Exception {
        String jim = createUserWithRules("jim", "read orders/db/");
        HttpRequest open = server.request("/api/v1/namespaces/orders/events")
                .header("Authorization", jim)
                .build();
        try (BufferedReader stream = new BufferedReader(new InputStreamReader(
                server.client().send(open, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8))) {
            put("/api/v1/namespaces/orders/keys/pool.max", new JsonObject(), admin);
            put("/api/v1/namespaces/orders/keys/db/user", new JsonObject(), admin);
            assertThat(next(stream)).contains("db/user").doesNotContain("pool.max");
            put(USERS + "jim", new JsonObject().put("disabled", true), admin);
            assertThat(next(stream)).contains("sign-in-required");
            assertThat(stream.readLine()).isEmpty();
            assertThat(stream.readLine()).as("end of stream").isNull();
        }
    }

    private BufferedReader openHttp1Stream(String authorization) throws Exception {
        HttpRequest open = server.request("/api/v1/namespaces/orders/events")
                .header("Authorization", authorization)
                .build();
        return new BufferedReader(new InputStreamReader(
                server.client().send(open, BodyHandlers.ofInputStream()).body(), StandardCharsets.UTF_8));
    }

    /** An HTTP/1.1 connection stays open after its response ends. */
    @Test
    void closing_a_revoked_http1_stream_does_not_affect_other_streams() throws Exception {
        String vic = createUserWithRules("vic", "read orders/");
        try (BufferedReader ending = openHttp1Stream(vic);
                BufferedReader staying = openHttp1Stream(createUserWithRules("sue", "read orders/"))) {
            put(USERS + "vic", new JsonObject().put("disabled", true), admin);
            assertThat(next(ending)).contains("sign-in-required");
            createUserWithRules("tom", "read orders/"); // all streams are checked again
            put("/api/v1/namespaces/orders/keys/heard", new JsonObject(), admin);
            assertThat(next(staying)).contains("heard");
        }
    }

    private String cookie(String name) {
        JsonObject credentials = new JsonObject().put("user", name).put("password", PASSWORD);
        String set = server.post("/api/v1/access/sign-in", credentials)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        return set.substring(0, set.indexOf(';'));
    }

    @Test
    void signing_out_closes_the_event_streams_of_all_tabs() throws Exception {
        createUserWithRules("nel", "read orders/", "read lock:");
        String cookie = cookie("nel");
        List<Stream<String>> tabs = new ArrayList<>();
        for (String path : List.of("/api/v1/namespaces/orders/events", "/api/v1/locks/events")) {
            HttpRequest open = server.request(path).header("Cookie", cookie).build();
            tabs.add(server.client().send(open, BodyHandlers.ofLines()).body());
        }
        server.post("/api/v1/access/sign-out", new JsonObject(), "Cookie", cookie);
        for (Stream<String> tab : tabs) {
            assertThat(tab.reduce("", String::concat)).contains("sign-in-required", "login has expired");
        }
    }

    @Test
    void idle_browser_session_expires_despite_unattended_requests() {
        createUserWithRules("ola", "read orders/");
        AtomicLong elapsedMs = new AtomicLong();
        long startMs = System.currentTimeMillis();
        Runnable reaper = credentialReaper(
                server, IDLE_MS, () -> startMs + elapsedMs.get(), () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs.get()));
        String cookie = cookie("ola");
        int before = uses();
        assertThat(withCookie(cookie, "Latchkey-Unattended", "true")).isEqualTo(200);
        assertThat(uses()).as("background requests do not count as activity").isEqualTo(before);
        for (int i = 0; i < 3; i++) {
            assertThat(withCookie(cookie, "Accept", "application/json")).isEqualTo(200);
        }
        assertThat(uses())
                .as("activity is not recorded for every request")
                .isBetween(before + 1, before + 2); // one per event loop
        elapsedMs.set(IDLE_MS / 2);
        reaper.run();
        assertThat(withCookie(cookie, "Latchkey-Unattended", "true")).isEqualTo(200);
        elapsedMs.set(2 * IDLE_MS);
        reaper.run();
        assertThat(withCookie(cookie, "Latchkey-Unattended", "true")).isEqualTo(401);
    }

    /** An upgrade must not sign users out. The previous release wrote neither field. */
    @Test
    @Tag("access-07")
    void tokens_and_sessions_of_the_previous_release_stay_valid() {
        createUserWithRules("pia", "read orders/");
        String cookie = cookie("pia");
        JsonObject requestBody = new JsonObject().put("name", "old").put("roles", new JsonArray(List.of("viewer")));
        JsonObject token = json(post("/api/v1/access/tokens", requestBody, admin));
        removeStoredField("/latchkey/access/tokens/" + token.getString("id"), "ended");
        ZNode sessions = Objects.requireNonNull(server.tree().node("/latchkey/access/sessions"));
        sessions.childNames().forEach(name -> removeStoredField("/latchkey/access/sessions/" + name, "idles"));
        long laterMs = System.currentTimeMillis() + 2 * IDLE_MS;
        credentialReaper(server, IDLE_MS, () -> laterMs, () -> 0).run();
        assertThat(withCookie(cookie, "Accept", "application/json")).isEqualTo(200);
        assertThat(get("/api/v1/namespaces", "Bearer " + token.getString("token"))
                        .statusCode())
                .isEqualTo(200);
    }

    private void removeStoredField(String path, String field) {
        JsonObject data = new JsonObject(Buffer.buffer(Objects.requireNonNull(
                Objects.requireNonNull(server.tree().node(path)).data())));
        assertThat(data.remove(field)).isNotNull();
        server.submit(new Request.SetData(path, data.toBuffer().getBytes(), Request.ANY_VERSION));
    }

    private int withCookie(String cookie, String header, String value) {
        return server.send(server.request("/api/v1/namespaces").headers("Cookie", cookie, header, value))
                .statusCode();
    }

    /** Returns how often the servers have recorded the use of browser sessions. */
    private int uses() {
        put("/api/v1/namespaces/orders/keys/uses", new JsonObject(), admin); // commits after the pending usage records
        ZNode sessions = Objects.requireNonNull(server.tree().node("/latchkey/access/sessions"));
        return sessions.childNames().stream()
                .mapToInt(name ->
                        Objects.requireNonNull(sessions.child(name)).stat().version())
                .sum();
    }

    /** Returns the data of the next event. */
    private static String next(BufferedReader stream) throws IOException {
        String line = stream.readLine();
        while (!line.startsWith("data: ")) {
            line = stream.readLine();
        }
        return line;
    }
}
