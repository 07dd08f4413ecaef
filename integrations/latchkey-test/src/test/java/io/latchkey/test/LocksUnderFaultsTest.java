package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockInfo;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Injects faults while a client holds a lock, as the tests of users do. */
@LatchkeyTest(sessionTimeoutMillis = 60_000)
class LocksUnderFaultsTest {
    /** The timeout of sessions that must expire after missed heartbeats; long enough not to expire earlier. */
    private static final Duration SHORT_SESSION = Duration.ofSeconds(4);

    /** The ordered events of alice, who holds the lock, and bob, who waits for it. */
    private final List<String> events = new CopyOnWriteArrayList<>();

    private final CompletableFuture<LossReason> lost = new CompletableFuture<>();

    private LockLease aliceHolds(LockClient alice, String lock) throws InterruptedException {
        LockLease lease = alice.lock(lock).acquire();
        lease.onLost(
                reason -> {
                    events.add("alice has lost it");
                    lost.complete(reason);
                },
                Runnable::run);
        return lease;
    }

    private CompletableFuture<LockLease> bobWaits(LockClient bob, String lock) throws Exception {
        CompletableFuture<LockLease> granted =
                bob.lock(lock).acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        CompletableFuture<LockLease> recorded = granted.thenApply(lease -> {
            events.add("bob has it");
            return lease;
        });
        Waiting.until("bob waits", () -> queued(bob, lock) == 2);
        return recorded;
    }

