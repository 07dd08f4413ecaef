package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.Revoker;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shares a lock queue with Curator's InterProcessMutex on the same path. */
class CuratorInteropTest extends ClientTestBase {
    private CuratorFramework curator;

    @BeforeEach
    void start() {
        curator = bench.curator();
    }

    @Test
    void name_that_ends_like_an_entry_is_the_same_lock_as_in_curator() throws Exception {
        new InterProcessMutex(curator, "/locks/user-lock-1234567890").acquire();

        assertThat(bench.direct().lock("user-lock-1234567890").tryAcquire()).isEmpty();
    }

    @Test
    void acquire_waits_for_a_curator_holder() throws Exception {
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/shared");
        mutex.acquire();
        DLock lock = bench.direct().lock("shared");
        assertThat(lock.tryAcquire()).isEmpty();
        CompletableFuture<LockLease> waiting =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("shared") == 2);
        assertThat(waiting).isNotDone();
        assertThat(lock.inspect().queue()).hasSize(2);
        mutex.release();
        get(waiting).close();
    }

    @Test
    void curator_waits_for_a_latchkey_holder() throws Exception {
        DLock lock = bench.direct().lock("shared");
        LockLease lease = lock.acquire();
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/shared");
        assertThat(mutex.acquire(50, TimeUnit.MILLISECONDS)).isFalse();
        CompletableFuture<Boolean> theirs =
                CompletableFuture.supplyAsync(() -> acquireAndRelease(mutex), task -> new Thread(task).start());
        until("the queue has two entries", () -> bench.queued("shared") == 2);
        assertThat(theirs).isNotDone();
        lease.close();
        assertThat(get(theirs)).isTrue();
    }

    private static boolean acquireAndRelease(InterProcessMutex mutex) {
        try {
            mutex.acquire();
            mutex.release();
            return true;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void curator_revoker_notifies_a_revocable_lease() throws Exception {
        LockLease lease = bench.direct()
                .lock("shared")
                .tryAcquire(AcquireOptions.waitForever().withRevocable(true))
                .orElseThrow();
        CompletableFuture<String> revoked = new CompletableFuture<>();
        lease.onRevoke(() -> revoked.complete("asked"), Runnable::run);
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/shared");
        until("Curator sees the Latchkey client's entry", () -> !nodes(mutex).isEmpty());
        Revoker.attemptRevoke(curator, nodes(mutex).iterator().next());
        get(revoked);
        assertThat(lease.isValid()).isTrue();
    }

    private static Collection<String> nodes(InterProcessMutex mutex) {
        try {
            return mutex.getParticipantNodes();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void request_release_notifies_a_revocable_curator_mutex() throws Exception {
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/shared");
        CompletableFuture<String> revoked = new CompletableFuture<>();
        mutex.makeRevocable(lock -> revoked.complete("asked"), Runnable::run);
        mutex.acquire();
        assertThat(catchUp(bench.direct()).lock("shared").requestRelease()).isTrue();
        get(revoked);
        mutex.release();
    }

    @Test
    void mixed_queue_is_served_in_fifo_order() throws Exception {
        DLock lock = bench.direct().lock("shared");
        LockLease holder = lock.acquire();
        List<String> order = new ArrayList<>(); // guarded by the lock under test
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            String name = (i % 2 == 0 ? "ours-" : "curator-") + i;
            int position = i + 2;
            if (i % 2 == 0) {
                all.add(lock.acquireAsync(AcquireOptions.waitForever())
                        .thenAccept(lease -> {
                            order.add(name);
                            lease.close();
                        })
                        .toCompletableFuture());
            } else {
                InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/shared");
                all.add(CompletableFuture.runAsync(
                        () -> acquireAndRecord(name, mutex, order), task -> new Thread(task).start()));
            }
            until("the next waiter is queued", () -> bench.queued("shared") == position);
        }
        holder.close();
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        assertThat(order).containsExactly("ours-0", "curator-1", "ours-2", "curator-3", "ours-4", "curator-5");
    }

    private static void acquireAndRecord(String name, InterProcessMutex mutex, List<String> order) {
        try {
            mutex.acquire();
            order.add(name);
            mutex.release();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    // ---- multi-locks

    @Test
    @Tag("trap-38")
    void curator_and_latchkey_multi_locks_exclude_each_other_and_make_progress() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            InterProcessMultiLock theirs = new InterProcessMultiLock(curator, List.of("/locks/a", "/locks/b"));
            all.add(repeatAsync(() -> {
                theirs.acquire();
                countOverlap(inside, overlaps);
                theirs.release();
            }));
        }
        MultiLock ours = bench.direct().all("a", "b");
        all.add(repeatAsync(() -> {
            Optional<MultiLease> lease = Optional.empty();
            while (lease.isEmpty()) { // timed, to break the deadlock that the next test shows
                lease = ours.tryAcquire(Duration.ofMillis(20));
            }
            countOverlap(inside, overlaps);
            lease.get().close();
        }));
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        assertThat(overlaps).hasValue(0);
    }

    private interface CriticalSection {
        void run() throws Exception;
    }

    private static CompletableFuture<Void> repeatAsync(CriticalSection section) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (int i = 0; i < 30; i++) {
                            section.run();
                        }
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    private static void countOverlap(AtomicInteger inside, AtomicInteger overlaps) {
        if (inside.incrementAndGet() != 1) {
            overlaps.incrementAndGet();
        }
        inside.decrementAndGet();
    }

    /**
     * Curator acquires one lock at a time, whereas this client holds its position in every queue while it waits. A
     * common lock order therefore does not prevent a deadlock.
     */
    @Test
    @Tag("trap-38")
    void deadlock_with_a_curator_multi_lock_clears_when_the_wait_is_cancelled() throws Exception {
        InterProcessMutex a = new InterProcessMutex(curator, "/locks/a");
        InterProcessMultiLock both = new InterProcessMultiLock(List.of(a, new InterProcessMutex(curator, "/locks/b")));
        a.acquire(); // Curator's multi-lock has acquired its first lock
        CompletableFuture<MultiLease> ours = bench.direct()
                .all("a", "b")
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
        until("the client is first in the other queue", () -> bench.queued("b") == 1);
        assertThat(both.acquire(100, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(ours).isNotDone();
        ours.cancel(false);
        assertThat(both.acquire(Waiting.BOUND.toMillis(), TimeUnit.MILLISECONDS))
                .isTrue();
        both.release();
        a.release();
    }
}
