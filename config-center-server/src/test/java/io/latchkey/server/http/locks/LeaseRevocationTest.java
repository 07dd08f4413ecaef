package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP leases are bound to the credential that created them. */
class LeaseRevocationTest extends AuthenticatedServerTestBase {
    private static final String LEASES = "/api/v1/leases";
    private static final int SHORT_MS = 6_000;
    private static final int LONG_MS = 40_000;

    @Override
    protected Map<Setting<?>, String> settings() {
        return Map.of(Settings.HTTP_PROXIES, "");
    }

    private String lease(String authorization, int ttlMs) {
        HttpResponse<String> created = post(LEASES, new JsonObject().put("ttlMs", ttlMs), authorization);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return json(created).getString("lease");
    }

    private int acquire(String authorization, String lease, String lock) {
        return post(
                        "/api/v1/locks/acquire/" + lock,
                        new JsonObject().put("lease", lease).put("waitMs", 0),
                        authorization)
                .statusCode();
    }

    private int keepAlive(String authorization, String lease) {
        return call(HttpMethod.PUT, LEASES + "/" + lease + "/keep-alive", "", "Authorization", authorization)
                .statusCode();
    }

    private void setDisabled(String name, boolean disabled) {
        assertThat(put(USERS + name, new JsonObject().put("disabled", disabled), admin)
                        .statusCode())
                .isEqualTo(200);
    }

    private int queueSize(String lock) {
        return server.tree().queue("/locks/" + lock).size();
    }

    /** Queues a request behind the administrator's lock, on a connection that the test controls. */
    private Socket waitFor(String lock, String authorization, String lease, boolean managed) throws Exception {
        assertThat(acquire(admin, lease(admin, LONG_MS), lock)).isEqualTo(200);
        String body = new JsonObject()
                .put("lease", lease)
                .put("attempt", "1")
                .put("waitMs", 45_000)
                .encode();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.getOutputStream()
                .write(("POST /api/v1/locks/acquire/" + lock + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: "
                                + authorization
                                + "\r\n" + LockParameters.MANAGED_LEASE + ": " + managed
                                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length()
                                + "\r\n\r\n" + body)
                        .getBytes(UTF_8));
        Waiting.until("the request is queued", () -> queueSize(lock) == 2);
        return socket;
    }

    private static String readResponse(Socket socket) throws IOException {
        StringBuilder response = new StringBuilder();
        for (int c = 0; c != '}' && c != -1; response.append((char) c)) {
            c = socket.getInputStream().read();
        }
        return response.toString();
    }

    @Test
    void another_user_cannot_use_a_lease() {
        String owner = createUserWithRules("owner", "lock shop/");
        String other = createUserWithRules("other", "lock shop/");
        String lease = lease(owner, LONG_MS);

        assertThat(keepAlive(other, lease)).isEqualTo(403);
        assertThat(acquire(other, lease, "shop/foreign")).isEqualTo(403);
        assertThat(get(LEASES + "/" + lease, other).statusCode()).isEqualTo(403);
        assertThat(call(HttpMethod.DELETE, LEASES + "/" + lease, "", "Authorization", other)
                        .statusCode())
                .isEqualTo(403);
        assertThat(keepAlive(owner, lease)).isEqualTo(200);
    }

    @Test
    void an_unbound_lease_is_bound_on_its_first_use() {
        LeaseCredentials old = new LeaseCredentials(17, new byte[16]);
        server.submit(new Request.OpenSession(old.sessionId(), old.password(), LONG_MS));

        assertThat(keepAlive(createUserWithRules("first", "lock shop/"), old.encode()))
                .isEqualTo(200);
        assertThat(keepAlive(admin, old.encode())).isEqualTo(403);
    }

    /** The leader's periodic sweep does not remove an entry that has reached the head of its queue. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revoked_waiter_does_not_block_a_lock_that_is_released_right_afterwards(boolean managed) throws Exception {
        String name = "next-" + managed;
        String user = createUserWithRules(name, "lock shop/");
        String lease = lease(user, LONG_MS);
        long session = Objects.requireNonNull(LeaseCredentials.decode(lease)).sessionId();
        String queue = "/locks/shop/" + name;

        try (Socket waiting = waitFor("shop/" + name, user, lease, managed)) {
            String holder = server.tree().queue(queue).names().get(0);
            setDisabled(name, true);
            assertThat(readResponse(waiting)).contains(" 410 ");
            server.submit(new Request.Delete(queue + "/" + holder, Request.ANY_VERSION));

            Waiting.until("the waiter leaves the queue", () -> queueSize("shop/" + name) == 0);
            assertThat(server.tree().session(session)).as("the unexpired lease").isNotNull();
        }
    }

    @Test
    void enabling_a_user_again_does_not_revive_the_lease() throws Exception {
        String user = createUserWithRules("returning", "lock shop/");
        String lease = lease(user, LONG_MS);
        long session = Objects.requireNonNull(LeaseCredentials.decode(lease)).sessionId();

        setDisabled("returning", true);
        Waiting.until("the leader ends the lease", () -> {
            DataTree tree = server.tree();
            SessionBinding binding = SessionBinding.of(tree, AccessStore.read(tree), session);
            return binding == null || binding.ended();
        });
        setDisabled("returning", false);

        assertThat(keepAlive(user, lease)).isEqualTo(410);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deleting_a_revoked_lease_releases_its_locks_immediately(boolean withCredential) {
        String name = "confirming-" + withCredential;
        String user = createUserWithRules(name, "lock shop/");
        String lease = lease(user, LONG_MS);
        String[] headers = withCredential ? new String[] {"Authorization", user} : new String[0];
        assertThat(acquire(user, lease, "shop/" + name)).isEqualTo(200);
        assertThat(call(HttpMethod.DELETE, LEASES + "/" + lease, "").statusCode())
                .isEqualTo(401);

        setDisabled(name, true);
        long session = Objects.requireNonNull(LeaseCredentials.decode(lease)).sessionId();
        String guessed = new LeaseCredentials(session, new byte[16]).encode();
        assertThat(call(HttpMethod.DELETE, LEASES + "/" + guessed, "", headers).statusCode())
                .isEqualTo(401);
        assertThat(queueSize("shop/" + name)).isEqualTo(1);

        assertThat(call(HttpMethod.DELETE, LEASES + "/" + lease, "", headers).statusCode())
                .isEqualTo(204);
        assertThat(queueSize("shop/" + name)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("access-19")
    @Tag("e2e")
    void revoked_lease_keeps_its_locks_for_the_ttl_even_if_a_proxy_reads_the_loss(boolean disconnects)
            throws Exception {
        String name = "silent-" + disconnects;
        String user = createUserWithRules(name, "lock shop/");
        String lease = lease(user, SHORT_MS);
        assertThat(acquire(user, lease, "shop/" + name)).isEqualTo(200);

        try (Socket waiting = waitFor("shop/awaited-" + name, user, lease, false)) {
            long renewed = System.nanoTime();
            assertThat(keepAlive(user, lease)).isEqualTo(200);
            setDisabled(name, true);
            if (disconnects) {
                assertThat(readResponse(waiting)).contains(" 410 ", "lease-gone");
                waiting.close();
            }

            Waiting.until("the lock is released", () -> queueSize("shop/" + name) == 0);
            assertThat(Duration.ofNanos(System.nanoTime() - renewed)).isGreaterThan(Duration.ofMillis(SHORT_MS));
        }
    }
}
