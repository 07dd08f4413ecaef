package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.NodeEnvironment;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A membership change has stopped halfway: an observer is a member, but has never started. */
@Tag("e2e")
class UnstartedMemberTest extends ThreeServerTestBase {
    private static final int SHORT_MS = 4_000;
    private static final int LONG_MS = 40_000;

    private final StoppedClock clock = new StoppedClock();
    private FaultProxy observer;

    /** Starts without a jump, which would delay schedules. */
    private static final class StoppedClock implements ServerClock {
        private final long originMs = SYSTEM.wallMs();
        private volatile long startedMs = Long.MAX_VALUE;

        void start() {
            startedMs = SYSTEM.monotonicMs();
        }

        @Override
        public long wallMs() {
            return originMs + monotonicMs();
        }

        @Override
        public long monotonicMs() {
            long nowMs = SYSTEM.monotonicMs();
            return nowMs - Math.min(nowMs, startedMs);
        }

        @Override
        public void every(Vertx vertx, long periodMs, Supplier<Future<?>> task) {
            SYSTEM.every(vertx, periodMs, task);
        }
    }

    @Override
    protected NodeEnvironment environment() {
        return new NodeEnvironment() {
            @Override
            public MemoryStorage open(DiskConfig config) {
                return MemoryStorage.empty();
            }

            @Override
            public ServerClock clock() {
                return clock;
            }
        };
    }

    @Override
    protected Map<Setting<?>, String> settings(int id, Path directory) {
        return Map.of(Settings.CLIENT_ROLLOUT_GRACE_MS, "100");
    }

    @BeforeAll
    void addObserver() throws Exception {
        createRollout(
                "scheduled", "at", Instant.ofEpochMilli(clock.wallMs() + 1).toString());
        createRollout("unobserved", "steps", JsonArray.of("all"));
        observer = new FaultProxy(clientPort(1));
        observer.refuse();
        JsonObject member = JsonObject.of("address", observer.address(), "kind", "OBSERVER");
        HttpResponse<String> added = put(1, "/api/v1/cluster/members/4", member, ADMIN_KEY_HEADER);
        assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
        for (int id : ALL) {
            sync(id);
        }
        assertThat(status(1, "GET", KEYS + "scheduled", ADMIN_KEY_HEADER)).isEqualTo(404);
        clock.start();
    }

    private void createRollout(String key, String option, Object value) {
        JsonArray changes = JsonArray.of(JsonObject.of("key", key, "value", "1"));
        post("namespaces/orders/rollouts", JsonObject.of("changes", changes, option, value), basic("ann", PASSWORD));
    }

    @AfterAll
    void closeObserver() throws Exception {
        observer.close();
    }

    private static LockClient client(String server, JsonObject token, int sessionMs) {
        return LockClient.connect(ClientOptions.builder(server)
                .connectTimeout(Waiting.BOUND)
                .sessionTimeout(Duration.ofMillis(sessionMs))
                .token(token.getString("token"))
                .build());
    }

    private void revoke(JsonObject token) {
        assertThat(status(1, "DELETE", ACCESS + "tokens/" + token.getString("id"), ADMIN_KEY_HEADER))
                .isEqualTo(204);
    }

    private JsonObject post(String path, JsonObject body, String authorization) {
        HttpResponse<String> response =
                send(1, "POST", "/api/v1/" + path, body.encode(), "Authorization", authorization);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return json(response);
    }

    private String lease(String authorization) {
        return post("leases", JsonObject.of("ttlMs", LONG_MS), authorization).getString("lease");
    }

    @Test
    void revoked_holder_loses_its_lock_before_the_successor_gets_it() throws Exception {
        JsonObject token = token("holder", "lock shop/");
        try (FaultProxy network = new FaultProxy(clientPort(2));
                LockClient next = client("127.0.0.1:" + clientPort(3), token("next", "lock shop/"), LONG_MS);
                LockClient holder = client(network.address(), token, SHORT_MS)) {
            LockLease held = holder.lock("shop/job").acquire();
            network.blackhole();
            revoke(token);

            next.lock("shop/job").acquire().close();

            assertThat(held.isValid()).as("the revoked holder's lease is valid").isFalse();
        }
    }

    @Test
    void session_that_was_revoked_while_disconnected_cannot_be_resumed() throws Exception {
        JsonObject token = token("disconnected", "lock shop/");
        ConnectResponse session;
        try (RawClient client = new RawClient(clientPort(2))) {
            session = client.connect(0, new byte[16], LONG_MS);
            byte[] secret = token.getString("token").getBytes(StandardCharsets.UTF_8);
            assertThat(client.call(OpCode.AUTH, new AuthPacket(0, "latchkey", secret))
                            .err())
                    .isZero();
        }

        revoke(token);

        try (RawClient client = new RawClient(clientPort(1))) {
            assertThat(client.connect(session.getSessionId(), session.getPasswd(), LONG_MS)
                            .getTimeOut())
                    .isZero();
        }
    }

    @Test
    void scheduled_release_is_published() throws Exception {
        until("the key exists", () -> status(1, "GET", KEYS + "scheduled", ADMIN_KEY_HEADER) == 200);
    }

    @Test
    void resume_without_evidence_marks_the_rollout_as_unverified() throws Exception {
        String rollout = "namespaces/orders/rollouts/2";
        until(
                "the rollout has paused",
                () -> json(get(1, "/api/v1/" + rollout, ADMIN_KEY_HEADER))
                        .getString("state")
                        .equals("paused"));

        JsonObject resumed = post(rollout + "/resume", new JsonObject(), basic("ann", PASSWORD));

        assertThat(resumed.getBoolean("unverified")).isTrue();
    }

    @Test
    void draft_version_is_not_reused() {
        JsonObject save = JsonObject.of("changes", JsonArray.of(JsonObject.of("key", "draft", "value", "1")));
        String ann = basic("ann", PASSWORD);
        post("namespaces/orders/drafts", save, ann);
        assertThat(status(1, "DELETE", "/api/v1/namespaces/orders/drafts/draft", ann))
                .isEqualTo(204);

        JsonObject second = post("namespaces/orders/drafts", save, ann)
                .getJsonArray("drafts")
                .getJsonObject(0);

        assertThat(second.getInteger("version")).isGreaterThan(1);
    }

    @Test
    void lease_rejects_another_token() {
        String lease = lease("Bearer " + token("owner", "lock shop/").getString("token"));
        String other = "Bearer " + token("other", "lock shop/").getString("token");

        assertThat(status(1, "DELETE", "/api/v1/leases/" + lease, other)).isEqualTo(403);
    }

    @Test
    void curator_latch_waits_for_an_http_candidate() throws Exception {
        String ann = basic("ann", PASSWORD);
        post("elections/campaign/job", JsonObject.of("lease", lease(ann), "owner", "http"), ann);
        try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString("127.0.0.1:" + clientPort(1))
                .authorization("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8))
                .retryPolicy(new RetryOneTime(100))
                .build()) {
            curator.start();
            try (LeaderLatch latch = new LeaderLatch(curator, "/elections/job", "curator")) {
                latch.start();
                Waiting.until("the latch has joined", () -> latch.getOurPath() != null);

                assertThat(latch.getLeader().getId()).isEqualTo("http");
            }
        }
    }
}
