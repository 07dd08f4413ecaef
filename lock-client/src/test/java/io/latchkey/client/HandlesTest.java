package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests leases, thread ownership and acquire options, which are client-side and independent of the server. */
class HandlesTest extends ClientTestBase {
    private static final Duration LONG = Duration.ofSeconds(4);
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private CompletableFuture<LockLease> queueUp(DLock lock) throws Exception {
        int before = bench.queued("door");
        CompletableFuture<LockLease> waiting =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the request is queued", () -> bench.queued("door") == before + 1);
        return waiting;
    }

    @Test
    @Tag("trap-24")
    void trap_24_lock_waits_through_an_interrupt_and_keeps_the_flag() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.direct();
        CompletableFuture<Boolean> flag = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            Lock lock = client.lock("door").asLock();
            lock.lock();
            flag.complete(Thread.currentThread().isInterrupted());
            lock.unlock();
        });
        waiter.start();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        waiter.interrupt();
        Waiting.untilParked(waiter);
        until("the thread is still queued", () -> bench.queued("door") == 2);
        assertThat(flag).isNotDone();
        holder.close();
        assertThat(get(flag)).isTrue();
        waiter.join();
    }

    @Test
    @Tag("trap-32")
    void trap_32_any_thread_may_release() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        Thread other = new Thread(lease::close);
        other.start();
        other.join();
        assertThat(client.lock("door").tryAcquire(Waiting.BOUND)).isPresent();
    }

    @Test
    @Tag("trap-23")
    void reentered_lock_is_released_with_its_last_lease() throws Exception {
        LockClient client = bench.direct();
        LockLease outer = client.lock("door").acquire();
        LockLease inner = outer.reenter();
        assertThat(inner.token()).isEqualTo(outer.token());
        outer.close();
        outer.close();
        assertThat(outer.isValid()).isFalse();
        assertThat(inner.isValid()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        assertThat(get(inner.releaseAsync())).isTrue();
        assertThat(bench.queued("door")).isZero();
        assertThatThrownBy(inner::reenter).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void lock_view_is_reentrant_and_owned_by_one_thread() throws Exception {
        LockClient client = bench.direct();
        Lock lock = client.lock("door").asLock();
        lock.lock();
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        assertThat(bench.queued("door")).isEqualTo(1);
        CompletableFuture<Boolean> otherThread =
                CompletableFuture.supplyAsync(lock::tryLock, task -> new Thread(task).start());
        assertThat(get(otherThread)).isFalse();
        CompletableFuture<Void> foreignUnlock =
                CompletableFuture.runAsync(lock::unlock, task -> new Thread(task).start());
        assertThatThrownBy(() -> get(foreignUnlock)).hasCauseInstanceOf(IllegalMonitorStateException.class);
        lock.unlock();
        until("the lock is free", () -> bench.queued("door") == 0);
        assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    @Tag("trap-36")
    void trap_36_read_to_write_upgrade_fails_immediately_as_a_self_deadlock() throws Exception {
        ReadWriteLock lock = bench.direct().readWriteLock("door").asReadWriteLock();
        lock.readLock().lock();
        lock.readLock().lock();
        assertThatThrownBy(() -> lock.writeLock().lock())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("self-deadlock");
        assertThatThrownBy(() -> lock.writeLock().tryLock()).isInstanceOf(IllegalStateException.class);
        lock.readLock().unlock();
        assertThatThrownBy(() -> lock.writeLock().tryLock(1, java.util.concurrent.TimeUnit.HOURS))
                .isInstanceOf(IllegalStateException.class);
        assertThat(bench.queued("door")).isEqualTo(1);
        lock.readLock().unlock();
        assertThat(lock.writeLock().tryLock()).isTrue();
        lock.writeLock().unlock();
    }

    @Test
    @Tag("trap-35")
    void write_lock_view_can_be_downgraded_to_a_read_lock() throws Exception {
        DReadWriteLock source = bench.direct().readWriteLock("door");
        DReadWriteLock other = bench.direct().readWriteLock("door");
        ReadWriteLock lock = source.asReadWriteLock();
        lock.writeLock().lock();
        lock.writeLock().lock();
        lock.readLock().lock();
        CompletableFuture<LockLease> reader = queueUp(other.readLock());
        lock.writeLock().unlock();
        assertThat(other.readLock().tryAcquire()).isEmpty();
        lock.writeLock().unlock();
        get(reader).close();
        assertThat(other.writeLock().tryAcquire()).isEmpty();
        assertThatThrownBy(() -> lock.writeLock().unlock()).isInstanceOf(IllegalMonitorStateException.class);
        lock.readLock().unlock();
        assertThatThrownBy(() -> lock.readLock().unlock()).isInstanceOf(IllegalMonitorStateException.class);
        other.writeLock().acquire().close();
    }

    @Test
    void lease_is_invalid_after_max_hold_even_before_its_entry_is_removed() throws Exception {
        LockClient client = bench.direct();
        LockLease limited = client.lock("door")
                .tryAcquire(FOREVER.withMaxHold(Duration.ofMinutes(1)))
                .orElseThrow();
        LockLease brief = client.lock("gate")
                .tryAcquire(FOREVER.withMaxHold(Duration.ofSeconds(15)))
                .orElseThrow();
        assertThat(brief.isValid()).isTrue();
        bench.clock.jump(Duration.ofSeconds(15));
        assertThat(brief.isValid()).isFalse();
        assertThat(brief.remaining()).isZero();
        assertThatThrownBy(brief::ensureValid).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(brief::reenter).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(() -> get(brief.verify())).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(bench.queued("gate")).isEqualTo(1);
        assertThat(limited.isValid()).isTrue();
        assertThat(get(brief.releaseAsync()))
                .as("whether the lock was still held")
                .isFalse();
        assertThat(bench.queued("gate")).isZero();
    }

    @Test
    void names_with_a_leading_slash_are_rejected() {
        LockClient client = bench.direct();
        ConfigClient config = ConfigClient.sharing(client);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.lock("/locks/orders"))
                .withMessageContaining("'/locks/orders'")
                .withMessageEndingWith("/locks");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.counter("/hits"))
                .withMessageContainingAll("'/hits'", "/locks/_counters");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.view("/orders"))
                .withMessageContainingAll("'/orders'", "/config");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.publish("/orders/pool.max", "30"))
                .withMessageContainingAll("'/orders/pool.max'", "/config");
    }

    @Test
    void acquire_options_reject_out_of_range_durations() {
        assertThatIllegalArgumentException().isThrownBy(() -> FOREVER.withMaxHold(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> FOREVER.withMaxHold(Duration.ofMillis(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> FOREVER.withMaxHold(Duration.ofDays(3651)));
        assertThatIllegalArgumentException().isThrownBy(() -> FOREVER.withLockDelay(Duration.ofMillis(60_001)));
        assertThatIllegalArgumentException().isThrownBy(() -> FOREVER.withLockDelay(Duration.ofNanos(-1)));
        AcquireOptions all = AcquireOptions.within(LONG)
                .withMaxHold(Duration.ofNanos(1))
                .withLockDelay(Duration.ofSeconds(60))
                .withRevocable(true)
                .withFailOnDeadlock(true)
                .withOwnerInfo("me");
        assertThat(all)
                .isEqualTo(new AcquireOptions(
                        LONG, "me", Duration.ofNanos(1), Duration.ofSeconds(60), true, true, Duration.ZERO));
    }
}
