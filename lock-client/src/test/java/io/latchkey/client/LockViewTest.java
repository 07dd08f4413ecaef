package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;

/** The {@link Lock} view, blocking release and timed attempts. */
class LockViewTest extends ClientTestBase {
    private static final Duration INSTANT = Duration.ofNanos(1);

    @Test
    void another_client_can_lock_as_soon_as_unlock_returns() {
        Lock one = bench.direct().lock("invoice").asLock();
        Lock two = bench.direct().lock("invoice").asLock();
        for (int i = 0; i < 30; i++) {
            assertThat(one.tryLock()).isTrue();
            one.unlock();
            assertThat(two.tryLock()).isTrue();
            two.unlock();
        }
    }

    @Test
    void release_waits_for_the_server_and_preserves_the_interrupt() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease lease = client.lock("door").acquire();
        MultiLease both = client.all("a", "b").acquire();
        bench.proxy.rejectNext(FaultProxy.DELETE, FaultProxy.THROTTLED);
        Thread.currentThread().interrupt();
        assertThat(lease.release()).isTrue();
        assertThat(both.release()).isTrue();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(bench.queued("door") + bench.queued("a") + bench.queued("b")).isZero();
        assertThat(lease.release()).isTrue();
    }

    @Test
    void release_times_out_if_the_server_does_not_confirm() throws Exception {
        LockClient client = bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .requestTimeout(Duration.ofMillis(300)));
        LockLease lease = client.lock("door").throughOutages().acquire();
        client.lock("gate").throughOutages().asLock().lock();
        bench.proxy.blackhole();
        assertThatThrownBy(lease::release)
                .isInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining("300 ms");
        client.lock("gate").asLock().unlock();
        assertThat(client.lock("gate").isHeldByCurrentThread()).isFalse();
    }

    @Test
    void views_of_one_lock_share_the_hold_count() throws Exception {
        LockClient client = bench.direct();
        client.lock("door").asLock().lock();
        assertThat(client.lock("door").throughOutages().asLock().tryLock()).isTrue();
        client.lock("door").asLock().unlock();
        assertThat(client.lock("door").isHeldByCurrentThread()).isTrue();
        assertThat(get(CompletableFuture.supplyAsync(
                        client.lock("door")::isHeldByCurrentThread, task -> new Thread(task).start())))
                .isFalse();
        assertThat(bench.direct().lock("door").isHeldByCurrentThread()).isFalse();
        client.lock("door").asLock().unlock();
        assertThat(bench.queued("door")).isZero();
        assertThatThrownBy(client.lock("door").asLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);

        client.readWriteLock("door").asReadWriteLock().writeLock().lock();
        client.readWriteLock("door").readLock().asLock().lock();
        client.readWriteLock("door").writeLock().asLock().unlock();
        assertThat(client.readWriteLock("door").writeLock().isHeldByCurrentThread())
                .isFalse();
        assertThat(client.readWriteLock("door").readLock().isHeldByCurrentThread())
                .isTrue();
        client.readWriteLock("door").asReadWriteLock().readLock().unlock();
        assertThat(bench.queued("door")).isZero();
    }

    /** The usual Redisson idiom skips {@code unlock()} after a loss, which must not poison a pooled thread. */
    @Test
    void thread_can_lock_again_after_a_lock_loss_without_unlocking() throws Exception {
        DLock lock = bench.direct().lock("door");
        lock.asLock().lock();
        bench.server.remove(
                "/locks/door/" + bench.server.children("/locks/door").get(0));
        until("the loss is detected", () -> !lock.isHeldByCurrentThread());
        lock.asLock().lock();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        lock.asLock().unlock();
        assertThat(bench.queued("door")).isZero();
    }

    @Test
    void try_lock_ignores_and_preserves_the_interrupt_flag() {
        Lock lock = bench.direct().lock("door").asLock();
        Thread.currentThread().interrupt();
        assertThat(lock.tryLock()).isTrue();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void minimal_timeout_acquires_a_free_lock_and_fails_on_a_held_one() throws Exception {
        LockClient client = bench.direct();
        for (int i = 0; i < 5; i++) {
            assertThat(client.lock("lock" + i).asLock().tryLock(1, TimeUnit.NANOSECONDS))
                    .isTrue();
            assertThat(client.all("a" + i, "b" + i).tryAcquire(INSTANT)).isPresent();
            assertThat(client.semaphore("seats" + i, 1).tryAcquire(1, INSTANT)).isPresent();
        }
        LockClient other = bench.direct();
        assertThat(other.lock("lock0").tryAcquire(INSTANT)).isEmpty();
        assertThat(other.all("free", "b0").tryAcquire(INSTANT)).isEmpty();
        assertThat(other.semaphore("seats0", 1).tryAcquire(1, INSTANT)).isEmpty();
        until("no entry is left", () -> bench.queued("lock0") == 1 && bench.queued("free") == 0);
    }

    @Test
    void through_outages_option_acquires_after_reconnect_even_with_a_minimal_timeout() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.refuse();
        bench.proxy.cut();
        var timed = client.lock("free").throughOutages().acquireAsync(AcquireOptions.within(INSTANT));
        assertThatThrownBy(() -> client.lock("other").tryAcquire()).isInstanceOf(LockUnavailableException.class);
        bench.proxy.heal();
        assertThat(get(timed).isValid()).isTrue();
    }

    @Test
    void an_attached_lease_and_the_lock_view_reenter_each_other() throws Exception {
        LockClient client = bench.direct();
        DLock lock = client.lock("attached");
        assertThat(lock.reenterIfHeldByCurrentThread()).isEmpty();
        LockLease lease = lock.acquire();
        assertThatThrownBy(() -> client.lock("other").attachToCurrentThread(lease))
                .isInstanceOf(IllegalArgumentException.class);
        Registration attachment = lock.attachToCurrentThread(lease);
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        assertThat(lock.asLock().tryLock()).isTrue();
        attachment.close();
        lease.release();

        LockLease share = lock.reenterIfHeldByCurrentThread().orElseThrow();
        assertThat(share.token()).isEqualTo(lease.token());
        lock.asLock().unlock();
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThat(bench.queued("attached")).isEqualTo(1);
        share.release();
        assertThat(bench.queued("attached")).isZero();
    }
}
