package io.latchkey.server;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.server.EmbeddedNodes.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.GroupView;
import io.latchkey.client.LeaderLatch;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.client.Membership;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A role loses its lock rules while its clients hold locks or wait for them. */
@Tag("e2e")
class RemovedLockRuleTest {
    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final ApiUser admin = new ApiUser(nodes, "admin");
    private FaultProxy proxy;
    private LockClient app;
    private LockClient other;
    private ZooKeeper inspector;
    private String token;

    @BeforeEach
    void start() throws Exception {
        nodes.start(1, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
        admin.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}");
        admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[]}");
        grant();
        token = token("app");
        proxy = new FaultProxy(nodes.clientPort(1));
        app = connect(proxy.address(), token);
        String adminToken = token("admin");
        other = connect("127.0.0.1:" + nodes.clientPort(1), adminToken);
        inspector = nodes.connect(1);
        inspector.addAuthInfo("latchkey", adminToken.getBytes(UTF_8));
    }

    @AfterEach
    void stop() throws Exception {
        app.close();
        other.close();
        inspector.close();
        proxy.close();
        nodes.close();
    }

    private String token(String role) {
        return admin.ok("POST", "access/tokens", "{\"name\":\"%s\",\"roles\":[\"%s\"]}".formatted(role, role))
                .getString("token");
    }

    private static LockClient connect(String server, String token) {
        return LockClient.connect(ClientOptions.builder(server)
                .token(token)
                .sessionTimeout(Duration.ofSeconds(40))
                .connectTimeout(Waiting.BOUND)
                .build());
    }

    private void grant() {
        admin.ok("PUT", "access/roles/app", "{\"rules\":[\"lock lock:\",\"lock election:\"]}");
    }

    private void deny() {
        admin.ok("PUT", "access/roles/app", "{\"rules\":[]}");
    }

    private void awaitChildren(String path, int count) throws Exception {
        until(path + " has " + count + " children", () -> {
            var stat = inspector.exists(path, false);
            return (stat == null ? 0 : stat.getNumChildren()) == count;
        });
    }

    @Test
    void lock_permission_does_not_allow_ending_a_minimum_hold() throws Exception {
        LockLease lease = other.lock("job")
                .tryAcquire(AcquireOptions.waitForever().withMinHold(Duration.ofHours(1)))
                .orElseThrow();
        get(lease.releaseAsync());
        String tombstone =
                "/locks/job/" + inspector.getChildren("/locks/job", false).get(0);

        inspector.addAuthInfo("latchkey", token.getBytes(UTF_8));

        assertThatThrownBy(() -> inspector.delete(tombstone, -1)).isInstanceOf(KeeperException.NoAuthException.class);
    }

    @Test
    void java_client_gives_up_everything_that_it_holds() throws Exception {
        LockLease lock = app.lock("report").acquire();
        LockLease permits = app.semaphore("seats", 2).acquire(2);
        Leadership term = get(app.election("shop").campaign());
        Membership member = app.group("crew").join(new byte[0]);
        other.lock("busy").acquire();
        CompletableFuture<LockLease> waiter =
                app.lock("busy").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        awaitChildren("/locks/busy", 2);
        deny();

        assertThat(get(lock.releaseAsync())).isTrue();
        assertThat(get(permits.releaseAsync())).isTrue();
        assertThat(get(term.resign())).isTrue();
        get(member.leave());
        waiter.cancel(false);
        awaitChildren("/locks/busy", 1);
        assertThatThrownBy(() -> app.lock("report").acquire()).hasMessageContaining("NO_AUTH");
    }

    @Test
    void release_whose_response_is_lost_is_confirmed() throws Exception {
        LockLease lock = app.lock("report").acquire();
        Membership member = app.group("crew").join(new byte[0]);
        deny();

        proxy.dropNextReplyTo(FaultProxy.DELETE);
        assertThat(get(lock.releaseAsync())).isTrue();
        proxy.dropNextReplyTo(FaultProxy.DELETE);
        get(member.leave());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "multi-lock", "semaphore"})
    void cancelled_attempt_removes_an_entry_that_was_never_confirmed(String recipe) throws Exception {
        app.lock("first").acquire();
        boolean permit = recipe.equals("semaphore");
        proxy.dropNextRepliesTo(permit ? FaultProxy.TAKE_PERMITS : FaultProxy.ACQUIRE, Integer.MAX_VALUE);
        var attempt = switch (recipe) {
            case "lock" -> app.lock("a").acquireAsync(AcquireOptions.waitForever());
            case "multi-lock" -> app.all("a", "b").acquireAsync(AcquireOptions.waitForever());
            default -> app.semaphore("a", 1).acquireAsync(AcquireOptions.waitForever());
        };
        String queue = permit ? "/locks/a/leases" : "/locks/a";
        awaitChildren(queue, 1);
        deny();

        assertThat(attempt.toCompletableFuture().cancel(false)).isTrue();
        awaitChildren(queue, 0);
    }

    @Test
    void permit_holder_learns_of_a_forced_release_and_a_waiter_leaves_the_queue() throws Exception {
        LockLease permit = app.semaphore("seats", 1).acquire();
        var waiter = app.semaphore("seats", 1).acquireAsync(AcquireOptions.waitForever());
        awaitChildren("/locks/seats/locks", 1);
        deny();

        assertThatThrownBy(() -> get(waiter)).hasMessageContaining("NO_AUTH");
        awaitChildren("/locks/seats/locks", 0);
        inspector.delete(permit.guard().path(), -1);
        assertThat(get(permit.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
    }

    @Test
    void curator_holder_releases_and_its_waiter_leaves_the_queue() throws Exception {
        try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString("127.0.0.1:" + nodes.clientPort(1))
                .authorization("latchkey", token.getBytes(UTF_8))
                .ensembleTracker(false)
                .retryPolicy(new RetryForever(50))
                .build()) {
            curator.start();
            InterProcessMutex held = new InterProcessMutex(curator, "/locks/report");
            held.acquire();
            other.lock("busy").acquire();
            FutureTask<Boolean> waiter = new FutureTask<>(() -> {
                new InterProcessMutex(curator, "/locks/busy").acquire();
                return true;
            });
            Thread thread = new Thread(waiter);
            thread.setDaemon(true);
            thread.start();
            awaitChildren("/locks/busy", 2);
            deny();

            awaitChildren("/locks/busy", 1);
            assertThatThrownBy(waiter::get).hasCauseInstanceOf(KeeperException.NoAuthException.class);
            held.release();
            awaitChildren("/locks/report", 0);
        }
    }

    @Test
    void http_client_releases_resigns_and_ends_its_lease() {
        admin.ok("PUT", "access/users/ann", "{\"password\":\"ann-secret-12\",\"roles\":[\"app\"]}");
        ApiUser ann = new ApiUser(nodes, "ann");
        String lease = ann.ok("POST", "leases", "{\"ttlMs\":40000}").getString("lease");
        JsonObject body = new JsonObject().put("lease", lease);
        Map<String, JsonObject> held = Map.of(
                "locks/release/report",
                ann.ok("POST", "locks/acquire/report", body.encode()),
                "elections/resign/shop",
                ann.ok("POST", "elections/campaign/shop", body.encode()));
        deny();

        held.forEach((path, hold) -> {
            String release = body.put("token", hold.getString("token")).encode();
            assertThat(ann.ok("POST", path, release).getBoolean("released")).isTrue();
            assertThat(ann.ok("POST", path, release).getBoolean("released")).isFalse();
        });
        ann.ok("DELETE", "leases/" + lease, "");
    }

    @Test
    void candidate_and_group_view_report_the_denial_and_recover() throws Exception {
        try (GroupView crew = app.group("crew").members();
                LeaderLatch latch = app.leaderLatch("shop")) {
            get(crew.ready());
            deny();
            latch.start();
            Membership member = other.group("crew").join(new byte[0]);
            until("the view is stale", () -> !crew.isLive());
            until(
                    "the candidate reports the denial",
                    () -> latch.failure().toString().contains("NO_AUTH"));

            grant();
            until(
                    "the view has the member",
                    () -> crew.isLive() && crew.snapshot().containsKey(member.id()));
            until("the candidate leads", latch::hasLeadership);
            assertThat(latch.failure()).isEmpty();
        }
    }
}
