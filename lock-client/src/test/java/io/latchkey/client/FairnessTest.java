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

    /** What a waiter asks when it is granted: one listing, and one watch on its own entry. */
    int requestsOfHandOver() {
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
        handOver(200);
    }

    @Test
    @Tag("long")
    @Tag("trap-26")
    void trap_26_no_wake_up_is_lost_in_thousands_of_handoffs() throws Exception {
        handOver(1_000);
    }

    private void handOver(int handoffsEach) throws Exception {
        Relay relay = new Relay(3);
        for (int i = 0; i < 3; i++) {
            relay.pass(bench.direct().lock("baton"), handoffsEach);
        }
        until("all have had their turns", () -> relay.done.getCount() == 0);
        assertThat(relay.overlaps).hasValue(0);
        assertThat(relay.tokens).hasSize(3 * handoffsEach).isSorted().doesNotHaveDuplicates();
    }

    /** Takes and gives back a lock again and again without a thread. The list is guarded by the lock itself. */
    private static final class Relay {
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger overlaps = new AtomicInteger();
        final List<Long> tokens = new ArrayList<>();
        final CountDownLatch done;

        Relay(int runners) {
            this.done = new CountDownLatch(runners);
        }

        void pass(DLock lock, int left) {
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
                pass(lock, left - 1);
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
        until("all in the queue", () -> bench.queued("door") == 51);
        get(client.lock("door").inspectAsync()); // behind it, every waiter has set its watch
        int before = bench.proxy.requests();
        holder.close();
        LockLease next = get(waiting.get(0));
        get(next.verify());
        // and the two requests of verify
        assertThat(bench.proxy.requests() - before).isEqualTo(requestsOfHandOver() + 2);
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
        until("three in the queue", () -> bench.queued("door") == 3);
        leaving.cancel(false);
        until("two in the queue", () -> bench.queued("door") == 2);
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
        queueUp(lock, TURNS, waiting); // until here, the client begins its own threads
        int threadsBefore = CurrentTestClass.threadsStarted();
        queueUp(lock, 1_000, waiting);
        assertThat(CurrentTestClass.threadsStarted() - threadsBefore)
                .as("threads")
                .isLessThanOrEqualTo(4);
        for (int i = waiting.size() - 1; i >= TURNS; i--) {
            waiting.get(i).cancel(false); // the last first, for whom nobody waits
        }
        List<CompletableFuture<LockLease>> turns = waiting.subList(0, TURNS);
        turns.forEach(future -> future.thenAccept(LockLease::close));
        holder.close();
        get(CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new)));
        until("the queue is empty", () -> bench.queued("crowd") == 0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
        until("no entry is followed", () -> client.core.session().subscribedEntryCount() == 0);
    }

    /** Lets so many wait in all, behind the holder. */
    private void queueUp(DLock crowd, int inAll, List<CompletableFuture<LockLease>> waiting) throws TimeoutException {
        while (waiting.size() < inAll) {
            waiting.add(crowd.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture());
        }
        until("all in the queue", () -> bench.queued("crowd") == inAll + 1);
    }

    @Test
    void whoever_ends_the_future_by_himself_leaves_the_queue() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        CompletableFuture<LockLease> waiting = bench.direct()
                .lock("door")
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
        until("two in the queue", () -> bench.queued("door") == 2);
        waiting.completeExceptionally(new TimeoutException("as orTimeout does"));
        until("one in the queue", () -> bench.queued("door") == 1);
        assertThat(get(holder.releaseAsync())).isTrue();
    }
}