    private static int queued(LockClient client, String lock) {
        try {
            return client.lock(lock).inspect().size();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void session_expiry_is_reported_before_the_next_waiter_acquires_the_lock(
            LatchkeyServer server, LockClient alice, LockClient bob) throws Exception {
        LockLease first = aliceHolds(alice, "expiry");
        CompletableFuture<LockLease> bobsLease = bobWaits(bob, "expiry");
        server.expireSession(alice);
        try (LockLease second = Waiting.get(bobsLease)) {
            assertThat(events).containsExactly("alice has lost it", "bob has it");
            assertThat(lost.join()).isEqualTo(LossReason.SESSION_EXPIRED);
            assertThat(first.isValid()).isFalse();
            assertThat(second.token()).isGreaterThan(first.token());
        }
        alice.lock("expiry").acquire().close(); // the client has a new session
    }

    /** One hour is longer than any wait in this test. */
    @Test
    void expire_session_takes_effect_immediately_for_a_one_hour_session() throws Exception {
        try (LatchkeyServer longSessionServer = LatchkeyServer.builder()
                .sessionTimeouts(Duration.ofSeconds(1), Duration.ofHours(1))
                .clientTimeout(Duration.ofHours(1))
                .start()) {
            LockClient slow = longSessionServer.lockClient("slow");
            LockLease lease = slow.lock("hour").acquire();
            assertThat(lease.remaining()).isGreaterThan(Duration.ofMinutes(40));
            longSessionServer.expireSession(slow);
            assertThat(Waiting.get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
        }
    }

    @Test
    void loss_is_reported_while_the_server_still_lists_the_holder(
            LatchkeyServer server, LockClient alice, LockClient bob) throws Exception {
        LockLease lease = aliceHolds(alice, "margin");
        CompletableFuture<LockLease> bobsLease = bobWaits(bob, "margin");
        CompletableFuture<LockInfo> infoAtLoss = new CompletableFuture<>();
        lease.onLost(reason -> bob.lock("margin").inspectAsync().thenAccept(infoAtLoss::complete), Runnable::run);
        server.expireSession(alice);
        assertThat(Waiting.get(infoAtLoss).holder().orElseThrow().owner()).isEqualTo("alice");
        Waiting.get(bobsLease).close();
    }

    @Test
    void partitioned_holder_loses_the_lock_and_the_waiter_acquires_it(LatchkeyServer server, LockClient bob)
            throws Exception {
        LockClient alice = server.lockClient("alice", options -> options.sessionTimeout(SHORT_SESSION));
        aliceHolds(alice, "partition");
        CompletableFuture<LockLease> bobsLease = bobWaits(bob, "partition");
        server.partition(alice);
        Waiting.get(bobsLease).close();
        assertThat(events).containsExactly("alice has lost it", "bob has it");
        assertThat(alice.state()).isNotEqualTo(ConnectionState.CONNECTED);
        assertThat(bob.state()).isEqualTo(ConnectionState.CONNECTED);
        server.heal();
        alice.lock("partition").acquire().close();
    }

    @Test
    void lock_survives_a_short_partition(LatchkeyServer server, LockClient alice) throws Exception {
        LockLease lease = aliceHolds(alice, "short");
        server.partition(alice);
        Waiting.until("alice is suspended", () -> alice.state() == ConnectionState.SUSPENDED);
        server.heal();
        Waiting.until("alice has reconnected", () -> alice.state() == ConnectionState.CONNECTED);
        Waiting.get(lease.verify());
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    @Tag("e2e")
    void holder_with_a_frozen_connection_reports_the_loss_before_the_handoff(LatchkeyServer server, LockClient bob)
            throws Exception {
        LockClient alice = server.lockClient("alice", options -> options.sessionTimeout(SHORT_SESSION));
        aliceHolds(alice, "silence");
        CompletableFuture<LockLease> bobsLease = bobWaits(bob, "silence");
        server.freeze(alice);
        Waiting.get(bobsLease).close();
        assertThat(events).containsExactly("alice has lost it", "bob has it");
        server.link(alice).heal();
        alice.lock("silence").acquire().close();
    }

    @Test
    @Tag("e2e")
    void frozen_server_does_not_expire_sessions_until_it_is_thawed(LatchkeyServer server) throws Exception {
        try (LockClient alice = server.lockClient("alice", options -> options.sessionTimeout(SHORT_SESSION));
                LockClient bob = server.lockClient("bob", options -> options.sessionTimeout(Waiting.SESSION))) {
            LockLease lease = aliceHolds(alice, "standstill");
            server.partition(alice);
            server.freeze();
            assertThat(Waiting.get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED); // by the client's own clock
            CompletableFuture<LockInfo> seen =
                    bob.lock("standstill").inspectAsync().toCompletableFuture();
            Await.sleep(
                    SHORT_SESSION); // twice the timeout in total, including the time that the client took to detect the
            // loss
            assertThat(seen).isNotDone();
            server.thaw();
            assertThat(Waiting.get(seen).size()).isEqualTo(1);
            bob.lock("standstill").acquire().close(); // the server expires the session later
        }
    }

    @Test
    void lock_survives_a_short_server_freeze(LatchkeyServer server, LockClient alice) throws Exception {
        LockLease lease = aliceHolds(alice, "nap");
        server.freeze(Duration.ofMillis(300));
        Waiting.get(lease.verify()); // completes after the freeze
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    @Tag("e2e")
    void third_party_client_is_partitioned_by_its_link_name(
            LatchkeyServer server, @ConnectString("service") String address, LockClient bob) throws Exception {
        try (CuratorFramework service = CuratorFrameworkFactory.newClient(
                address, (int) SHORT_SESSION.toMillis(), (int) Waiting.SESSION.toMillis(), new RetryForever(50))) {
            CompletableFuture<Boolean> sessionLost = new CompletableFuture<>();
            service.getConnectionStateListenable().addListener((client, state) -> {
                if (state == org.apache.curator.framework.state.ConnectionState.LOST) {
                    sessionLost.complete(true);
                }
            });
            service.start();
            new InterProcessMutex(service, "/locks/curators").acquire();
            server.link("service").partition();
            bob.lock("curators").acquire().close();
            assertThat(Waiting.get(sessionLost)).isTrue();
            server.heal();
            assertThat(service.blockUntilConnected((int) Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            server.expireSession(service.getZookeeperClient().getZooKeeper().getSessionId());
        }
    }

    @Test
    void invalid_fault_injection_targets_are_rejected_with_advice(LatchkeyServer server) {
        try (LockClient external = LockClient.connect(server.connectString())) {
            assertThatThrownBy(() -> server.partition(external))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("was not created by this server")
                    .hasMessageContaining("connectString(name)");
        }
        assertThatThrownBy(() -> server.expireSession(42))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("session 0x2a not found");
        assertThatThrownBy(server::killLeader)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("start three servers");
    }
}
