package io.latchkey.server.security.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * OIDC sign-in works whichever servers the browser reaches; the test acts as the browser. Server 3 cannot reach the
 * provider. All three servers require client authentication.
 */
@Tag("e2e")
class OidcClusterTest extends ThreeServerTestBase {
    private FakeOidcProvider idp;

    @Override
    protected Map<Setting<?>, String> settings(int id, Path dir) throws Exception {
        idp = idp == null ? new FakeOidcProvider() : idp;
        Map<Setting<?>, String> settings = new HashMap<>(idp.settings("dev=editor, support=viewer"));
        settings.put(Settings.CLIENT_SIGN_IN_REQUIRED, "true");
        if (id == 3) {
            settings.put(Settings.HTTP_OIDC_ISSUER, "http://127.0.0.1:" + Ports.free());
        }
        return settings;
    }

    @AfterAll
    void close() {
        idp.close();
    }

    private static String cookies(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie").stream()
                .map(cookie -> cookie.substring(0, cookie.indexOf(';')))
                .collect(Collectors.joining("; "));
    }

    /** Starts the sign-in on one server and sends the callback to another. */
    private HttpResponse<String> signIn(int startServer, int callbackServer, Map<String, Object> claims) {
        HttpResponse<String> redirect = send(startServer, "GET", ACCESS + "provider", "");
        String state = idp.visit(redirect.headers().firstValue("Location").orElseThrow())
                .get("state");
        idp.identity.clear();
        idp.identity.put("preferred_username", "ben");
        idp.identity.putAll(claims);
        return send(callbackServer, "GET", ACCESS + "callback?code=1&state=" + state, "", "Cookie", cookies(redirect));
    }

    private JsonObject me(int id, String cookies) {
        return json(send(id, "GET", ACCESS + "me", "", "Cookie", cookies));
    }

    @Test
    @Tag("access-15")
    @Tag("access-18")
    void sign_in_completes_on_another_server_and_roles_follow_groups_everywhere() throws Exception {
        HttpResponse<String> first = signIn(1, 2, Map.of("groups", List.of("dev")));
        assertThat(first.statusCode()).as(first.body()).isEqualTo(200);
        assertThat(me(3, cookies(first)).getJsonArray("roles")).containsExactly("editor");
        assertThat(signIn(2, 1, Map.of("groups", List.of("support"))).statusCode())
                .isEqualTo(200);
        for (int id : ALL) {
            sync(id);
            assertThat(me(id, cookies(first)).getJsonArray("roles")).containsExactly("viewer");
        }
    }

    @Test
    @Tag("access-16")
    void id_token_with_a_wrong_issuer_audience_nonce_or_expiry_is_rejected() {
        for (Map<String, Object> invalidClaims : List.<Map<String, Object>>of(
                Map.of("iss", "https://another.example"),
                Map.of("aud", "another"),
                Map.of("nonce", "of another sign-in"),
                Map.of("exp", Date.from(Instant.now().minusSeconds(3_600))))) {
            HttpResponse<String> rejected = signIn(1, 2, invalidClaims);
            assertThat(rejected.statusCode()).isEqualTo(401);
            assertThat(rejected.body()).as("%s", invalidClaims).contains("failed validation");
        }
    }

    @Test
    @Tag("access-14")
    void passwords_and_tokens_work_while_the_provider_is_unreachable() {
        assertThat(send(3, "GET", ACCESS + "provider", "").body()).contains("passwords and access tokens still work");
        String token = "Bearer " + token("app", "read orders/").getString("token");
        assertThat(get(3, KEYS + "first", token).statusCode()).isEqualTo(200);
        assertThat(get(3, KEYS + "first", basic("ann", PASSWORD)).statusCode()).isEqualTo(200);
    }

    @Test
    @Tag("access-34")
    void wrong_digest_password_is_rejected_by_every_server_that_requires_sign_in() throws Exception {
        for (int id : ALL) {
            expectAuthFailed(id, "digest", "ann:wrong horse");
        }
    }
}
