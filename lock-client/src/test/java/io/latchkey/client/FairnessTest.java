package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.CurrentTestClass;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queues, wake-ups and threads. */
class FairnessTest extends ClientTestBase {
    private static final int TURNS = 100;

    /** Returns the number of requests that a waiter sends on a grant: one listing, and one watch on its own entry. */
    int requestsPerHandoff() {
        return 2;
    }

    @Test
    @Tag("trap-09")
    void trap_9_foreign_children_are_ignored() throws Exception {
        ZooKeeper other = bench.zooKeeper();
        LockClient client = bench.direct();
        client.lock("door").acquire().close();
        for (String name : List.of("notes", "lock-", "lock-12", "x-lock-000000000a", "lock-99999999999")) {
            other.create("/locks/door/" + name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        LockLease lease = client.lock("door").acquire();
        assertThat(client.lock("door").inspect().size()).isEqualTo(1);
        lease.close();
        assertThat(client.lock("door").tryAcquire()).isPresent();
    }

    @Test
    @Tag("trap-26")
    void trap_26_no_wake_up_is_lost_in_hundreds_of_handoffs() throws Exception {
        runHandoffs(200);
    }

    @Test
    @Tag("long")
    @Tag("trap-26")
    void trap_26_no_wake_up_is_lost_in_thousands_of_handoffs() throws Exception {
        runHandoffs(1_000);
    }

    private void runHandoffs(int handoffsEach) throws Exception {
        Relay relay = new Relay(3);
        for (int i = 0; i < 3; i++) {
            relay.acquireRepeatedly(bench.direct().lock("baton"), handoffsEach);
        }
        until("all waiters have held the lock", () -> relay.done.getCount() == 0);
        assertThat(relay.overlaps).hasValue(0);
        assertThat(relay.tokens).hasSize(3 * handoffsEach).isSorted().doesNotHaveDuplicates();
    }

    /** Repeatedly acquires and releases a lock without a dedicated thread. The lock itself guards the list. */
    private static final class Relay {
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger overlaps = new AtomicInteger();
        final List<Long> tokens = new ArrayList<>();
        final CountDownLatch done;

        Relay(int runners) {
            this.done = new CountDownLatch(runners);
        }

        void acquireRepeatedly(DLock lock, int left) {
            if (left == 0) {
                done.countDown();
                return;
            }
            lock.acquireAsync(AcquireOptions.waitForever()).thenAccept(lease -> {
                if (inside.incrementAndGet() != 1) {
                    overlaps.incrementAndGet();
                }
                tokens.add(lease.token().zxid());
                inside.decrementAndGet();
                lease.close();
                acquireRepeatedly(lock, left - 1);
            });
        }
    }

    @Test
    @Tag("trap-28")
    void trap_28_a_release_wakes_one_waiter() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        List<CompletableFuture<LockLease>> waiting = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            waiting.add(client.lock("door")
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture());
        }
        until("all waiters are queued", () -> bench.queued("door") == 51);
        get(client.lock("door").inspectAsync()); // after this, every waiter has set its watch
        int before = bench.proxy.requests();
        holder.close();
        LockLease next = get(waiting.get(0));
        get(next.verify());
        // plus the two requests that verify() sends
        assertThat(bench.proxy.requests() - before).isEqualTo(requestsPerHandoff() + 2);
        assertThat(waiting.subList(1, 50)).allMatch(future -> !future.isDone());
    }

    @Test
    @Tag("trap-29")
    void trap_29_waiters_on_one_lock_object_are_independent() throws Exception {
        LockClient client = bench.direct();
        DLock lock = client.lock("door");
        LockLease holder = lock.acquire();
        CompletableFuture<LockLease> leaving =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        CompletableFuture<LockLease> staying =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has three entries", () -> bench.queued("door") == 3);
        leaving.cancel(false);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        assertThat(staying).isNotDone();
        holder.close();
        get(staying).close();
    }

    @Test
    @Tag("trap-31")
    void trap_31_a_thousand_waiters_need_no_thread() throws Exception {
        LockClient client = bench.direct();
        DLock lock = client.lock("crowd");
        LockLease holder = lock.acquire();
        List<CompletableFuture<LockLease>> waiting = new ArrayList<>();
        queueUp(lock, TURNS, waiting); // warm-up: the client starts its own threads
        int threadsBefore = CurrentTestClass.threadsStarted();
        queueUp(lock, 1_000, waiting);
        assertThat(CurrentTestClass.threadsStarted() - threadsBefore)
                .as("threads")
                .isLessThanOrEqualTo(4);
        for (int i = waiting.size() - 1; i >= TURNS; i--) {
            waiting.get(i).cancel(false); // from the tail, so that no successor is woken
        }
        List<CompletableFuture<LockLease>> turns = waiting.subList(0, TURNS);
        turns.forEach(future -> future.thenAccept(LockLease::close));
        holder.close();
        get(CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new)));
        until("the queue is empty", () -> bench.queued("crowd") == 0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
        until("no entry is subscribed", () -> client.core.session().subscribedEntryCount() == 0);
    }

    /** Adds waiters until {@code total} are queued after the holder. */
    private void queueUp(DLock crowd, int total, List<CompletableFuture<LockLease>> waiting) throws TimeoutException {
        while (waiting.size() < total) {
            waiting.add(crowd.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture());
        }
        until("all waiters are queued", () -> bench.queued("crowd") == total + 1);
    }

    @Test
    void completing_the_acquire_future_externally_leaves_the_queue() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        CompletableFuture<LockLease> waiting = bench.direct()
                .lock("door")
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        waiting.completeExceptionally(new TimeoutException("as orTimeout does"));
        until("the queue has one entry", () -> bench.queued("door") == 1);
        assertThat(get(holder.releaseAsync())).isTrue();
    }
}
