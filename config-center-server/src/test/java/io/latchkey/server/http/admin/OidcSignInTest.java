package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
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
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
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

/** OIDC sign-in against an in-process provider. The test acts as the browser. */
@Tag("e2e")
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
    /** The claims of the next ID token. */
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
                exchange -> respond(
                        exchange,
                        new JsonObject()
                                .put("issuer", issuer)
                                .put("authorization_endpoint", issuer + "/authorize")
                                .put("token_endpoint", issuer + "/token")
                                .put("jwks_uri", issuer + "/keys")
                                .encode()));
        provider.createContext("/keys", exchange -> respond(exchange, new JWKSet(key.toPublicJWK()).toString()));
        provider.createContext("/token", OidcSignInTest::token);
        provider.start();
        server = startServer(issuer);
    }

    private static HttpTestServer startServer(String provider) {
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

    private static void respond(HttpExchange exchange, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Issues a token only if the PKCE verifier matches the challenge. */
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
            respond(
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

    /** Completes the authorization code flow as a user with these claims. */
    private static HttpResponse<String> signIn(String name, String group, String forClient, RSAKey signedBy) {
        return signIn(name, group, forClient, signedBy, builder -> {});
    }

    private static HttpResponse<String> signIn(
            String name, String group, String forClient, RSAKey signedBy, Consumer<JWTClaimsSet.Builder> customizer) {
        return signIn(server, name, group, forClient, signedBy, customizer);
    }

    /** @param callbackServer the server that receives the callback */
    private static HttpResponse<String> signIn(
            HttpTestServer callbackServer,
            String name,
            String group,
            String forClient,
            RSAKey signedBy,
            Consumer<JWTClaimsSet.Builder> customizer) {
        HttpResponse<String> redirect = server.get("/api/v1/access/provider");
        assertThat(redirect.statusCode()).as(redirect.body()).isEqualTo(302);
        String address = redirect.headers().firstValue("Location").orElseThrow();
        assertThat(address).startsWith(issuer + "/authorize?");
        Map<String, String> parameters = form(address.substring(address.indexOf('?') + 1));
        assertThat(parameters).containsEntry("redirect_uri", CALLBACK).containsEntry("code_challenge_method", "S256");
        challenge = parameters.get("code_challenge");
        signing = signedBy;
        claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(forClient)
                .subject("of " + name)
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", parameters.get("nonce"))
                .claim("preferred_username", name)
                .claim("groups", List.of(group));
        customizer.accept(claims);
        return callbackServer.send(callbackServer
                .request(OidcConfig.CALLBACK + "?code=1&state=" + parameters.get("state"))
                .header("Cookie", cookie(redirect, "latchkey-sign-in")));
    }

    @Test
    void user_in_a_mapped_group_signs_in_with_its_role() {
        HttpResponse<String> callback = signIn("ben", "dev", CLIENT, key);
        assertThat(callback.statusCode()).as(callback.body()).isEqualTo(200);
        JsonObject me = me(cookie(callback, "latchkey-session"));
        assertThat(me.getString("name")).isEqualTo("ben");
        assertThat(me.getJsonArray("roles")).containsExactly("editor");
    }

    /** Each sign-in updates the roles from the groups, including for existing browser sessions. */
    @Test
    @Tag("access-18")
    void group_change_updates_roles_of_existing_sessions_which_later_expire() {
        AtomicLong elapsedMs = new AtomicLong();
        long startMs = System.currentTimeMillis();
        Runnable reaper = AuthenticatedServerTestBase.credentialReaper(
                server, 0, () -> startMs + elapsedMs.get(), () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs.get()));
        String before = cookie(signIn("eda", "dev", CLIENT, key), "latchkey-session");
        assertThat(me(before).getJsonArray("roles")).containsExactly("editor");
        assertThat(signIn("eda", "support", CLIENT, key).statusCode()).isEqualTo(200);
        assertThat(me(before).getJsonArray("roles")).containsExactly("viewer");
        assertThat(signIn("eda", "sales", CLIENT, key).statusCode()).isEqualTo(401);
        elapsedMs.set(TimeUnit.HOURS.toMillis(13));
        reaper.run();
        assertThat(me(before).getString("kind")).isEqualTo("NOBODY");
    }

    @Test
    @Tag("access-18")
    void denied_sign_in_immediately_revokes_sessions_and_personal_tokens() {
        String session = cookie(signIn("olga", "dev", CLIENT, key), "latchkey-session");
        HttpResponse<String> created = server.send(server.request("/api/v1/access/tokens")
                .header("Cookie", session)
                .header("Content-Type", "application/json")
                .POST(HttpTestServer.body("{\"name\": \"login\", \"personal\": true}")));
        String token = "Bearer " + json(created).getString("token");
        assertThat(server.send(server.request("/api/v1/access/tokens").header("Authorization", token))
                        .statusCode())
                .isEqualTo(200);
        assertThat(signIn("olga", "sales", CLIENT, key).statusCode()).isEqualTo(401);
        assertThat(server.send(server.request("/api/v1/access/tokens").header("Authorization", token))
                        .statusCode())
                .isEqualTo(401);
        assertThat(me(session).getString("kind")).isEqualTo("NOBODY");
        assertThat(signIn("olga", "dev", CLIENT, key).statusCode())
                .as("the user can sign in again")
                .isEqualTo(200);
    }

    private static JsonObject me(String cookie) {
        return json(server.send(server.request("/api/v1/access/me").header("Cookie", cookie)));
    }

    @Test
    @Tag("access-16")
    void unmapped_group_wrong_audience_and_wrong_signature_are_rejected() {
        assertProblem(signIn("cem", "sales", CLIENT, key), 401, "sign-in-required", "http.oidcRoles");
        assertThat(json(signIn("ben", "dev", "another", key)).getString("detail"))
                .contains("failed validation");
        assertThat(json(signIn("ben", "dev", CLIENT, foreign)).getString("detail"))
                .contains("failed validation");
    }

    private static String name(String subject, String preferred) {
        HttpResponse<String> callback = signIn(preferred, "dev", CLIENT, key, builder -> builder.subject(subject));
        assertThat(callback.statusCode()).as(callback.body()).isEqualTo(200);
        return me(cookie(callback, "latchkey-session")).getString("name");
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
    void colliding_username_gets_a_stable_suffixed_name() {
        assertThat(name("ann at the provider", "ann")).isEqualTo("ann@127.0.0.1");
        String records = server.send(server.request("/api/v1/access/audit").header("Authorization", ANN))
                .body();
        assertThat(new JsonObject(records).getJsonArray("records"))
                .map(JsonObject.class::cast)
                .filteredOn(record -> record.getString("action").equals("sign in"))
                .map(record -> record.getString("who"))
                .contains("ann@127.0.0.1")
                .doesNotContain("ann");
        assertThat(name("another ann", "ann")).isEqualTo("ann-2@127.0.0.1");
        assertThat(name("ann at the provider", "ann")).isEqualTo("ann@127.0.0.1");
        assertThat(name("fay", "fay")).isEqualTo("fay");
        assertThat(name("fay", "fay-married"))
                .as("the name changed at the provider")
                .isEqualTo("fay");
        assertThat(name("who came later", "fay")).isEqualTo("fay@127.0.0.1");
    }

    /** Such a user authenticates with a certificate. An OIDC user's record from the previous release looks the same. */
    @Test
    void oidc_user_cannot_take_over_a_service_account() {
        assertThat(put("billing", roles("admin")).statusCode()).isEqualTo(200);
        assertThat(name("a person", "billing")).isEqualTo("billing@127.0.0.1");
        assertThat(json(put("billing", new JsonObject())).getJsonArray("roles")).containsExactly("admin");
        assertThat(put("off", roles("viewer").put("disabled", true)).statusCode())
                .isEqualTo(200);
        HttpResponse<String> rejected = signIn("off", "dev", CLIENT, key);
        assertProblem(rejected, 409, "conflict", "disabled", "'off'");
    }

    @Test
    void oidc_user_can_be_disabled_or_deleted_but_not_given_roles_or_a_password() {
        assertThat(name("gia", "gia")).isEqualTo("gia");
        for (JsonObject requestBody : List.of(roles("admin"), new JsonObject().put("password", PASSWORD))) {
            HttpResponse<String> rejected = put("gia", requestBody);
            assertProblem(rejected, 409, "conflict", "'gia'", issuer);
        }
        JsonObject disabled = json(put("gia", roles("editor").put("disabled", true)));
        assertThat(disabled.getString("provider")).isEqualTo(issuer);
        assertThat(signIn("gia", "dev", CLIENT, key, builder -> builder.subject("gia"))
                        .statusCode())
                .isEqualTo(409);
        ZNode accounts = Objects.requireNonNull(server.tree().node("/latchkey/access/accounts"));
        assertThat(server.delete("/api/v1/access/users/gia", "Authorization", ANN)
                        .statusCode())
                .isEqualTo(204);
        assertThat(Objects.requireNonNull(server.tree().node("/latchkey/access/accounts"))
                        .childNames())
                .as("a deleted user leaves no account record")
                .hasSizeLessThan(accounts.childNames().size());
        assertThat(name("gia", "gia")).isEqualTo("gia");
    }

    /** The provider then looks like a different issuer. */
    @Test
    void disabled_user_stays_disabled_when_the_issuer_url_changes() {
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
        HttpResponse<String> rejected = signIn("kim", "dev", CLIENT, key, builder -> builder.subject("kim"));
        assertProblem(rejected, 409, "conflict", "disabled", "'kim'");
    }

    /** A server of the previous release drops the fields that it does not support when it writes a user. */
    @Test
    void oidc_account_mapping_tolerates_user_changes_by_an_older_server() {
        assertThat(name("ida", "ida")).isEqualTo("ida");
        String path = "/latchkey/access/users/ida";
        byte[] old = new JsonObject().put("roles", new JsonArray()).toBuffer().getBytes();
        server.submit(new Request.SetData(path, old, Request.ANY_VERSION));
        assertThat(name("ida", "ida")).isEqualTo("ida");
        server.submit(new Request.Delete(path, Request.ANY_VERSION));
        assertThat(put("ida", roles("admin")).statusCode()).isEqualTo(200);
        assertThat(name("ida", "ida"))
                .as("the name now belongs to a service account")
                .isEqualTo("ida@127.0.0.1");
        assertThat(name("ida", "ida")).isEqualTo("ida@127.0.0.1");
    }

    @Test
    @Tag("access-16")
    void id_token_with_a_wrong_issuer_nonce_or_expiry_is_rejected() {
        List<Consumer<JWTClaimsSet.Builder>> invalidClaims = List.of(
                builder -> builder.issuer("https://another.example"),
                builder -> builder.claim("nonce", "of another sign-in"),
                builder -> builder.expirationTime(Date.from(Instant.now().minusSeconds(3_600))));
        for (Consumer<JWTClaimsSet.Builder> invalid : invalidClaims) {
            HttpResponse<String> rejected = signIn("ben", "dev", CLIENT, key, invalid);
            assertThat(rejected.statusCode()).isEqualTo(401);
            assertThat(json(rejected).getString("detail")).contains("failed validation");
        }
    }

    @Test
    @Tag("access-17")
    void provider_can_rotate_its_signing_key() throws JOSEException {
        assertThat(signIn("ben", "dev", CLIENT, key).statusCode()).isEqualTo(200);
        key = new RSAKeyGenerator(2048).keyID("two").generate();
        HttpResponse<String> next = signIn("ben", "dev", CLIENT, key);
        assertThat(next.statusCode()).as(next.body()).isEqualTo(200);
    }

    @Test
    @Tag("access-14")
    void password_sign_in_works_while_the_provider_is_down() throws IOException {
        try (HttpTestServer withoutProvider = startServer("http://127.0.0.1:" + Ports.free())) {
            HttpResponse<String> rejected = withoutProvider.get("/api/v1/access/provider");
            assertThat(json(rejected).getString("detail")).contains("passwords and access tokens still work");
            String basic = Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            HttpResponse<String> me = withoutProvider.send(
                    withoutProvider.request("/api/v1/access/me").header("Authorization", "Basic " + basic));
            assertThat(json(me).getString("name")).isEqualTo("ann");
        }
    }

    @Test
    @Tag("access-15")
    void sign_in_started_on_one_server_can_complete_on_another() {
        try (HttpTestServer other = startServer(issuer)) {
            HttpResponse<String> callback = signIn(other, "flo", "dev", CLIENT, key, builder -> {});
            assertThat(callback.statusCode()).as(callback.body()).isEqualTo(200);
            assertThat(cookie(callback, "latchkey-sign-in"))
                    .as("the sign-in cookie is cleared to prevent a replay")
                    .isEqualTo("latchkey-sign-in=");
        }
    }

    @Test
    @Tag("access-15")
    void callback_without_the_matching_state_cookie_gets_401() {
        HttpResponse<String> without = server.get(OidcConfig.CALLBACK + "?code=1&state=x");
        assertThat(without.statusCode()).isEqualTo(401);
        HttpResponse<String> redirect = server.get("/api/v1/access/provider");
        HttpResponse<String> other = server.send(server.request(OidcConfig.CALLBACK + "?code=1&state=of-somebody-else")
                .header("Cookie", cookie(redirect, "latchkey-sign-in")));
        assertThat(other.statusCode()).isEqualTo(401);
    }

    @Test
    void sign_in_error_is_a_localized_page_for_browsers_and_json_otherwise() {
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

    /** The provider's subject identifies the user, so invalid characters in the name can be replaced. */
    @Test
    void invalid_characters_in_a_provider_username_are_replaced() {
        assertThat(name("neil", "o'neil@company.example")).isEqualTo("o-neil@company.example");
        assertThat(name("domain user", "CORP\\jo")).isEqualTo("CORP-jo");
    }
}
