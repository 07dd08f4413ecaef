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
 * People sign in with a provider, whichever servers their browser reaches on the way; the test is the browser. Server 3
 * can't reach the provider. Clients of all three have to sign in.
 */
class OidcClusterTest extends ThreeServerTestBase {
    private FakeOidcProvider there;

    @Override
    protected Map<Setting<?>, String> settings(int id, Path folder) throws Exception {
        there = there == null ? new FakeOidcProvider() : there;
        Map<Setting<?>, String> settings = new HashMap<>(there.settings("dev=editor, support=viewer"));
        settings.put(Settings.CLIENT_SIGN_IN_REQUIRED, "true");
        if (id == 3) {
            settings.put(Settings.HTTP_OIDC_ISSUER, "http://127.0.0.1:" + Ports.free());
        }
        return settings;
    }

    @AfterAll
    void close() {
        there.close();
    }

    private static String cookies(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie").stream()
                .map(cookie -> cookie.substring(0, cookie.indexOf(';')))
                .collect(Collectors.joining("; "));
    }

    /** Goes to the provider from one server, and comes back to another. */
    private HttpResponse<String> signIn(int begin, int end, Map<String, Object> claims) {
        HttpResponse<String> begun = send(begin, "GET", ACCESS + "provider", "");
        String state = there.visit(begun.headers().firstValue("Location").orElseThrow())
                .get("state");
        there.identity.clear();
        there.identity.put("preferred_username", "ben");
        there.identity.putAll(claims);
        return send(end, "GET", ACCESS + "callback?code=1&state=" + state, "", "Cookie", cookies(begun));
    }

    private JsonObject me(int id, String cookies) {
        return json(send(id, "GET", ACCESS + "me", "", "Cookie", cookies));
    }

    @Test
    @Tag("access-15")
    @Tag("access-18")
    void a_sign_in_ends_at_another_server_and_its_roles_follow_the_groups_at_all() throws Exception {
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
    void a_token_that_one_server_has_not_asked_for_is_refused_by_the_other() {
        for (Map<String, Object> lie : List.<Map<String, Object>>of(
                Map.of("iss", "https://another.example"),
                Map.of("aud", "another"),
                Map.of("nonce", "of another sign-in"),
                Map.of("exp", Date.from(Instant.now().minusSeconds(3_600))))) {
            HttpResponse<String> refused = signIn(1, 2, lie);
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.body()).as("%s", lie).contains("failed validation");
        }
    }

    @Test
    @Tag("access-14")
    void where_the_provider_can_not_be_reached_passwords_and_tokens_of_other_servers_count() {
        assertThat(send(3, "GET", ACCESS + "provider", "").body()).contains("passwords and access tokens still work");
        String token = "Bearer " + token("app", "read orders/").getString("token");
        assertThat(get(3, KEYS + "first", token).statusCode()).isEqualTo(200);
        assertThat(get(3, KEYS + "first", basic("ann", PASSWORD)).statusCode()).isEqualTo(200);
    }

    @Test
    @Tag("access-34")
    void a_wrong_digest_is_final_at_each_server_that_wants_a_sign_in() throws Exception {
        for (int id : ALL) {
            expectRefusal(id, "digest", "ann:wrong horse");
        }
    }
}
