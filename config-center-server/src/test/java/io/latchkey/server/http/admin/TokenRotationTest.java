package io.latchkey.server.http.admin;

import static io.latchkey.server.http.RolloutApiTestBase.body;
import static io.latchkey.server.http.RolloutApiTestBase.objects;
import static io.latchkey.server.http.RolloutApiTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who may rotate a token, how long its secrets last, and what happens to its leases. */
@Tag("e2e")
class TokenRotationTest extends AuthenticatedServerTestBase {
    private static final String TOKENS = "/api/v1/access/tokens";
    private static final String SERVICE = "'roles': ['service']";
    private static final long HOUR_MS = 3_600_000;

    @Override
    protected Map<Setting<?>, String> settings() {
        return Map.of(Settings.HTTP_TOKEN_DAYS_MAX, "100");
    }

    private static String hours(int count) {
        return "'expiresInMs': " + count * HOUR_MS;
    }

    private static String bearer(JsonObject token) {
        return "Bearer " + token.getString("token");
    }

    private JsonObject create(String caller, String... fields) {
        return ok(post(TOKENS, body(String.join(",", fields)).put("name", "app"), caller));
    }

    private HttpResponse<String> rotate(String caller, JsonObject token, String... fields) {
        return post(TOKENS + "/" + token.getString("id") + "/rotate", body(String.join(",", fields)), caller);
    }

    private HttpResponse<String> endOverlap(String caller, JsonObject token) {
        return call(HttpMethod.DELETE, TOKENS + "/" + token.getString("id") + "/overlap", "", "Authorization", caller);
    }

    private boolean works(JsonObject token) {
        return get("/api/v1/namespaces/orders/keys/pool.max", bearer(token)).statusCode() == 200;
    }

    private String lease(JsonObject token) {
        return ok(post("/api/v1/leases", body("'ttlMs': 40000"), bearer(token))).getString("lease");
    }

    private int keepAlive(JsonObject token, String lease) {
        return call(HttpMethod.PUT, "/api/v1/leases/" + lease + "/keep-alive", "", "Authorization", bearer(token))
                .statusCode();
    }

