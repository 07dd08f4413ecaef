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

/** Who waits as long as it takes goes on waiting when a session ends, in a new place. */
class OutageRetryTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    @Test
    void locks_semaphores_and_several_locks_are_asked_for_again() throws Exception {
        LockClient holder = bench.direct();
        LockLease door = holder.lock("door").acquire();
        LockLease seat = holder.semaphore("seats", 1).acquire();
        LockClient client = bench.behindProxy();
        CompletionStage<LockLease> lock = client.lock("door").throughOutages().acquireAsync(FOREVER);
        CompletionStage<LockLease> permit =
                client.semaphore("seats", 1).throughOutages().acquireAsync(1, FOREVER);
        CompletionStage<MultiLease> both =
                client.all("door", "other").throughOutages().acquireAsync(FOREVER);
        until("all wait", () -> bench.queued("door") == 3);
        long first = client.core.session().serverSession().id();
        bench.server.expire(first);
        until(
                "a new session waits",
                () -> bench.queued("door") == 3
                        && client.core.session().serverSession() != null
                        && client.core.session().serverSession().id() != first);
        // whichever is granted first lets the next have it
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
    void whoever_gives_up_meanwhile_leaves_nothing_behind() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                client.lock("door").throughOutages().acquireAsync(FOREVER).toCompletableFuture();
        until("it waits", () -> bench.queued("door") == 2);
        bench.server.expire(client.core.session().serverSession().id());
        waiting.cancel(false);
        until("one is left", () -> bench.queued("door") == 1);
        held.close();
        client.lock("door").throughOutages().acquire().close();
    }

    @Test
    void the_time_to_wait_counts_once() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        CompletionStage<LockLease> waiting =
                client.lock("door").throughOutages().acquireAsync(AcquireOptions.within(Duration.ofHours(1)));
        until("it waits", () -> bench.queued("door") == 2);
        clock.jump(Duration.ofHours(2)); // the session is over, and the time too
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("this process was paused for 7200");
        assertThat(held.isValid()).isTrue();
    }
}
