package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.testing.ShiftedClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a lease behaves once another client may hold its lock. */
class LostLeaseTest extends ClientTestBase {
    /** Timeout of the sessions that are left to expire in real time, on both the server and the client. */
    private static final Duration SHORT = Duration.ofSeconds(4);

    private static final int PAIRS = 4;
    private static final int ROUNDS = 100;
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    @Test
    @Tag("trap-12")
    void partitioned_lease_becomes_invalid_before_the_next_holder_is_granted() throws Exception {
        List<CompletableFuture<Long>> last = new ArrayList<>();
        List<CompletableFuture<Long>> first = new ArrayList<>();
        for (int i = 0; i < PAIRS; i++) {
            String name = "door-" + i;
            LockLease lease = bench.behindProxy(SHORT).lock(name).acquire();
            last.add(CompletableFuture.supplyAsync(() -> lastValidNanos(lease), task -> new Thread(task).start()));
            first.add(bench.direct()
                    .lock(name)
                    .acquireAsync(FOREVER)
                    .thenApply(granted -> System.nanoTime())
                    .toCompletableFuture());
            until("the queue has two entries", () -> bench.queued(name) == 2);
        }
        bench.proxy.blackhole();
        for (int i = 0; i < PAIRS; i++) {
            assertThat(get(last.get(i))).isLessThan(get(first.get(i)));
        }
    }

    /** Returns a time at which the lease was valid, at most a millisecond before it became invalid. */
    static long lastValidNanos(LockLease lease) {
        long last = System.nanoTime();
        long before = last;
        while (lease.isValid()) { // valid at some time after "before"
            last = before;
            LockSupport.parkNanos(1_000_000);
            before = System.nanoTime();
        }
        return last;
    }

    @Test
    @Tag("trap-13")
    void reacquire_after_session_expiry_returns_a_new_lease_and_the_old_stays_lost() throws Exception {
        LockClient client = bench.behindProxy();
        DLock lock = client.lock("door");
        LockLease old = lock.acquire();
        LockLease shared = old.reenter();
        ServerSession session = client.core.session().serverSession();
        bench.server.expire(session.id());
        // the server may report the entry's deletion before it closes the connection
        assertThat(get(old.lost())).isIn(LossReason.SESSION_EXPIRED, LossReason.ENTRY_REMOVED);
        until("the client detects the expiry", () -> client.core.session().serverSession() != session);
        LockLease now = lock.acquire();
        assertThat(now.token()).isGreaterThan(old.token());
        for (LockLease lost : new LockLease[] {old, shared}) {
            assertThat(lost.isValid()).isFalse();
            assertThatThrownBy(lost::ensureValid).isInstanceOf(LeaseLostException.class);
            assertThatThrownBy(lost::reenter).isInstanceOf(LeaseLostException.class);
            assertThatThrownBy(() -> get(lost.verify())).hasCauseInstanceOf(LeaseLostException.class);
            assertThat(get(lost.releaseAsync())).isFalse();
        }
        get(now.verify());
        assertThat(now.isValid()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
    }

    @Test
    @Tag("trap-16")
    @Tag("e2e")
    void client_that_reconnects_after_a_loss_can_acquire_again() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        for (int round = 0; round < 3; round++) {
            LockLease lease = client.lock("door").acquire();
            CompletableFuture<String> healed = new CompletableFuture<>();
            lease.onLost(
                    reason -> {
                        bench.proxy.heal(); // during the loss notification
                        healed.complete("healed");
                    },
                    Runnable::run);
            bench.proxy.blackhole();
            clock.fastForwardUntil("the message is dropped", healed::isDone);
            LockLease next = client.lock("door").acquire();
            assertThat(next.token()).isGreaterThan(lease.token());
            assertThat(client.state()).isEqualTo(ConnectionState.CONNECTED);
            assertThat(lease.isValid()).isFalse();
            get(next.releaseAsync());
            assertThat(bench.queued("door")).isZero();
        }
    }

    @Test
    @Tag("trap-17")
    void waiter_whose_session_expired_unnoticed_is_never_granted() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient partitioned = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                partitioned.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        ServerSession session = partitioned.core.session().serverSession();
        bench.proxy.blackhole();
        bench.server.expire(session.id());
        until("the entry is removed", () -> bench.queued("door") == 1);
        get(holder.releaseAsync());
        LockLease other = bench.direct().lock("door").tryAcquire().orElseThrow();
        assertThat(waiting).isNotDone();
        bench.proxy.heal();
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("session expired");
        get(other.verify());
        assertThat(bench.queued("door")).isEqualTo(1);
    }

    @Test
    @Tag("trap-25")
    void interrupt_racing_with_the_grant_returns_a_lease_or_leaves_no_entry() throws Exception {
        DLock theirs = bench.direct().lock("door");
        DLock ours = bench.direct().lock("door");
        long handoffNanos = 0;
        for (int round = 0; round <= ROUNDS; round++) {
            LockLease holder = theirs.acquire();
            CompletableFuture<Optional<LockLease>> outcome = new CompletableFuture<>();
            Thread waiter = new Thread(() -> {
                try {
                    outcome.complete(Optional.of(ours.acquire()));
                } catch (InterruptedException e) {
                    outcome.complete(Optional.empty());
                }
            });
            waiter.start();
            until("the queue has two entries", () -> bench.queued("door") == 2);
            long startNanos = System.nanoTime();
            holder.close();
            if (round == 0) { // time a handoff, to spread the interrupts before, during and after it
                get(outcome);
                handoffNanos = System.nanoTime() - startNanos;
            }
            LockSupport.parkNanos(2 * handoffNanos * round / ROUNDS);
            waiter.interrupt();
            Optional<LockLease> lease = get(outcome);
            if (lease.isPresent()) {
                get(lease.get().verify());
                assertThat(get(lease.get().releaseAsync())).isTrue();
            }
            until("the queue is empty", () -> bench.queued("door") == 0);
        }
    }
}
