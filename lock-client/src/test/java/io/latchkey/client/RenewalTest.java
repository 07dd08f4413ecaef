package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lock is renewed exactly as long as it is held, and a failed renewal is reported as a loss. */
class RenewalTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private final ShiftedClock clock = new ShiftedClock();

    @Test
    @Tag("trap-21")
    void lock_is_renewed_across_session_timeouts_until_its_last_lease_closes() throws Exception {
        DLock others = bench.direct().lock("door");
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease shared = lease.reenter();
        advanceSessionTimeouts(3, client, clock);
        assertThat(lease.isValid()).isTrue();
        lease.close();
        assertThat(shared.isValid()).isTrue();
        assertThat(others.tryAcquire()).isEmpty();
        assertThat(get(shared.releaseAsync())).isTrue();
        until("the lock is free", () -> bench.queued("door") == 0);
        others.acquire().close();
    }

    /** The same in real time, so that the server's clock advances too. */
    @Test
    @Tag("long")
    @Tag("trap-21")
    void lock_is_renewed_for_three_session_timeouts_in_real_time() throws Exception {
        Duration timeout = Duration.ofSeconds(20);
        LockLease lease = bench.behindProxy(timeout).lock("door").acquire();
        long end = System.nanoTime() + 3 * timeout.toNanos();
        until("three timeouts have passed", () -> System.nanoTime() - end > 0);
        get(lease.verify());
        assertThat(bench.direct().lock("door").tryAcquire()).isEmpty();
    }

    @Test
    @Tag("trap-21")
    void released_or_abandoned_acquisitions_cause_no_background_requests() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy(clock);
        AcquireOptions limited = FOREVER.withMaxHold(Duration.ofHours(1));
        LockLease released = client.lock("gate").tryAcquire(limited).orElseThrow();
        assertThat(get(released.releaseAsync())).isTrue();
        interruptWaiter(client.lock("door"));
        CompletableFuture<LockLease> cancelled =
                client.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("the request is waiting", () -> bench.queued("door") == 2);
        cancelled.cancel(false);
        assertThat(client.lock("door").tryAcquire(Duration.ofMillis(50))).isEmpty();
        until("only the holder is left", () -> bench.queued("door") == 1);
        get(holder.releaseAsync());

        // from here on, the client sends only pings
        get(client.lock("elsewhere").inspectAsync());
        int requests = bench.proxy.requests();
        int pings = bench.proxy.pings();
        advanceSessionTimeouts(2, client, clock);
        assertThat(bench.proxy.pings()).isGreaterThan(pings);
        assertThat(bench.proxy.requests()).isEqualTo(requests);
        assertThat(client.core.session().watchCount()).isZero();
        assertThat(client.core.session().subscribedEntryCount()).isZero();
        for (String name : List.of("gate", "door")) {
            assertThat(bench.queued(name)).isZero();
            bench.direct().lock(name).acquire();
        }
        assertThat(released.lost().toCompletableFuture()).isNotDone();

        client.close();
        pings = bench.proxy.pings();
        LockClient another = bench.open(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .clock(clock));
        advanceSessionTimeouts(2, another, clock); // a closed client that still ran would ping in this time
        assertThat(bench.proxy.pings()).as("a closed client sends no pings").isEqualTo(pings);
    }

    private void interruptWaiter(DLock lock) throws Exception {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            try (LockLease lease = lock.acquire()) {
                interrupted.completeExceptionally(new AssertionError(lease.toString()));
            } catch (InterruptedException e) {
                interrupted.complete(true);
            }
        });
        waiter.start();
        until("the request is waiting", () -> bench.queued("door") == 2);
        waiter.interrupt();
        assertThat(get(interrupted)).isTrue();
        until("the entry is removed", () -> bench.queued("door") == 1);
    }

    @Test
    @Tag("trap-21")
    void unanswered_renewal_notifies_each_lease_of_the_loss_once() throws Exception {
        assertLost(client -> bench.proxy.blackhole());
    }

    @Test
    @Tag("trap-21")
    @Tag("e2e")
    void renewal_without_a_connection_notifies_each_lease_of_the_loss_once() throws Exception {
        assertLost(client -> {
            bench.proxy.refuse();
            bench.proxy.cut();
        });
    }

    @Test
    @Tag("trap-21")
    void session_expiry_notifies_each_lease_of_the_loss_once() throws Exception {
        assertLost(client ->
                bench.server.expire(client.core.session().serverSession().id()));
    }

    private interface Fault {
        void inject(LockClient client);
    }

    private void assertLost(Fault fault) throws Exception {
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease shared = lease.reenter();
        BlockingQueue<String> notifications = new LinkedBlockingQueue<>();
        lease.onLost(reason -> notifications.add("lease"), Runnable::run);
        shared.onLost(reason -> notifications.add("shared"), Runnable::run);
        ServerSession old = client.core.session().serverSession();
        fault.inject(client);
        clock.fastForwardUntil("the message is dropped", () -> !lease.isValid());
        // the server may report the entry's deletion before it closes the expired session's connection
        assertThat(get(lease.lost())).isIn(LossReason.SESSION_EXPIRED, LossReason.ENTRY_REMOVED);
        assertThat(shared.isValid()).isFalse();
        assertThatThrownBy(shared::ensureValid).isInstanceOf(LeaseLostException.class);
        assertThat(List.of(notifications.take(), notifications.take())).containsExactlyInAnyOrder("lease", "shared");
        bench.proxy.heal();
        // a client that saw only the entry's deletion may not have noticed the session expiry yet
        until("a new session is open", () -> client.core.session().serverSession() != old);
        client.lock("door").acquire().close();
        assertThat(get(lease.releaseAsync())).isFalse();
        assertThat(notifications).isEmpty();
    }
}
