package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.client.testing.Ports;
import io.latchkey.server.security.oidc.OidcConfig;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** People sign in with a provider, which runs in the test; the test is the browser. */
class OidcSignInTest {
    private static final String CLIENT = "latchkey";
    private static final String PASSWORD = "correct horse";
    private static final String CALLBACK = "https://config.example" + OidcConfig.CALLBACK;

    private static final String ANN = AuthenticatedServerTestBase.basic("ann", PASSWORD);

    private static HttpServer provider;
    private static String issuer;
    private static volatile RSAKey key;
    private static RSAKey foreign;
    private static HttpTestServer server;
    /** What the next token says. */
    private static JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder();

    private static RSAKey signing;
    private static String challenge = "";

    @BeforeAll
    static void start() throws Exception {
        key = new RSAKeyGenerator(2048).keyID("one").generate();
        foreign = new RSAKeyGenerator(2048).keyID("one").generate();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        provider.createContext(
                "/.well-known/openid-configuration",
                exchange -> answer(
                        exchange,
                        new JsonObject()
                                .put("issuer", issuer)
                                .put("authorization_endpoint", issuer + "/authorize")
                                .put("token_endpoint", issuer + "/token")
                                .put("jwks_uri", issuer + "/keys")
                                .encode()));
        provider.createContext("/keys", exchange -> answer(exchange, new JWKSet(key.toPublicJWK()).toString()));
        provider.createContext("/token", OidcSignInTest::token);
        provider.start();
        server = servedWith(issuer);
    }

    private static HttpTestServer servedWith(String provider) {
        HttpTestServer at = new HttpTestServer(Map.of(
                Settings.HTTP_URL,
                "https://config.example",
                Settings.HTTP_OIDC_ISSUER,
                provider,
                Settings.HTTP_OIDC_CLIENT_ID,
                CLIENT,
                Settings.HTTP_OIDC_CLIENT_SECRET,
                "not a secret outside tests",
                Settings.HTTP_OIDC_ROLES,
                "dev=editor, support=viewer"));
        JsonObject first = new JsonObject().put("password", PASSWORD).put("roles", new JsonArray(List.of("admin")));
        assertThat(at.send(at.request("/api/v1/access/users/ann")
                                .header("Content-Type", "application/json")
                                .PUT(BodyPublishers.ofString(first.encode())))
                        .statusCode())
                .isEqualTo(200);
        return at;
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.stop(0);
    }