    private CompletableFuture<Integer> enqueue(JsonObject token, String lease, int position) throws Exception {
        CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                () -> post("/api/v1/locks/acquire/job", body("'waitMs': 45000").put("lease", lease), bearer(token))
                        .statusCode(),
                task -> new Thread(task).start());
        Waiting.until(
                "the request is queued", () -> server.tree().queue("/locks/job").size() == position);
        return status;
    }

    @Test
    void the_previous_secret_expires_after_the_overlap_and_both_steps_are_audited() throws Exception {
        JsonObject first = create(admin, SERVICE, hours(5));
        JsonObject second = ok(rotate(admin, first, "'overlapMs': 500"));

        assertThat(second.getLong("expiresMs") - second.getLong("rotatedMs")).isEqualTo(5 * HOUR_MS);
        Waiting.until("the overlap has elapsed", () -> !works(first));
        assertThat(works(second)).isTrue();
        JsonObject audit = ok(get("/api/v1/access/audit?target=token%20" + first.getString("id"), admin));
        assertThat(objects(audit, "records"))
                .map(record -> record.getString("action"))
                .containsExactly("end overlap", "rotate", "make");
        assertThat(audit.encode()).contains("overlap until").doesNotContain("hash");
    }

    @Test
    void repeated_rotations_neither_invalidate_nor_extend_the_secret_in_use() {
        JsonObject first = create(admin, SERVICE, hours(1));
        assertThat(ok(rotate(admin, first, hours(48))).getJsonObject("overlap").getLong("untilMs"))
                .isEqualTo(first.getLong("expiresMs"));
        for (int i = 1; i < AccessChange.PREVIOUS_SECRETS_MAX; i++) {
            assertThat(ok(rotate(admin, first)).getJsonObject("overlap").getLong("untilMs"))
                    .isEqualTo(first.getLong("expiresMs"));
        }
        assertThat(rotate(admin, first).statusCode()).isEqualTo(409);
        assertThat(works(first)).isTrue();

        assertThat(works(ok(rotate(admin, first, "'overlapMs': 0")))).isTrue();
        assertThat(works(first)).isFalse();
    }

    @Test
    void only_a_lease_that_presented_the_new_secret_keeps_waiting() throws Exception {
        JsonObject first = create(admin, SERVICE);
        String holder = lease(first);
        String stale = lease(first);
        String waiter = lease(first);
        assertThat(Waiting.get(enqueue(first, holder, 1))).isEqualTo(200);
        CompletableFuture<Integer> staleWait = enqueue(first, stale, 2);
        CompletableFuture<Integer> wait = enqueue(first, waiter, 3);

        for (int i = 0; i <= SessionBinding.CREDENTIALS_MAX; i++) {
            JsonObject next = ok(rotate(admin, first));
            assertThat(keepAlive(next, holder)).isEqualTo(200);
            assertThat(keepAlive(next, waiter)).isEqualTo(200);
            assertThat(keepAlive(first, holder)).isEqualTo(i == 0 ? 200 : 401);
            ok(endOverlap(admin, first));
            assertThat(keepAlive(next, stale)).isEqualTo(410);
        }

        assertThat(Waiting.get(staleWait)).isEqualTo(410);
        assertThat(wait).isNotDone();
        ok(call(HttpMethod.DELETE, "/api/v1/leases/" + holder, "", "Authorization", bearer(ok(rotate(admin, first)))));
        assertThat(Waiting.get(wait)).isEqualTo(200);
    }

    @Test
    void a_binding_of_an_earlier_release_belongs_to_the_secret_of_its_time() throws Exception {
        JsonObject first = create(admin, SERVICE);
        String early = leaseWithoutSecretVersion(first);
        // In a real cluster, an upgrade separates such a binding from the next rotation.
        long boundMs = System.currentTimeMillis();
        Waiting.until("the binding's millisecond has passed", () -> System.currentTimeMillis() > boundMs);
        JsonObject second = ok(rotate(admin, first));
        String late = leaseWithoutSecretVersion(second);

        ok(endOverlap(admin, first));

        assertThat(keepAlive(second, early)).isEqualTo(410);
        assertThat(keepAlive(second, late)).isEqualTo(200);
    }

    private String leaseWithoutSecretVersion(JsonObject token) {
        String lease = lease(token);
        long session = Objects.requireNonNull(LeaseCredentials.decode(lease)).sessionId();
        String path = ReservedPath.SESSION_BINDING_PREFIX + HexFormat.of().toHexDigits(session);
        JsonObject stored =
                body("'credentials': [{'kind': 'TOKEN', 'name': 'ID', 'type': 'TOKEN', 'detail': 'ID'}], 'ended': false"
                        .replace("ID", token.getString("id")));
        server.submit(new Request.SetData(path, AccessStore.bytes(stored), Request.ANY_VERSION));
        return lease;
    }

    @Test
    void rotating_an_expired_token_revives_neither_its_secret_nor_its_leases_or_children() throws Exception {
        JsonObject first = create(admin, SERVICE);
        JsonObject child = create(bearer(first), SERVICE);
        String lease = lease(first);
        JsonObject expired = ok(rotate(admin, first, "'expiresInMs': 1"));
        Waiting.until("the token has expired", () -> !works(expired));
        assertThat(rotate(admin, child, "'expiresInMs': 1000").statusCode()).isEqualTo(409);

        JsonObject revived = ok(rotate(admin, first, hours(1)));

        assertThat(List.of(first, expired, child, revived))
                .filteredOn(this::works)
                .containsExactly(revived);
        assertThat(keepAlive(revived, lease)).isEqualTo(410);
    }

    @Test
    void a_token_cannot_extend_its_own_life() {
        JsonObject token = create(admin, "'roles': ['admin']", hours(2));
        JsonObject child = create(bearer(token), "'roles': ['admin']");
        JsonObject peer = create(admin, "'roles': ['admin']", hours(1));

        assertThat(rotate(bearer(token), token).statusCode()).isEqualTo(403);
        assertThat(rotate(bearer(child), token).statusCode()).isEqualTo(403);
        assertThat(rotate(admin, child, hours(3)).statusCode()).isEqualTo(409);
        assertThat(rotate(bearer(token), peer, hours(3)).statusCode()).isEqualTo(409);
        assertThat(rotate(bearer(peer), token).statusCode())
                .as("would shorten it")
                .isEqualTo(409);
        assertThat(ok(rotate(bearer(token), child)).getLong("expiresMs")).isEqualTo(token.getLong("expiresMs"));

        JsonObject overlap =
                ok(rotate(admin, token, hours(48), "'overlapMs': 600000")).getJsonObject("overlap");
        assertThat(create(bearer(token), SERVICE).getLong("expiresMs")).isEqualTo(overlap.getLong("untilMs"));
    }

    @Test
    void rotation_requires_the_permission_to_create_the_token() {
        String creator = createUserWithRules("cleo", "read orders");
        String other = createUserWithRules("otto", "read orders");
        JsonObject login = create(creator, "'personal': true", hours(1));
        JsonObject token = create(bearer(login), "'roles': ['of-cleo']");

        assertThat(rotate(other, token).statusCode()).isEqualTo(403);
        assertThat(endOverlap(other, token).statusCode()).isEqualTo(403);
        assertThat(rotate(admin, login).statusCode()).isEqualTo(403);
        assertThat(rotate(bearer(login), login).statusCode()).isEqualTo(403);
        assertThat(rotate(creator, token, "'neverExpires': true").statusCode()).isEqualTo(409);
        assertThat(rotate(creator, token, "'overlapMs': -1").statusCode()).isEqualTo(400);
        ok(rotate(bearer(login), token, hours(48)));
        ok(rotate(creator, login));

        ok(put(USERS + "cleo", body("'roles': ['service:billing']"), admin));
        assertThat(rotate(creator, token).statusCode()).isEqualTo(409);
    }
}
