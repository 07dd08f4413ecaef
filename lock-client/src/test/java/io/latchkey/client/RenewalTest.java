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

/** What keeps a lock goes on exactly as long as somebody holds it, and when it fails that is told as a loss. */
class RenewalTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private final ShiftedClock clock = new ShiftedClock();

    @Test
    @Tag("trap-21")
    void a_hold_lasts_for_any_number_of_timeouts_and_no_longer_than_its_last_handle() throws Exception {
        DLock others = bench.direct().lock("door");
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease shared = lease.reenter();
        pass(3, client, clock);
        assertThat(lease.isValid()).isTrue();
        lease.close();
        assertThat(shared.isValid()).isTrue();
        assertThat(others.tryAcquire()).isEmpty();
        assertThat(get(shared.releaseAsync())).isTrue();
        until("it is free", () -> bench.queued("door") == 0);
        others.acquire().close();
    }

    /** The same by the clock of the server too. */
    @Test
    @Tag("long")
    @Tag("trap-21")
    void a_hold_lasts_for_a_minute() throws Exception {
        Duration timeout = Duration.ofSeconds(20);
        LockLease lease = bench.behindProxy(timeout).lock("door").acquire();
        long end = System.nanoTime() + 3 * timeout.toNanos();
        until("three timeouts have passed", () -> System.nanoTime() - end > 0);
        get(lease.verify());
        assertThat(bench.direct().lock("door").tryAcquire()).isEmpty();
    }

    @Test
    @Tag("trap-21")
    void what_was_given_back_or_given_up_is_kept_alive_by_nobody() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy(clock);
        AcquireOptions limited = FOREVER.withMaxHold(Duration.ofHours(1));
        LockLease released = client.lock("gate").tryAcquire(limited).orElseThrow();
        assertThat(get(released.releaseAsync())).isTrue();
        interruptWaiter(client.lock("door"));
        CompletableFuture<LockLease> cancelled =
                client.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("it waits", () -> bench.queued("door") == 2);
        cancelled.cancel(false);
        assertThat(client.lock("door").tryAcquire(Duration.ofMillis(50))).isEmpty();
        until("only the holder is left", () -> bench.queued("door") == 1);
        get(holder.releaseAsync());

        // all that it says from here on is that the session lives
        get(client.lock("elsewhere").inspectAsync());
        int requests = bench.proxy.requests();
        int pings = bench.proxy.pings();
        pass(2, client, clock);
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
        LockClient another = bench.open(
                bench.options(bench.server.address(), ClientTestBed.STEADY).clock(clock));
        pass(2, another, clock); // the one that is closed would have had to say so as well
        assertThat(bench.proxy.pings()).as("and then not even that").isEqualTo(pings);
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
        until("it waits", () -> bench.queued("door") == 2);
        waiter.interrupt();
        assertThat(get(interrupted)).isTrue();
        until("its place is gone", () -> bench.queued("door") == 1);
    }

    @Test
    @Tag("trap-21")
    void a_renewal_that_gets_no_answer_is_a_loss_told_once_to_each_handle() throws Exception {
        assertLost(client -> bench.proxy.blackhole());
    }

    @Test
    @Tag("trap-21")
    void a_renewal_that_has_no_connection_is_a_loss_told_once_to_each_handle() throws Exception {
        assertLost(client -> {
            bench.proxy.refuse();
            bench.proxy.cut();
        });
    }

    @Test
    @Tag("trap-21")
    void a_renewal_that_is_refused_is_a_loss_told_once_to_each_handle() throws Exception {
        assertLost(client ->
                bench.server.expire(client.core.session().serverSession().id()));
    }

    private interface Blow {
        void to(LockClient client);
    }

    private void assertLost(Blow blow) throws Exception {
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease shared = lease.reenter();
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        lease.onLost(reason -> told.add("lease"), Runnable::run);
        shared.onLost(reason -> told.add("shared"), Runnable::run);
        ServerSession old = client.core.session().serverSession();
        blow.to(client);
        clock.flyUntil("it is lost", () -> !lease.isValid());
        // a server that ends the session may still tell that the entry has gone before it closes the connection
        assertThat(get(lease.lost())).isIn(LossReason.SESSION_EXPIRED, LossReason.ENTRY_REMOVED);
        assertThat(shared.isValid()).isFalse();
        assertThatThrownBy(shared::ensureValid).isInstanceOf(LeaseLostException.class);
        assertThat(List.of(told.take(), told.take())).containsExactlyInAnyOrder("lease", "shared");
        bench.proxy.heal();
        // who has heard of the entry alone may not know yet that the session is over
        until("another session", () -> client.core.session().serverSession() != old);
        client.lock("door").acquire().close();
        assertThat(get(lease.releaseAsync())).isFalse();
        assertThat(told).isEmpty();
    }
}
