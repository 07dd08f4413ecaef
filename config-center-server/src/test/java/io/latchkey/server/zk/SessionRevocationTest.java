package io.latchkey.server.zk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.settings.Setting;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Client port sessions are bound to their credentials on every server, whether or not the client is connected. */
@Tag("e2e")
class SessionRevocationTest extends ThreeServerTestBase {
    private static final int SHORT_MS = 4_000;
    private static final int LONG_MS = 40_000;
    /** What the guarantee allows in addition to the session timeout. */
    private static final int REVOCATION_MS = 2_000;

    private static final String OWNER = "ann:" + PASSWORD;

    private final Map<Integer, Path> dataDirs = new HashMap<>();

    @Override
    protected Map<Setting<?>, String> settings(int id, Path dir) {
        dataDirs.put(id, dir.resolve("node-" + id));
        return Map.of();
    }

    private static LockClient client(String server, JsonObject token, int sessionMs) {
        return LockClient.connect(ClientOptions.builder(server)
                .connectTimeout(Waiting.BOUND)
                .sessionTimeout(Duration.ofMillis(sessionMs))
                .token(token.getString("token"))
                .build());
    }

    private LockClient successor() {
        return client("127.0.0.1:" + clientPort(3), token("next", "lock shop/"), LONG_MS);
    }

    private void revoke(JsonObject token) {
        assertThat(status(1, "DELETE", ACCESS + "tokens/" + token.getString("id"), ADMIN_KEY_HEADER))
                .isEqualTo(204);
    }

    private static void authenticate(RawClient client, String credentials) throws IOException {
        assertThat(client.call(OpCode.AUTH, new AuthPacket(0, "digest", credentials.getBytes(UTF_8)))
                        .err())
                .isZero();
    }

    /** Opens a session, authenticates and disconnects. */
    private ConnectResponse abandonedSession(int sessionMs, String... credentials) throws IOException {
        try (RawClient client = new RawClient(clientPort(1))) {
            ConnectResponse session = client.connect(0, new byte[16], sessionMs);
            for (String one : credentials) {
                authenticate(client, one);
            }
            return session;
        }
    }

    private static boolean resume(RawClient client, ConnectResponse session) throws IOException {
        return client.connect(session.getSessionId(), session.getPasswd(), session.getTimeOut())
                        .getTimeOut()
                > 0;
    }

    private boolean canResume(int server, ConnectResponse session) throws IOException {
        try (RawClient client = new RawClient(clientPort(server))) {
            return resume(client, session);
        }
    }

    private String addUser(String name) {
        assertThat(put(1, ACCESS + "users/" + name, user("viewer"), ADMIN_KEY_HEADER)
                        .statusCode())
                .isEqualTo(200);
        return name + ":" + PASSWORD;
    }

    private void setDisabled(String name, boolean disabled) {
        assertThat(put(1, ACCESS + "users/" + name, new JsonObject().put("disabled", disabled), ADMIN_KEY_HEADER)
                        .statusCode())
                .isEqualTo(200);
    }

    private int waiters(String lock) {
        return json(get(1, "/api/v1/locks?consistency=linearizable&path=/locks/" + lock, ADMIN_KEY_HEADER))
                .getJsonArray("locks")
                .getJsonObject(0)
                .getInteger("waiting");
    }

    @Test
    @Tag("access-19")
    void holder_loses_its_lock_if_its_token_is_revoked_while_it_reconnects() throws Exception {
        JsonObject token = token("reconnecting", "lock shop/");
        try (FaultProxy network = new FaultProxy(clientPort(2));
                LockClient holder = client(network.address(), token, LONG_MS);
                LockClient next = successor()) {
            LockLease held = holder.lock("shop/reconnecting").acquire();
            network.refuse();
            network.cut();
            revoke(token);
            network.heal();

            assertThat(next.lock("shop/reconnecting").tryAcquire(Duration.ofMillis(LONG_MS * 3 / 4)))
                    .as("the holder confirms the loss, so the lock is free before the session timeout")
                    .isPresent();
            assertThat(held.isValid()).isFalse();
        }
    }

    @Test
    void revoked_holder_with_a_stop_time_confirms_the_loss_only_when_it_closes() throws Exception {
        JsonObject token = token("stopping", "lock shop/");
        Duration half = Duration.ofMillis(LONG_MS / 2);
        ClientOptions options = ClientOptions.builder("127.0.0.1:" + clientPort(2))
                .connectTimeout(Waiting.BOUND)
                .sessionTimeout(half)
                .token(token.getString("token"))
                .build();
        try (LockClient next = successor()) {
            try (LockClient holder = Waiting.get(LockClient.connectAsync(options, half))) {
                LockLease held = holder.lock("shop/stopping").acquire();
                revoke(token);
                Waiting.get(held.lost());
                assertThat(next.lock("shop/stopping").tryAcquire(Duration.ofMillis(300)))
                        .isEmpty();
            }
            assertThat(next.lock("shop/stopping").tryAcquire(half)).isPresent();
        }
    }

    @Test
    @Tag("access-19")
    void a_partitioned_holder_loses_its_lock_before_the_successor_gets_it() throws Exception {
        JsonObject token = token("partitioned", "lock shop/");
        try (FaultProxy network = new FaultProxy(clientPort(2));
                LockClient next = successor();
                LockClient holder = client(network.address(), token, SHORT_MS)) {
            LockLease held = holder.lock("shop/partitioned").acquire();
            network.blackhole();
            revoke(token);

            next.lock("shop/partitioned").acquire().close();

            assertThat(held.isValid()).isFalse();
        }
    }

