package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ShiftedClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** With {@code throughOutages()}, a waiter requeues with a new entry after its session expires. */
class OutageRetryTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    @Test
    void lock_semaphore_and_multi_lock_waits_are_retried_after_session_expiry() throws Exception {
        LockClient holder = bench.direct();
        LockLease door = holder.lock("door").acquire();
        LockLease seat = holder.semaphore("seats", 1).acquire();
        LockClient client = bench.behindProxy();
        CompletionStage<LockLease> lock = client.lock("door").throughOutages().acquireAsync(FOREVER);
        CompletionStage<LockLease> permit =
                client.semaphore("seats", 1).throughOutages().acquireAsync(1, FOREVER);
        CompletionStage<MultiLease> both =
                client.all("door", "other").throughOutages().acquireAsync(FOREVER);
        until("all waiters are queued", () -> bench.queued("door") == 3);
        long first = client.core.session().serverSession().id();
        bench.server.expire(first);
        until(
                "a new session waits",
                () -> bench.queued("door") == 3
                        && client.core.session().serverSession() != null
                        && client.core.session().serverSession().id() != first);
        // each lease is released when granted, so the grant order is irrelevant
        List<CompletionStage<Void>> done = List.of(
                lock.thenAccept(LockLease::close),
                permit.thenAccept(LockLease::close),
                both.thenAccept(MultiLease::close));
        door.close();
        seat.close();
        for (CompletionStage<Void> each : done) {
            get(each);
        }
    }

    @Test
    void cancelling_during_an_outage_leaves_no_entry() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                client.lock("door").throughOutages().acquireAsync(FOREVER).toCompletableFuture();
        until("the request is waiting", () -> bench.queued("door") == 2);
        bench.server.expire(client.core.session().serverSession().id());
        waiting.cancel(false);
        until("one entry remains", () -> bench.queued("door") == 1);
        held.close();
        client.lock("door").throughOutages().acquire().close();
    }

    @Test
    void wait_timeout_does_not_restart_with_a_new_session() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        CompletionStage<LockLease> waiting =
                client.lock("door").throughOutages().acquireAsync(AcquireOptions.within(Duration.ofHours(1)));
        until("the request is waiting", () -> bench.queued("door") == 2);
        clock.jump(Duration.ofHours(2)); // both the session and the wait time out
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContainingAll("paused", "7200");
        assertThat(held.isValid()).isTrue();
    }
}
