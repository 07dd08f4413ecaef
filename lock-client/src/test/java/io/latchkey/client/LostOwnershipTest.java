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

/** Tests involuntary loss of a lock, which the holder must detect before any other client. */
class LostOwnershipTest extends ClientTestBase {
    /** An attempt that overruns its own timeout would wait for the session timeout or indefinitely. */
    private static final long TOO_LONG_MILLIS = ClientTestBed.LONG_SESSION_TIMEOUT.toMillis() / 2;

    @Test
    @Tag("trap-08")
    void trap_8_try_acquire_times_out_when_all_servers_are_down() throws Exception {
        LockClient client = bench.behindProxy();
        bench.server.stop();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        long startNanos = System.nanoTime();
        assertThatThrownBy(() -> client.lock("door").tryAcquire(Duration.ofMillis(700)))
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("disconnected");
        long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        assertThat(elapsedMillis).isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    @Tag("trap-08")
    void trap_8_try_acquire_times_out_on_an_unresponsive_server() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.blackhole();
        long startNanos = System.nanoTime();
        assertThat(client.lock("door").tryAcquire(Duration.ofMillis(700))).isEmpty();
        long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        assertThat(elapsedMillis).isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    @Tag("trap-08")
    void trap_8_unconfirmed_release_returns_false_when_the_session_expires() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        LockLease lease = client.lock("door").acquire();
        LockLease other = client.lock("gate").acquire();
        bench.server.stop();
        long startNanos = System.nanoTime();
        CompletableFuture<Boolean> released = lease.releaseAsync().toCompletableFuture();
        other.close(); // does not block
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos))
                .isLessThan(TOO_LONG_MILLIS);
        assertThat(lease.isValid() || other.isValid()).isFalse();
        assertThat(released).isNotDone();
        clock.jump(ClientTestBed.LONG_SESSION_TIMEOUT);
        assertThat(get(released)).as("the release is unconfirmed").isFalse();
    }

    @Test
    @Tag("trap-12")
    void trap_12_partitioned_holder_is_notified_before_the_next_grant() throws Exception {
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
        until("the queue has two entries", () -> bench.queued("door") == 2);
        bench.proxy.blackhole();
        clock.jump(
                ClientTestBed.LONG_SESSION_TIMEOUT.multipliedBy(5).dividedBy(6)); // too early for a server-side expiry
        assertThat(lease.isValid()).isFalse();
        assertThat(take(losses)).isEqualTo(LossReason.SESSION_EXPIRED);
        assertThat(bench.queued("door"))
                .as("the loss is reported while the entry still exists")
                .isEqualTo(2);
        assertThat(next).isNotDone();
        bench.server.expire(session);
        assertThat(get(next).token()).isGreaterThan(lease.token());
        assertThat(losses).isEmpty();
        assertThat(get(lease.releaseAsync())).isFalse();
    }

    @Test
    @Tag("trap-13")
    void trap_13_reentering_a_lost_lock_throws_lease_lost() throws Exception {
        LockClient client = bench.behindProxy();
        Lock lock = client.lock("door").asLock();
        lock.lock();
        ServerSession old = client.core.session().serverSession();
        bench.server.expire(old.id());
        until("the loss is detected and the client has reconnected", () -> {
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
    void trap_18_waiter_fails_when_its_session_expires() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        bench.server.expire(client.core.session().serverSession().id());
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("session expired");
        assertThat(holder.isValid()).isTrue();
    }

    @Test
    @Tag("trap-19")
    void trap_19_lease_is_invalid_immediately_after_a_process_pause() throws Exception {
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
        // the old session is still alive on the server, so the client closes it instead of waiting for its expiry
        LockLease next = client.lock("door").acquire();
        assertThat(next.token()).isGreaterThan(lease.token());
        assertThat(bench.queued("door")).isEqualTo(1);
        assertThat(losses).isEmpty();
    }

    @Test
    @Tag("trap-19")
    void release_after_a_process_pause_reports_the_lost_lock() throws Exception {
        LockClient client = bench.behindProxy();
        BlockingQueue<LossReason> losses = new LinkedBlockingQueue<>();
        LockLease lease = client.lock("door").acquire();
        lease.onLost(losses::add, Runnable::run);
        MultiLease multiLease = client.all("a", "b").acquire();
        multiLease.onLost(losses::add, Runnable::run);
        Leadership term = get(client.election("chair").campaign());
        term.onLost(losses::add, Runnable::run);
        bench.clock.jump(Duration.ofMinutes(1));
        assertThat(get(lease.releaseAsync())).isFalse();
        assertThat(get(multiLease.releaseAsync())).isFalse();
        assertThat(get(term.resign())).isFalse();
        for (int i = 0; i < 3; i++) {
            assertThat(take(losses)).isEqualTo(LossReason.SESSION_EXPIRED);
        }
        assertThat(client.usage().lost(LossReason.SESSION_EXPIRED))
                .as("one single lock and one multi-lock")
                .isEqualTo(2);
        client.lock("door").acquire().close();
        assertThat(losses).as("the loss is reported once").isEmpty();
    }

    @Test
    @Tag("trap-11")
    void trap_11_fencing_tokens_increase_across_deletion_of_the_lock_znode() throws Exception {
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
    void external_removal_of_the_entry_reports_the_lease_lost() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        String first = bench.server.children("/locks/door").stream()
                .min((a, b) -> a.substring(a.length() - 10).compareTo(b.substring(b.length() - 10)))
                .orElseThrow();
        bench.server.remove("/locks/door/" + first);
        assertThat(get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        assertThat(lease.isValid()).isFalse();
        get(waiting).close();
    }

    @Test
    void client_close_ends_leases_and_waits_and_rejects_new_calls() throws Exception {
        LockClient client = bench.direct();
        LockClient other = bench.direct();
        LockLease lease = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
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
    void lease_survives_a_server_restart_within_the_session_timeout() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        bench.server.stop();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        assertThat(lease.isValid()).isTrue();
        bench.server.start();
        get(lease.verify());
        assertThat(lease.isValid()).isTrue();
    }
}
