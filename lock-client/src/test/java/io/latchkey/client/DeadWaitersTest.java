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

/** Queues in which most waiters have crashed. */
@Tag("e2e")
class DeadWaitersTest extends ClientTestBase {
    /** Timeout of the sessions that are left to expire. */
    private static final Duration SHORT = Duration.ofSeconds(4);

    private static final int CRASHED_WAITERS = 10;
    /** Less than the wait would be if each crashed waiter added one session timeout. */
    private static final Duration SEVERAL_TIMEOUTS = SHORT.multipliedBy(5);

    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private CompletableFuture<LockLease> queueUp(LockClient client) throws Exception {
        List<String> before = bench.server.children("/locks/door"); // a session may expire concurrently
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(FOREVER).toCompletableFuture();
        until("the waiter is queued", () -> !before.containsAll(bench.server.children("/locks/door")));
        return waiting;
    }

    @Test
    @Tag("trap-27")
    void session_timeouts_of_crashed_waiters_do_not_add_up_for_a_live_waiter() throws Exception {
        LockLease holder = bench.behindProxy(SHORT).lock("door").acquire();
        List<CompletableFuture<LockLease>> crashed = new ArrayList<>();
        for (int i = 0; i < CRASHED_WAITERS; i++) {
            crashed.add(queueUp(bench.behindProxy(SHORT)));
        }
        CompletableFuture<LockLease> first = queueUp(bench.direct());
        for (int i = 0; i < CRASHED_WAITERS; i++) {
            crashed.add(queueUp(bench.behindProxy(SHORT)));
        }
        List<String> beforeLast = bench.server.children("/locks/door");
        CompletableFuture<LockLease> last = queueUp(bench.direct());
        List<String> lastEntry = new ArrayList<>(bench.server.children("/locks/door"));
        lastEntry.removeAll(beforeLast);

        long startNanos = System.nanoTime();
        bench.proxy.blackhole();
        LockLease lease = get(first);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(SEVERAL_TIMEOUTS);
        assertThat(holder.isValid()).isFalse();

        until("the entries of crashed waiters are removed", () -> bench.queued("door") <= 2);
        assertThat(bench.server.children("/locks/door")).hasSize(2).containsAll(lastEntry);
        assertThat(last).isNotDone();
        get(lease.verify());
        assertThat(get(lease.releaseAsync())).isTrue();
        LockLease next = get(last);
        assertThat(next.guard().path())
                .as("the waiter retains its original entry")
                .endsWith("/" + lastEntry.get(0));
        assertThat(crashed).allMatch(future -> !future.isDone() || future.isCompletedExceptionally());
    }
}
