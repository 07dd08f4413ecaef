package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the maximum hold time and revocable leases. */
class HoldOptionsTest extends ClientTestBase {
    private static final Duration MAX_HOLD_TIME = Duration.ofSeconds(2);
    private static final Duration LONG = Duration.ofSeconds(4);
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private static LockLease acquire(DLock lock, AcquireOptions options) throws Exception {
        return lock.tryAcquire(options).orElseThrow();
    }

    // ---- max hold

    @Test
    @Tag("trap-23")
    void lease_is_lost_and_handed_off_when_max_hold_elapses() throws Exception {
        Duration maxHold = MAX_HOLD_TIME;
        DLock lock = bench.direct().lock("door");
        LockLease lease = acquire(lock, FOREVER.withMaxHold(maxHold));
        LockLease shared = lease.reenter();
        BlockingQueue<LossReason> losses = new LinkedBlockingQueue<>();
        lease.onLost(losses::add, Runnable::run);
        CompletableFuture<Boolean> validAtHandoff = new CompletableFuture<>();
        CompletableFuture<LockLease> next =
                bench.direct().lock("door").acquireAsync(FOREVER).toCompletableFuture();
        var unused = next.thenAccept(granted -> validAtHandoff.complete(lease.isValid() || shared.isValid()));
        assertThat(lease.remaining()).isLessThanOrEqualTo(maxHold);

        assertThat(get(lease.lost())).isEqualTo(LossReason.MAX_HOLD);
        assertThat(get(shared.lost())).isEqualTo(LossReason.MAX_HOLD);
        assertThat(get(validAtHandoff)).isFalse();
        assertThat(get(next).token()).isGreaterThan(lease.token());
        assertThat(bench.queued("door")).isEqualTo(1);
        assertThat(take(losses)).isEqualTo(LossReason.MAX_HOLD);
        assertThat(losses).isEmpty();
        assertThat(get(lease.releaseAsync())).isFalse();
        assertThat(get(shared.releaseAsync())).isFalse();
        get(get(next).verify());
    }

    @Test
    @Tag("trap-21")
    void lease_released_before_max_hold_is_not_reported_lost() throws Exception {
        DLock lock = bench.direct().lock("door");
        LockLease first = acquire(lock, FOREVER.withMaxHold(MAX_HOLD_TIME));
        assertThat(get(first.releaseAsync())).isTrue();
        LockLease second = acquire(lock, FOREVER);
        LockLease timekeeper = acquire(bench.direct().lock("gate"), FOREVER.withMaxHold(MAX_HOLD_TIME));
        get(timekeeper.lost());
        assertThat(first.lost().toCompletableFuture()).isNotDone();
        assertThat(second.isValid()).isTrue();
        get(second.verify());
    }

    // ---- revocable

    @Test
    void revocable_holder_is_notified_once_and_keeps_the_lock_until_it_releases() throws Exception {
        DLock lock = bench.direct().lock("door");
        DLock other = bench.direct().lock("door");
        assertThat(other.requestRelease()).as("the lock has no holder").isFalse();
        LockLease lease = acquire(lock, FOREVER.withRevocable(true));
        List<String> callbacks = new CopyOnWriteArrayList<>();
        CompletableFuture<String> revoked = new CompletableFuture<>();
        lease.onRevoke(
                () -> {
                    callbacks.add("first");
                    revoked.complete("asked");
                },
                Runnable::run);
        CompletableFuture<LockLease> next = other.acquireAsync(FOREVER).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        assertThat(other.requestRelease()).isTrue();
        assertThat(get(other.requestReleaseAsync())).isTrue();
        get(revoked);
        assertThat(lease.isValid()).isTrue();
        assertThat(next).isNotDone();
        CompletableFuture<String> late = new CompletableFuture<>();
        lease.onRevoke(() -> late.complete("told at once"), Runnable::run);
        get(late);
        get(lease.verify());
        get(lease.releaseAsync());
        LockLease ours = get(next);
        assertThat(lock.requestRelease()).as("the next lease is not revocable").isFalse();
        assertThat(callbacks).containsExactly("first");
        assertThat(get(ours.releaseAsync())).isTrue();
        assertThat(other.requestRelease()).isFalse();
    }

