package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queues in which most have died while they waited. */
class DeadWaitersTest extends ClientTestBase {
    /** Of sessions that end by themselves. */
    private static final Duration SHORT = Duration.ofSeconds(4);

    private static final int DEAD = 10;
    /** Where each of the dead had its own timeout, it would take more. */
    private static final Duration SEVERAL_TIMEOUTS = SHORT.multipliedBy(5);

    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private CompletableFuture<LockLease> queueUp(LockClient client) throws Exception {
        List<String> before = bench.server.children("/locks/door"); // one of them may end meanwhile
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("it has a place", () -> !before.containsAll(bench.server.children("/locks/door")));
        return waiting;
    }

    @Test
    @Tag("trap-27")
    void however_many_dead_are_before_it_a_live_one_waits_for_one_timeout_in_all() throws Exception {
        LockLease holder = bench.behindProxy(SHORT).lock("door").acquire();
        List<CompletableFuture<LockLease>> dead = new ArrayList<>();
        for (int i = 0; i < DEAD; i++) {
            dead.add(queueUp(bench.behindProxy(SHORT)));
        }
        CompletableFuture<LockLease> first = queueUp(bench.direct());
        for (int i = 0; i < DEAD; i++) {
            dead.add(queueUp(bench.behindProxy(SHORT)));
        }
        List<String> beforeLast = bench.server.children("/locks/door");
        CompletableFuture<LockLease> last = queueUp(bench.direct());
        List<String> lastEntry = new ArrayList<>(bench.server.children("/locks/door"));
        lastEntry.removeAll(beforeLast);

        long begun = System.nanoTime();
        bench.proxy.blackhole();
        LockLease lease = get(first);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(SEVERAL_TIMEOUTS);
        assertThat(holder.isValid()).isFalse();

        until("all of the dead are gone", () -> bench.queued("door") <= 2);
        assertThat(bench.server.children("/locks/door")).hasSize(2).containsAll(lastEntry);
        assertThat(last).isNotDone();
        get(lease.verify());
        assertThat(get(lease.releaseAsync())).isTrue();
        LockLease next = get(last);
        assertThat(next.guard().path())
                .as("the place that it has had all the time")
                .endsWith("/" + lastEntry.get(0));
        assertThat(dead).allMatch(future -> !future.isDone() || future.isCompletedExceptionally());
    }
}
