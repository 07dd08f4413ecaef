package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How ownership ends without being given up, and that the holder is the first to know. */
class LostOwnershipTest extends ClientTestBase {
    /** A try that waits for more than its own time waits for its session, or for ever. */
    private static final long TOO_LONG_MILLIS = ClientTestBed.STEADY.toMillis() / 2;

    @Test
    @Tag("trap-08")
    void trap_8_with_all_servers_down_the_deadline_holds() throws Exception {
        LockClient client = bench.behindProxy();
        bench.server.stop();
        until("it has noticed", () -> client.state() == ConnectionState.SUSPENDED);
        long begun = System.nanoTime();
        assertThatThrownBy(() -> client.lock("door").tryAcquire(Duration.ofMillis(700)))
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("timed out while disconnected");
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        assertThat(tookMillis).isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    @Tag("trap-08")
    void trap_8_with_a_silent_server_the_deadline_holds() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.blackhole();
        long begun = System.nanoTime();
        assertThat(client.lock("door").tryAcquire(Duration.ofMillis(700))).isEmpty();
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        assertThat(tookMillis).isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    @Tag("trap-08")
    void trap_8_a_release_that_no_server_confirms_ends_with_the_session() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease other = client.lock("gate").acquire();
        bench.server.stop();
        long begun = System.nanoTime();
        CompletableFuture<Boolean> released = lease.releaseAsync().toCompletableFuture();
        other.close(); // waits for nothing
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)).isLessThan(TOO_LONG_MILLIS);
        assertThat(lease.isValid() || other.isValid()).isFalse();
        assertThat(released).isNotDone();
        clock.jump(ClientTestBed.STEADY);
        assertThat(get(released)).as("nobody knows").isFalse();
    }

    @Test
    @Tag("trap-12")
    void trap_12_a_partitioned_holder_knows_before_the_servers_grant_to_the_next() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        long session = client.core.session().serverSession().id();
        LockLease lease = client.lock("door").acquire();
        BlockingQueue<LossReason> losses = new LinkedBlockingQueue<>();
        lease.onLost(losses::add, Runnable::run);
        CompletableFuture<LockLease> next = bench.direct()
                .lock("door")
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
        until("two in the queue", () -> bench.queued("door") == 2);
        bench.proxy.blackhole();
        clock.jump(ClientTestBed.STEADY.multipliedBy(5).dividedBy(6)); // no server lets a session expire so early
        assertThat(lease.isValid()).isFalse();
        assertThat(take(losses)).isEqualTo(LossReason.SESSION_EXPIRED);
        assertThat(bench.queued("door"))
                .as("invalid and told while the entry is there")
                .isEqualTo(2);
        assertThat(next).isNotDone();
        bench.server.expire(session);
        assertThat(get(next).token()).isGreaterThan(lease.token());
        assertThat(losses).isEmpty();
        assertThat(get(lease.releaseAsync())).isFalse();
    }

    @Test
    @Tag("trap-13")
    void trap_13_entering_again_after_the_loss_says_so() throws Exception {
        LockClient client = bench.behindProxy();
        Lock lock = client.lock("door").asLock();
        lock.lock();
        ServerSession old = client.core.session().serverSession();
        bench.server.expire(old.id());
        until("the loss is known and the client is back", () -> {
            ServerSession now = client.core.session().serverSession();
            return now != null && now != old && client.state() == ConnectionState.CONNECTED;
        });
        assertThatThrownBy(lock::lock).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
        lock.lock();
        lock.unlock();
    }

    @Test
    @Tag("trap-18")
    void trap_18_a_waiter_whose_session_is_gone_fails_at_once() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("two in the queue", () -> bench.queued("door") == 2);
        bench.server.expire(client.core.session().serverSession().id());
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("session expired");
        assertThat(holder.isValid()).isTrue();
    }

    @Test
    @Tag("trap-19")
    void trap_19_a_process_that_was_stopped_knows_before_it_can_do_anything() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease lease = client.lock("door").acquire();
        BlockingQueue<LossReason> losses = new LinkedBlockingQueue<>();
        lease.onLost(losses::add, Runnable::run);
        bench.clock.jump(Duration.ofMinutes(1));
        assertThat(lease.isValid()).isFalse();
        assertThat(lease.remaining()).isZero();
        assertThatThrownBy(lease::ensureValid).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(lease::reenter).isInstanceOf(LeaseLostException.class);
        assertThatThrownBy(() -> get(lease.verify())).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(take(losses)).isEqualTo(LossReason.SESSION_EXPIRED);
        // the servers have not noticed anything: the old session is closed, not waited for
        LockLease next = client.lock("door").acquire();
        assertThat(next.token()).isGreaterThan(lease.token());
        assertThat(bench.queued("door")).isEqualTo(1);
        assertThat(losses).isEmpty();
    }

    @Test
    @Tag("trap-19")
    void who_gives_back_what_was_lost_while_the_process_stood_still_is_told_of_the_loss() throws Exception {
        LockClient client = bench.behindProxy();
        BlockingQueue<LossReason> losses = new LinkedBlockingQueue<>();
        LockLease lease = client.lock("door").acquire();
        lease.onLost(losses::add, Runnable::run);
        MultiLease several = client.all("a", "b").acquire();
        several.onLost(losses::add, Runnable::run);
        Leadership term = get(client.election("chair").campaign());
        term.onLost(losses::add, Runnable::run);
        bench.clock.jump(Duration.ofMinutes(1));
        assertThat(get(lease.releaseAsync())).isFalse();
        assertThat(get(several.releaseAsync())).isFalse();
        assertThat(get(term.resign())).isFalse();
        for (int i = 0; i < 3; i++) {
            assertThat(take(losses)).isEqualTo(LossReason.SESSION_EXPIRED);
        }
        assertThat(client.usage().lost(LossReason.SESSION_EXPIRED))
                .as("one lock, and one of several that were lost together")
                .isEqualTo(2);
        client.lock("door").acquire().close();
        assertThat(losses).as("told once").isEmpty();
    }

    @Test
    @Tag("trap-11")
    void trap_11_tokens_rise_across_deletion_of_the_lock() throws Exception {
        LockClient client = bench.direct();
        FencingToken last = new FencingToken("door", 0);
        for (int i = 0; i < 3; i++) {
            LockLease lease = client.lock("door").acquire();
            assertThat(lease.token()).isGreaterThan(last);
            last = lease.token();
            assertThat(get(lease.releaseAsync())).isTrue();
            bench.server.remove("/locks/door");
        }
    }

    @Test
    void an_entry_that_somebody_removes_is_a_loss() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("two in the queue", () -> bench.queued("door") == 2);
        String first = bench.server.children("/locks/door").stream()
                .min((a, b) -> a.substring(a.length() - 10).compareTo(b.substring(b.length() - 10)))
                .orElseThrow();
        bench.server.remove("/locks/door/" + first);
        assertThat(get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        assertThat(lease.isValid()).isFalse();
        get(waiting).close();
    }

    @Test
    void closing_the_client_ends_everything() throws Exception {
        LockClient client = bench.direct();
        LockClient other = bench.direct();
        LockLease lease = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("two in the queue", () -> bench.queued("door") == 2);
        client.close();
        assertThat(get(lease.lost())).isEqualTo(LossReason.CLIENT_CLOSED);
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        Optional<LockLease> next = other.lock("door").tryAcquire(Waiting.BOUND);
        assertThat(next).isPresent();
        assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
        lease.close();
        client.close();
        assertThatThrownBy(() -> client.lock("door").acquire()).isInstanceOf(LockUnavailableException.class);
        assertThatThrownBy(() -> client.lock("door").tryAcquire(Duration.ofSeconds(1)))
                .isInstanceOf(LockUnavailableException.class);
        assertThatThrownBy(() -> client.lock("door").inspect()).isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    void a_server_that_restarts_within_the_timeout_costs_nothing() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        bench.server.stop();
        until("it has noticed", () -> client.state() == ConnectionState.SUSPENDED);
        assertThat(lease.isValid()).isTrue();
        bench.server.start();
        get(lease.verify());
        assertThat(lease.isValid()).isTrue();
    }
}