    private static void answer(HttpExchange exchange, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Gives a token only to who knows what the challenge was made of. */
    private static void token(HttpExchange exchange) throws IOException {
        Map<String, String> form = form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(form.get("code_verifier").getBytes(StandardCharsets.US_ASCII));
            boolean proved = Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(digest)
                    .equals(challenge);
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.RS256)
                            .keyID(signing.getKeyID())
                            .build(),
                    claims.build());
            token.sign(new RSASSASigner(signing));
            answer(
                    exchange,
                    proved ? new JsonObject().put("id_token", token.serialize()).encode() : "{}");
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private static Map<String, String> form(String text) {
        Map<String, String> form = new HashMap<>();
        for (String part : text.split("&", -1)) {
            int equals = part.indexOf('=');
            form.put(part.substring(0, equals), URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return form;
    }

    private static String cookie(HttpResponse<String> response, String name) {
        return response.headers().allValues("Set-Cookie").stream()
                .map(value -> value.substring(0, value.indexOf(';')))
                .filter(value -> value.startsWith(name + "="))
                .findFirst()
                .orElseThrow();
    }

    /** Goes to the provider and comes back, as somebody with these claims. */
    private static HttpResponse<String> signIn(String name, String group, String forClient, RSAKey signedBy) {
        return signIn(name, group, forClient, signedBy, said -> {});
    }

    private static HttpResponse<String> signIn(
            String name, String group, String forClient, RSAKey signedBy, Consumer<JWTClaimsSet.Builder> otherwise) {
        return signIn(server, name, group, forClient, signedBy, otherwise);
    }

    /** @param end the server that the browser comes back to */
    private static HttpResponse<String> signIn(
            HttpTestServer end,
            String name,
            String group,
            String forClient,
            RSAKey signedBy,
            Consumer<JWTClaimsSet.Builder> otherwise) {
        HttpResponse<String> begun = server.get("/api/v1/access/provider");
        assertThat(begun.statusCode()).as(begun.body()).isEqualTo(302);
        String address = begun.headers().firstValue("Location").orElseThrow();
        assertThat(address).startsWith(issuer + "/authorize?");
        Map<String, String> asked = form(address.substring(address.indexOf('?') + 1));
        assertThat(asked).containsEntry("redirect_uri", CALLBACK).containsEntry("code_challenge_method", "S256");
        challenge = asked.get("code_challenge");
        signing = signedBy;
        claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(forClient)
                .subject("of " + name)
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", asked.get("nonce"))
                .claim("preferred_username", name)
                .claim("groups", List.of(group));
        otherwise.accept(claims);
        return end.send(end.request(OidcConfig.CALLBACK + "?code=1&state=" + asked.get("state"))
                .header("Cookie", cookie(begun, "latchkey-sign-in")));
    }

    @Test
    void who_is_in_a_group_with_a_role_is_let_in_with_it() {
        HttpResponse<String> back = signIn("ben", "dev", CLIENT, key);
        assertThat(back.statusCode()).as(back.body()).isEqualTo(200);
        JsonObject me = me(cookie(back, "latchkey-session"));
        assertThat(me.getString("name")).isEqualTo("ben");
        assertThat(me.getJsonArray("roles")).containsExactly("editor");
    }

    /** The roles follow the groups at each sign-in, also in browsers that signed in before. */
    @Test
    @Tag("access-18")
    void who_has_left_a_group_loses_its_role_and_his_sign_in_ends_by_itself() {
        AtomicLong elapsedMs = new AtomicLong();
        long beganMs = System.currentTimeMillis();
        Runnable overdue = AuthenticatedServerTestBase.overdue(
                server, 0, () -> beganMs + elapsedMs.get(), () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs.get()));
        String before = cookie(signIn("eda", "dev", CLIENT, key), "latchkey-session");
        assertThat(me(before).getJsonArray("roles")).containsExactly("editor");
        assertThat(signIn("eda", "support", CLIENT, key).statusCode()).isEqualTo(200);
        assertThat(me(before).getJsonArray("roles")).containsExactly("viewer");
        assertThat(signIn("eda", "sales", CLIENT, key).statusCode()).isEqualTo(401);
        elapsedMs.set(TimeUnit.HOURS.toMillis(13));
        overdue.run();
        assertThat(me(before).getString("kind")).isEqualTo("NOBODY");
    }

    @Test
    @Tag("access-18")
    void who_is_let_in_no_more_loses_at_once_what_he_has_from_before() {
        String session = cookie(signIn("olga", "dev", CLIENT, key), "latchkey-session");
        HttpResponse<String> made = server.send(server.request("/api/v1/access/tokens")
                .header("Cookie", session)
                .header("Content-Type", "application/json")
                .POST(HttpTestServer.body("{\"name\": \"login\", \"personal\": true}")));
        String token = "Bearer " + json(made).getString("token");
        assertThat(server.send(server.request("/api/v1/access/tokens").header("Authorization", token))
                        .statusCode())
                .isEqualTo(200);
        assertThat(signIn("olga", "sales", CLIENT, key).statusCode()).isEqualTo(401);
        assertThat(server.send(server.request("/api/v1/access/tokens").header("Authorization", token))
                        .statusCode())
                .isEqualTo(401);
        assertThat(me(session).getString("kind")).isEqualTo("NOBODY");
        assertThat(signIn("olga", "dev", CLIENT, key).statusCode())
                .as("she is back")
                .isEqualTo(200);
    }

    private static JsonObject me(String cookie) {
        return json(server.send(server.request("/api/v1/access/me").header("Cookie", cookie)));
    }

    @Test
    @Tag("access-16")
    void others_are_not() {
        assertThat(json(signIn("cem", "sales", CLIENT, key)).getString("detail"))
                .contains("not in any group");
        assertThat(json(signIn("ben", "dev", "another", key)).getString("detail"))
                .contains("failed validation");
        assertThat(json(signIn("ben", "dev", CLIENT, foreign)).getString("detail"))
                .contains("failed validation");
    }

    private static String name(String subject, String preferred) {
        HttpResponse<String> back = signIn(preferred, "dev", CLIENT, key, said -> said.subject(subject));
        assertThat(back.statusCode()).as(back.body()).isEqualTo(200);
        return me(cookie(back, "latchkey-session")).getString("name");
    }

    private static HttpResponse<String> put(String user, JsonObject body) {
        return server.put(
                "/api/v1/access/users/" + user,
                body.encode(),
                "Authorization",
                ANN,
                "Content-Type",
                "application/json");
    }

    private static JsonObject roles(String role) {
        return new JsonObject().put("roles", new JsonArray(List.of(role)));
    }

    @Test
    void who_is_called_like_somebody_else_gets_another_name_and_keeps_it() {
        assertThat(name("ann at the provider", "ann")).isEqualTo("ann@127.0.0.1");
        String records = server.send(server.request("/api/v1/access/audit").header("Authorization", ANN))
                .body();
        assertThat(records)
                .contains("\"who\":\"ann@127.0.0.1\",\"from\":\"127.0.0.1\",\"door\":\"http\",\"action\":\"sign in\"")
                .doesNotContain("\"who\":\"ann\",\"from\":\"127.0.0.1\",\"door\":\"http\",\"action\":\"sign in\"");
        assertThat(name("another ann", "ann")).isEqualTo("ann-2@127.0.0.1");
        assertThat(name("ann at the provider", "ann")).isEqualTo("ann@127.0.0.1");
        assertThat(name("fay", "fay")).isEqualTo("fay");
        assertThat(name("fay", "fay-married")).as("the name changed there").isEqualTo("fay");
        assertThat(name("who came later", "fay")).isEqualTo("fay@127.0.0.1");
    }

    /** Such a user signs in by a certificate. A record of the release before looks the same if it is of a person. */
    @Test
    void nobody_takes_over_the_user_of_a_program() {
        assertThat(put("billing", roles("admin")).statusCode()).isEqualTo(200);
        assertThat(name("a person", "billing")).isEqualTo("billing@127.0.0.1");
        assertThat(json(put("billing", new JsonObject())).getJsonArray("roles")).containsExactly("admin");
        assertThat(put("off", roles("viewer").put("disabled", true)).statusCode())
                .isEqualTo(200);
        HttpResponse<String> refused = signIn("off", "dev", CLIENT, key);
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(json(refused).getString("detail")).contains("the disabled user 'off' may be the same person");
    }

    @Test
    void an_administrator_is_told_that_a_person_has_the_name() {
        assertThat(name("gia", "gia")).isEqualTo("gia");
        for (JsonObject wish : List.of(roles("admin"), new JsonObject().put("password", PASSWORD))) {
            HttpResponse<String> refused = put("gia", wish);
            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(json(refused).getString("detail")).contains("'gia' is an SSO user of " + issuer);
        }
        JsonObject disabled = json(put("gia", roles("editor").put("disabled", true)));
        assertThat(disabled.getString("provider")).isEqualTo(issuer);
        assertThat(signIn("gia", "dev", CLIENT, key, said -> said.subject("gia"))
                        .statusCode())
                .isEqualTo(409);
        ZNode accounts = Objects.requireNonNull(server.tree().node("/latchkey/access/accounts"));
        assertThat(server.delete("/api/v1/access/users/gia", "Authorization", ANN)
                        .statusCode())
                .isEqualTo(204);
        assertThat(Objects.requireNonNull(server.tree().node("/latchkey/access/accounts"))
                        .childNames())
                .as("nothing is left of who goes")
                .hasSizeLessThan(accounts.childNames().size());
        assertThat(name("gia", "gia")).isEqualTo("gia");
    }

    /** The provider seems to be another one then. */
    @Test
    void who_is_disabled_stays_out_when_the_providers_address_is_corrected() {
        assertThat(name("kim", "kim")).isEqualTo("kim");
        assertThat(put("kim", roles("editor").put("disabled", true)).statusCode())
                .isEqualTo(200);
        String path = "/latchkey/access/accounts";
        ZNode accounts = Objects.requireNonNull(server.tree().node(path));
        for (String account : accounts.childNames()) {
            JsonObject json = new JsonObject(Buffer.buffer(
                    Objects.requireNonNull(accounts.child(account)).data()));
            if (json.getString("user").equals("kim")) {
                byte[] before =
                        json.put("issuer", "https://before.example").toBuffer().getBytes();
                server.submit(new Request.SetData(path + "/" + account, before, Request.ANY_VERSION));
            }
        }
        HttpResponse<String> refused = signIn("kim", "dev", CLIENT, key, said -> said.subject("kim"));
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(json(refused).getString("detail")).contains("the disabled user 'kim' may be the same person");
    }

    /** A server of the release before writes a user without what it does not know. */
    @Test
    void a_person_stays_the_same_when_an_earlier_server_changes_or_removes_the_user() {
        assertThat(name("ida", "ida")).isEqualTo("ida");
        String path = "/latchkey/access/users/ida";
        byte[] old = new JsonObject().put("roles", new JsonArray()).toBuffer().getBytes();
        server.submit(new Request.SetData(path, old, Request.ANY_VERSION));
        assertThat(name("ida", "ida")).isEqualTo("ida");
        server.submit(new Request.Delete(path, Request.ANY_VERSION));
        assertThat(put("ida", roles("admin")).statusCode()).isEqualTo(200);
        assertThat(name("ida", "ida")).as("that is a program now").isEqualTo("ida@127.0.0.1");
        assertThat(name("ida", "ida")).isEqualTo("ida@127.0.0.1");
    }

    @Test
    @Tag("access-16")
    void a_token_of_another_provider_or_sign_in_or_day_does_not_count() {
        List<Consumer<JWTClaimsSet.Builder>> lies = List.of(
                said -> said.issuer("https://another.example"),
                said -> said.claim("nonce", "of another sign-in"),
                said -> said.expirationTime(Date.from(Instant.now().minusSeconds(3_600))));
        for (Consumer<JWTClaimsSet.Builder> lie : lies) {
            HttpResponse<String> refused = signIn("ben", "dev", CLIENT, key, lie);
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(json(refused).getString("detail")).contains("failed validation");
        }
    }

    @Test
    @Tag("access-17")
    void a_provider_may_change_its_key() throws JOSEException {
        assertThat(signIn("ben", "dev", CLIENT, key).statusCode()).isEqualTo(200);
        key = new RSAKeyGenerator(2048).keyID("two").generate();
        HttpResponse<String> next = signIn("ben", "dev", CLIENT, key);
        assertThat(next.statusCode()).as(next.body()).isEqualTo(200);
    }

    @Test
    @Tag("access-14")
    void a_password_counts_while_the_provider_is_down() throws IOException {
        try (HttpTestServer alone = servedWith("http://127.0.0.1:" + Ports.free())) {
            HttpResponse<String> refused = alone.get("/api/v1/access/provider");
            assertThat(json(refused).getString("detail")).contains("passwords and access tokens still work");
            String basic = Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            HttpResponse<String> me =
                    alone.send(alone.request("/api/v1/access/me").header("Authorization", "Basic " + basic));
            assertThat(json(me).getString("name")).isEqualTo("ann");
        }
    }

    @Test
    @Tag("access-15")
    void a_sign_in_that_began_at_one_server_may_end_at_another() {
        try (HttpTestServer other = servedWith(issuer)) {
            HttpResponse<String> back = signIn(other, "flo", "dev", CLIENT, key, said -> {});
            assertThat(back.statusCode()).as(back.body()).isEqualTo(200);
            assertThat(cookie(back, "latchkey-sign-in"))
                    .as("what the browser would need to do it twice")
                    .isEqualTo("latchkey-sign-in=");
        }
    }

    @Test
    @Tag("access-15")
    void an_answer_counts_in_the_browser_that_asked_and_once() {
        HttpResponse<String> without = server.get(OidcConfig.CALLBACK + "?code=1&state=x");
        assertThat(without.statusCode()).isEqualTo(401);
        HttpResponse<String> begun = server.get("/api/v1/access/provider");
        HttpResponse<String> other = server.send(server.request(OidcConfig.CALLBACK + "?code=1&state=of-somebody-else")
                .header("Cookie", cookie(begun, "latchkey-sign-in")));
        assertThat(other.statusCode()).isEqualTo(401);
    }

    @Test
    void people_get_a_page_in_their_language_and_programs_a_problem() {
        String[][] languages = {{"de, en;q=0.5", "This sign-in has expired"}, {"zh-CN,zh;q=0.9,en;q=0.8", "请重新登录"}};
        for (String[] language : languages) {
            HttpResponse<String> page = server.send(server.request(OidcConfig.CALLBACK + "?code=1&state=x&other=y")
                    .header("Accept", "text/html,application/xhtml+xml,*/*;q=0.8")
                    .header("Accept-Language", language[0]));
            assertThat(page.statusCode()).isEqualTo(401);
            assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html; charset=utf-8");
            assertThat(page.body()).contains(language[1], "href=\"provider\"");
        }
        HttpResponse<String> problem = server.get(OidcConfig.CALLBACK + "?code=1&state=x");
        assertThat(json(problem).getString("type")).endsWith("sign-in-required");
    }

    /** The provider's subject tells who it is, so the name may lose what names here can't have. */
    @Test
    void a_name_of_a_directory_becomes_one_that_is_possible_here() {
        assertThat(name("neil", "o'neil@company.example")).isEqualTo("o-neil@company.example");
        assertThat(name("domain user", "CORP\\jo")).isEqualTo("CORP-jo");
    }
}
