package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.security.account.CredentialBindings;
import io.latchkey.server.security.account.TokenExpiry;
import io.latchkey.server.security.account.TokenUsageTracker;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator and a metrics scraper learn about expiring access tokens. */
@Tag("e2e")
class TokenExpiryWarningTest extends AuthenticatedServerTestBase {
    private static final String TOKENS = "/api/v1/access/tokens";
    private static final String VALUE = "/api/v1/namespaces/orders/keys/pool.max";

    private JsonObject create(String name, Duration lifetime) {
        return json(post(
                TOKENS,
                JsonObject.of("name", name, "roles", List.of("service:orders"), "expiresInMs", lifetime.toMillis()),
                admin));
    }

    private int use(JsonObject token) {
        return get(VALUE, "Bearer " + token.getString("token")).statusCode();
    }

    @Test
    void token_in_use_is_announced_and_named_only_to_those_who_may_list_it() {
        String scraper = createUserWithRules("scraper", "read server");
        JsonObject token = create("payroll", Duration.ofDays(2));
        String id = token.getString("id");
        assertThat(get("/readyz?verbose", admin).body()).doesNotContain(id);

        assertThat(use(token)).isEqualTo(200);

        for (String path : List.of("/readyz?verbose", "/api/v1/cluster")) {
            assertThat(get(path, admin).body()).contains(id, "payroll");
            assertThat(get(path, scraper).body()).contains(id).doesNotContain("payroll");
        }
        assertThat(get("/metrics", scraper).body())
                .containsPattern("latchkey_token_expiring\\{.*" + id + ".*} 1.0\n")
                .containsPattern("latchkey_token_expiry_seconds\\{.*" + id + ".*} "
                        + (double) (token.getLong("expiresMs") / 1_000))
                .doesNotContain("payroll");
        assertThat(server.get("/readyz?verbose").body()).doesNotContain(id);
    }

    @Test
    void logins_and_tokens_that_are_short_lived_or_new_cause_no_warning() {
        JsonObject login = json(post(
                TOKENS,
                JsonObject.of(
                        "name",
                        "cli",
                        "personal",
                        true,
                        "expiresInMs",
                        Duration.ofDays(2).toMillis()),
                admin));
        for (JsonObject token :
                List.of(login, create("daily", Duration.ofDays(1)), create("weekly", Duration.ofDays(7)))) {
            assertThat(use(token)).isEqualTo(200);
            assertThat(get("/readyz?verbose", admin).body()).doesNotContain(token.getString("id"));
        }
    }

    @Test
    void attempts_with_an_expired_token_are_counted() throws Exception {
        JsonObject token = create("expired", Duration.ofMillis(1));
        Waiting.until("the token expires", () -> get(TOKENS, admin).body().contains("\"expired\":true"));

        assertThat(use(token)).isEqualTo(401);
        assertThat(use(token)).isEqualTo(401);

        assertThat(get("/metrics", admin).body()).contains("latchkey_token_expired_rejections_total 2.0\n");
    }

    @Test
    void metrics_role_reads_no_values_but_feeds_the_namespace_alert() {
        String prometheus = createUserWithRules("prometheus", "read server", "read lock:", "read orders/metrics-only");

        assertThat(get(VALUE, prometheus).statusCode()).isEqualTo(403);
        assertThat(get("/metrics", prometheus).body())
                .contains("config_namespace=\"(unreadable)\"", "config_namespace=\"orders\"")
                .doesNotContain("billing");
    }

    /** Returns the token's imminent expiries at a later time. */
    private List<TokenExpiry> imminent(JsonObject token, Duration later, TokenUsageTracker local) {
        DataTree tree = server.tree();
        return TokenExpiry.ofTokensInUse(
                        tree, AccessStore.read(tree), local, token.getLong("madeMs") + later.toMillis())
                .stream()
                .filter(expiry -> expiry.imminent() && expiry.token().id().equals(token.getString("id")))
                .toList();
    }

    @Test
    void connection_that_authenticated_weeks_ago_counts_as_use_on_every_server() throws Exception {
        JsonObject token = create("quarterly", Duration.ofDays(90));
        String id = token.getString("id");
        TokenUsageTracker connected = new TokenUsageTracker();
        TokenUsageTracker other = new TokenUsageTracker();
        assertThat(imminent(token, Duration.ofDays(80), other)).isEmpty();

        AtomicLong clock = new AtomicLong(token.getLong("madeMs"));
        server.onLoop((view, loop) -> () -> {
                    CredentialBindings.attach(view.vertx(), view, connected, clock::get)
                            .bind(
                                    new Authentication(Identity.token(id), Authentication.CredentialType.TOKEN, id),
                                    reason -> {});
                    return Future.succeededFuture();
                })
                .run();
        clock.addAndGet(Duration.ofDays(70).toMillis());
        Waiting.until(
                "the connection counts as a use",
                () -> !imminent(token, Duration.ofDays(80), connected).isEmpty());
        server.onLoop((view, loop) -> () -> connected.flush(view)).run();

        assertThat(imminent(token, Duration.ofDays(75), other)).isEmpty();
        assertThat(imminent(token, Duration.ofDays(77), other)).hasSize(1);
    }

    @Test
    void rotation_ends_the_warning_unless_the_previous_secret_is_still_in_use() throws Exception {
        JsonObject token = create("rotated", Duration.ofDays(2));
        String id = token.getString("id");
        assertThat(use(token)).isEqualTo(200);
        JsonObject rotation = JsonObject.of(
                "overlapMs",
                Duration.ofMinutes(50).toMillis(),
                "expiresInMs",
                Duration.ofDays(2).toMillis());
        assertThat(post(TOKENS + "/" + id + "/rotate", rotation, admin).statusCode())
                .isEqualTo(200);

        Waiting.until(
                "the previous secret is announced",
                () -> use(token) == 200
                        && get("/readyz?verbose", admin).body().contains("the previous secret of access token " + id));
        assertThat(imminent(token, Duration.ofMinutes(40), new TokenUsageTracker()))
                .as("once its clients have switched")
                .isEmpty();

        call(HttpMethod.DELETE, TOKENS + "/" + id + "/overlap", "", "Authorization", admin);
        assertThat(get("/readyz?verbose", admin).body()).doesNotContain(id);
        assertThat(use(token)).isEqualTo(401);
        assertThat(get("/metrics", admin).body()).contains("latchkey_token_secret_rejections_total 1.0\n");
    }
}