    @Test
    void request_release_does_not_affect_a_non_revocable_holder() throws Exception {
        DLock lock = bench.direct().lock("door");
        LockLease lease = acquire(lock, FOREVER.withOwnerInfo("the owner"));
        assertThat(catchUp(bench.direct()).lock("door").requestRelease()).isFalse();
        assertThat(lock.inspect().holder().orElseThrow().owner()).isEqualTo("the owner");
        assertThatIllegalStateException().isThrownBy(() -> lease.onRevoke(() -> {}, Runnable::run));
        get(lease.verify());
    }

    @Test
    void disconnected_holder_receives_the_release_request_after_reconnect() throws Exception {
        LockLease lease = acquire(bench.behindProxy().lock("door"), FOREVER.withRevocable(true));
        CompletableFuture<String> revoked = new CompletableFuture<>();
        lease.onRevoke(() -> revoked.complete("asked"), Runnable::run);
        bench.proxy.refuse();
        bench.proxy.cut();
        assertThat(catchUp(bench.direct()).lock("door").requestRelease()).isTrue();
        assertThat(revoked).isNotDone();
        bench.proxy.heal();
        get(revoked);
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void removing_a_revocable_entry_reports_the_lease_lost() throws Exception {
        LockLease lease = acquire(bench.direct().lock("door"), FOREVER.withRevocable(true));
        bench.server.remove(lease.guard().path());
        assertThat(get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
    }

    @Test
    void request_release_notifies_every_revocable_reader() throws Exception {
        DReadWriteLock door = bench.direct().readWriteLock("door");
        DReadWriteLock other = bench.direct().readWriteLock("door");
        List<CompletableFuture<String>> revoked = new ArrayList<>();
        LockLease downgraded = door.downgrade(acquire(door.writeLock(), FOREVER.withRevocable(true)));
        LockLease nonRevocable = acquire(door.readLock(), FOREVER);
        for (LockLease reader : List.of(
                downgraded,
                acquire(door.readLock(), FOREVER.withRevocable(true)),
                acquire(other.readLock(), FOREVER.withRevocable(true)))) {
            CompletableFuture<String> notified = new CompletableFuture<>();
            revoked.add(notified);
            reader.onRevoke(() -> notified.complete("asked"), Runnable::run);
        }
        CompletableFuture<LockLease> writer =
                other.writeLock().acquireAsync(FOREVER.withRevocable(true)).toCompletableFuture();
        until("all waiters are queued", () -> bench.queued("door") == 5);
        assertThat(catchUp(bench.direct()).lock("door").requestRelease()).isTrue();
        for (CompletableFuture<String> notified : revoked) {
            assertThat(get(notified)).isEqualTo("asked");
        }
        assertThat(nonRevocable.isValid()).isTrue();
        assertThat(writer).isNotDone();
    }

    // ---- releases that the server rejects

    @Test
    @Tag("trap-05")
    void rejected_release_is_reported_and_retried() throws Exception {
        ZooKeeper operator = bench.zooKeeper();
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        MultiLease both = client.all("gate", "yard").acquire();
        CompletableFuture<LockLease> next =
                bench.direct().lock("door").acquireAsync(FOREVER).toCompletableFuture();
        int noDeletes = ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE;
        for (String lock : List.of("door", "gate")) {
            operator.setACL(
                    "/locks/" + lock, Collections.singletonList(new ACL(noDeletes, ZooDefs.Ids.ANYONE_ID_UNSAFE)), -1);
        }
        assertThatThrownBy(() -> get(lease.releaseAsync()))
                .hasCauseInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining("NO_AUTH");
        assertThatThrownBy(() -> get(both.releaseAsync())).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThat(lease.isValid()).isFalse();
        assertThat(next).isNotDone();
        for (String lock : List.of("door", "gate")) {
            operator.setACL("/locks/" + lock, ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
        }
        assertThat(get(get(next).releaseAsync())).isTrue();
        until("no entry remains", () -> bench.queued("gate") + bench.queued("yard") == 0);
    }
}
