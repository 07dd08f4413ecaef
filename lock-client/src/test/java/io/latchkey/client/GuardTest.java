package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.testing.ClientTestBed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guarded writes, which the server rejects once the lock is lost. */
class GuardTest extends ClientTestBase {
    private ConfigClient config;
    private ZooKeeper zooKeeper;

    @BeforeEach
    void start() throws Exception {
        config = ConfigClient.connect(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .build());
        zooKeeper = bench.zooKeeper();
    }

    @AfterEach
    void stop() {
        config.close();
    }

    private String stored(String key) throws Exception {
        catchUp(zooKeeper);
        return new String(zooKeeper.getData("/config/" + key, false, null), StandardCharsets.UTF_8);
    }

    private String entry(LockLease lease) {
        return lease.guard().path();
    }

    @Test
    void guarded_writes_succeed_while_the_lock_is_held() throws Exception {
        LockLease lease = bench.direct().lock("orders/42").acquire();
        assertThat(lease.guard().lock()).isEqualTo("orders/42");
        int version = get(config.publish("orders/deep/key", "first", lease.guard()));
        assertThat(version).isZero();
        assertThat(get(config.publish("orders/deep/key", "second", version, lease.guard())))
                .isEqualTo(1);
        assertThatThrownBy(() -> get(config.publish("orders/deep/key", "third", version, lease.guard())))
                .hasCauseInstanceOf(ConfigConflictException.class);
        assertThat(get(config.publish("orders/new", "made", -1, lease.guard()))).isZero();
        assertThat(get(config.remove("orders/new", lease.guard()))).isTrue();
        assertThat(get(config.remove("orders/new", lease.guard()))).isFalse();
        assertThat(get(config.publish("orders/deep", "a folder too", lease.guard())))
                .isEqualTo(1);
        assertThat(get(config.remove("orders/deep", lease.guard()))).isTrue();
        assertThat(stored("orders/deep/key")).isEqualTo("second");
        assertThat(zooKeeper.getData("/config/orders/deep", false, null)).isNull();
    }

    @Test
    void guarded_writes_are_rejected_after_session_expiry() throws Exception {
        get(config.publish("orders/kept", "as it was"));
        LockClient client = bench.behindProxy();
        LockLease lease = client.lock("door").acquire();
        ServerSession session = client.core.session().serverSession();
        bench.proxy.blackhole(); // the holder receives no notification
        bench.server.expire(session.id());
        until("the entry is removed", () -> bench.queued("door") == 0);
        assertThat(lease.isValid()).isTrue();
        assertRejected(lease.guard());
    }

    @Test
    void guarded_writes_are_rejected_after_the_entry_is_removed() throws Exception {
        get(config.publish("orders/kept", "as it was"));
        LockLease lease = bench.direct().lock("door").acquire();
        bench.server.remove(entry(lease));
        LockLease next = bench.direct().lock("door").acquire();
        assertRejected(lease.guard());
        get(config.publish("orders/kept", "by the next", next.guard()));
        assertThat(stored("orders/kept")).isEqualTo("by the next");
    }

    private void assertRejected(LockGuard guard) throws Exception {
        List<CompletableFuture<?>> writes = List.of(
                config.publish("orders/kept", "too late", guard).toCompletableFuture(),
                config.publish("orders/kept", "too late", 0, guard).toCompletableFuture(),
                config.publish("orders/other/absent", "too late", -1, guard).toCompletableFuture(),
                config.publish("elsewhere/deep/absent", "too late", guard).toCompletableFuture(),
                config.remove("orders/kept", guard).toCompletableFuture());
        for (CompletableFuture<?> write : writes) {
            assertThatThrownBy(() -> get(write)).hasCauseInstanceOf(LeaseLostException.class);
        }
        assertThatThrownBy(() -> zooKeeper.multi(List.of(
                        Op.check(guard.path(), guard.version()), Op.setData("/config/orders/kept", new byte[1], -1))))
                .isInstanceOf(KeeperException.NoNodeException.class);
        assertThat(stored("orders/kept")).isEqualTo("as it was");
        assertThat(zooKeeper.getChildren("/config/orders", false)).containsExactly("kept");
        assertThat(zooKeeper.exists("/config/elsewhere", false)).isNull();
    }

    @Test
    void leadership_guard_rejects_writes_after_resignation() throws Exception {
        LeaderElection election = bench.direct().election("boss");
        Leadership leadership = get(election.campaign());
        get(config.publish("orders/kept", "by the leader", leadership.guard()));
        get(leadership.resign());
        assertThatThrownBy(() -> get(config.publish("orders/kept", "too late", leadership.guard())))
                .hasCauseInstanceOf(LeaseLostException.class);
        assertThat(stored("orders/kept")).isEqualTo("by the leader");
        election.close();
    }

    @Test
    void zookeeper_client_can_use_the_guard_in_a_multi_check() throws Exception {
        LockLease lease = bench.direct().lock("door").acquire();
        LockGuard guard = lease.guard();
        zooKeeper.create("/data", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zooKeeper.setData(guard.path(), new byte[] {1}, -1); // the entry's data is irrelevant
        zooKeeper.multi(List.of(Op.check(guard.path(), guard.version()), Op.setData("/data", new byte[] {7}, -1)));
        assertThat(zooKeeper.getData("/data", false, null)).containsExactly(7);
        get(lease.releaseAsync());
        assertThatThrownBy(() -> zooKeeper.multi(
                        List.of(Op.check(guard.path(), guard.version()), Op.setData("/data", new byte[] {8}, -1))))
                .isInstanceOf(KeeperException.NoNodeException.class);
        assertThat(zooKeeper.getData("/data", false, null)).containsExactly(7);
    }

    @Test
    @Tag("trap-19")
    void guarded_writes_racing_with_lock_loss_never_commit_after_it() throws Exception {
        get(config.publish("orders/raced", "first"));
        DLock lock = bench.direct().lock("door");
        for (int round = 0; round < 20; round++) {
            LockLease lease = lock.acquire();
            List<CompletableFuture<Integer>> writes = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                writes.add(config.publish("orders/raced", "write " + i, lease.guard())
                        .toCompletableFuture());
            }
            get(writes.get(round * 5)); // the remaining writes are in flight
            bench.server.remove(entry(lease));
            catchUp(zooKeeper);
            long lost = zooKeeper.exists("/locks/door", false).getPzxid();
            int last = -1;
            for (int i = 0; i < writes.size(); i++) {
                if (succeeded(writes.get(i))) {
                    assertThat(last).as("no write is rejected before the loss").isEqualTo(i - 1);
                    last = i;
                }
            }
            assertThat(last).isBetween(round * 5, writes.size());
            catchUp(zooKeeper);
            assertThat(zooKeeper.exists("/config/orders/raced", false).getMzxid())
                    .isLessThan(lost);
            assertThat(stored("orders/raced")).isEqualTo("write " + last);
        }
    }

    private static boolean succeeded(CompletableFuture<Integer> write) throws Exception {
        try {
            get(write);
            return true;
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(LeaseLostException.class);
            return false;
        }
    }
}