    @Test
    void a_revoked_waiter_leaves_the_queue_before_its_session_expires() throws Exception {
        long start = System.nanoTime();
        JsonObject token = token("waiter", "lock shop/");
        try (FaultProxy network = new FaultProxy(clientPort(2));
                LockClient holder = successor();
                LockClient waiter = client(network.address(), token, LONG_MS);
                LockLease held = holder.lock("shop/queue").acquire()) {
            var unused = waiter.lock("shop/queue").acquireAsync(AcquireOptions.waitForever());
            until("the waiter is queued", () -> waiters("shop/queue") == 1);

            network.refuse();
            network.cut();

            revoke(token);

            until("the waiter is removed", () -> waiters("shop/queue") == 0);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMillis(LONG_MS));
            assertThat(held.isValid()).isTrue();
        }
    }

    @Test
    void a_stock_client_keeps_its_session_across_a_failover_and_does_not_see_the_binding() throws Exception {
        String servers = "127.0.0.1:" + clientPort(2) + ",127.0.0.1:" + clientPort(3);
        try (ZooKeeper client = new ZooKeeper(servers, LONG_MS, event -> {})) {

            client.addAuthInfo("digest", OWNER.getBytes(UTF_8));
            client.create("/failover", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            assertThat(get(1, ACCESS + "audit?consistency=linearizable", ADMIN_KEY_HEADER)
                            .body())
                    .doesNotContain("binding");

            for (int id : new int[] {2, 3}) {
                stop(id);
                start(id);
                until("server " + id + " is ready", () -> status(id, "GET", "/readyz", ADMIN_KEY_HEADER) == 200);
            }

            until("the client is served again", () -> {
                try {
                    return client.exists("/failover", false) != null;
                } catch (KeeperException.ConnectionLossException e) {
                    return false;
                }
            });
            assertThat(client.getEphemerals()).containsExactly("/failover");
            assertThat(get(1, "/api/v1/sessions", ADMIN_KEY_HEADER).body()).doesNotContain("binding");
        }
    }

    @Test
    void only_the_owner_can_renew_a_resumed_session() throws Exception {
        String other = addUser("other");
        ConnectResponse session = abandonedSession(LONG_MS, OWNER);

        try (RawClient client = new RawClient(clientPort(2))) {
            assertThat(resume(client, session)).isTrue();
            authenticate(client, other);
            client.send(OpCode.PING);
            client.expectClosed();
        }
        try (RawClient client = new RawClient(clientPort(3))) {
            assertThat(resume(client, session)).isTrue();
            authenticate(client, other);
            authenticate(client, OWNER);
            client.send(OpCode.PING);
            assertThat(client.read().err()).isZero();
        }
    }

    @Test
    void repeated_handshakes_without_the_credential_do_not_keep_a_session() throws Exception {
        ConnectResponse session = abandonedSession(SHORT_MS, OWNER);

        until("the session is rejected", () -> !canResume(2, session));
    }

    /**
     * A request can restart the timeout even though it is rejected. Other sessions measure the leader's time, so a slow
     * machine does not fail this test.
     */
    @Test
    void no_request_restarts_the_timeout_of_a_revoked_session_or_lease() throws Exception {
        int timeoutMs = 2 * SHORT_MS;
        String owner = basic("insistent", PASSWORD);
        role("locker", "lock shop/");
        assertThat(put(1, ACCESS + "users/insistent", user("locker"), ADMIN_KEY_HEADER)
                        .statusCode())
                .isEqualTo(200);
        JsonObject ttl = new JsonObject().put("ttlMs", timeoutMs);
        String lease = json(post(1, "leases", ttl, owner)).getString("lease");
        JsonObject acquire = new JsonObject().put("lease", lease);
        String token = json(post(1, "locks/acquire/shop/held", acquire, owner)).getString("token");
        ConnectResponse session = abandonedSession(timeoutMs, "insistent:" + PASSWORD);
        List<Long> revoked = List.of(
                session.getSessionId(),
                Objects.requireNonNull(LeaseCredentials.decode(lease)).sessionId());

        setDisabled("insistent", true);
        long bound = abandonedSession(timeoutMs + REVOCATION_MS).getSessionId();
        long halfway = abandonedSession(SHORT_MS).getSessionId();
        until("half of the timeout has elapsed", () -> tree(1).session(halfway) == null);
        until("the revocation is permanent", () -> revoked.stream().allMatch(this::hasEnded));
        setDisabled("insistent", false); // The owner's requests now pass authentication.
        for (int id : ALL) {
            sync(id);
            assertThat(canResume(id, session)).isFalse();
            assertThat(List.of(
                            send(id, "PUT", "/api/v1/leases/" + lease + "/keep-alive", "", "Authorization", owner),
                            get(id, "/api/v1/leases/" + lease, owner),
                            post(id, "locks/acquire/shop/free", acquire, owner),
                            post(id, "locks/release/shop/held", acquire.copy().put("token", token), owner)))
                    .extracting(HttpResponse::statusCode)
                    .containsOnly(410);
        }

        until("the bound has elapsed", () -> tree(1).session(bound) == null);
        assertThat(revoked).allMatch(id -> tree(1).session(id) == null, "has expired");
    }

    private HttpResponse<String> post(int server, String path, JsonObject body, String authorization) {
        return send(server, "POST", "/api/v1/" + path, body.encode(), "Authorization", authorization);
    }

    private boolean hasEnded(long session) {
        DataTree tree = tree(1);
        SessionBinding binding = SessionBinding.of(tree, AccessStore.read(tree), session);
        return binding == null || binding.ended();
    }

    @Test
    void authenticating_as_another_user_does_not_escape_a_revocation() throws Exception {
        ConnectResponse session = abandonedSession(LONG_MS, addUser("first"), OWNER);
        assertThat(canResume(2, session)).isTrue();

        setDisabled("first", true);

        assertThat(canResume(3, session)).isFalse();
    }
}
