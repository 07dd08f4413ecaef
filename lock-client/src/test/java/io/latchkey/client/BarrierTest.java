package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link DBarrier}, which blocks waiters while it is set. */
class BarrierTest extends ClientTestBase {
    private static final Duration LONG = Waiting.BOUND;

    @Test
    void await_blocks_while_the_barrier_is_set_and_returns_once_it_is_removed() throws Exception {
        LockClient client = bench.direct();
        DBarrier barrier = client.barrier("gate");
        DBarrier other = bench.direct().barrier("gate");
        assertThat(barrier.await(LONG)).isTrue();
        barrier.set();
        other.set();
        assertThat(other.await(Duration.ofMillis(50))).isFalse();
        CompletableFuture<Boolean> first = barrier.awaitAsync(LONG).toCompletableFuture();
        CompletableFuture<Boolean> second = barrier.awaitAsync(LONG).toCompletableFuture();
        until("both waiters share one watch", () -> client.core.session().watchCount() == 1);
        assertThat(first).isNotDone();
        other.remove();
        other.remove();
        assertThat(get(first)).isTrue();
        assertThat(get(second)).isTrue();
        assertThatThrownBy(() -> barrier.await(Duration.ofSeconds(-1))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void set_await_and_remove_survive_lost_responses() throws Exception {
        LockClient client = bench.behindProxy();
        DBarrier barrier = client.barrier("gate");
        bench.direct().barrier("gate").set();
        bench.direct().barrier("gate").remove();
        bench.proxy.dropNextReplyTo(FaultProxy.CREATE);
        barrier.set();
        assertThat(bench.proxy.dropped()).isTrue();
        bench.proxy.dropNextReplyTo(FaultProxy.EXISTS);
        CompletableFuture<Boolean> waiting = barrier.awaitAsync(LONG).toCompletableFuture();
        until("the response is dropped", bench.proxy::dropped);
        catchUp(client); // ordered after the retried request
        assertThat(waiting).isNotDone();
        bench.proxy.dropNextReplyTo(FaultProxy.DELETE);
        barrier.remove();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(get(waiting)).isTrue();
        assertThat(bench.server.children("/locks/_barriers")).isEmpty();
    }

    @Test
    void await_continues_in_a_new_session_after_expiry() throws Exception {
        LockClient waiter = bench.behindProxy();
        DBarrier barrier = bench.direct().barrier("gate");
        barrier.set();
        CompletableFuture<Boolean> passed =
                waiter.barrier("gate").awaitAsync(LONG).toCompletableFuture();
        until("the watch is set", () -> waiter.core.session().watchCount() == 1);
        bench.server.expire(waiter.core.session().serverSession().id());
        until(
                "the watch is restored",
                () -> waiter.core.session().watchCount() == 1 && waiter.state() == ConnectionState.CONNECTED);
        assertThat(passed).isNotDone();
        barrier.remove();
        assertThat(get(passed)).isTrue();
    }

    @Test
    void await_ends_on_interrupt_cancellation_or_client_close() throws Exception {
        LockClient client = bench.direct();
        DBarrier barrier = client.barrier("gate");
        barrier.set();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> barrier.await(LONG)).isInstanceOf(InterruptedException.class);
        CompletableFuture<Boolean> cancelled = barrier.awaitAsync(LONG).toCompletableFuture();
        CompletableFuture<Boolean> closed =
                bench.direct().barrier("gate").awaitAsync(LONG).toCompletableFuture();
        until("the watch is set", () -> client.core.session().watchCount() == 1);
        cancelled.cancel(true);
        until("the watch is removed", () -> client.core.session().watchCount() == 0);
        CompletableFuture<Boolean> last = barrier.awaitAsync(LONG).toCompletableFuture();
        client.close();
        assertThatThrownBy(() -> get(last)).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> barrier.await(LONG)).isInstanceOf(ServiceUnavailableException.class);
        assertThat(closed).isNotDone();
    }

    @Test
    @Tag("trap-39")
    void timed_out_await_leaves_no_watch_on_the_server() throws Exception {
        LockClient client = bench.behindProxy();
        DBarrier barrier = client.barrier("gate");
        barrier.set();
        assertThat(barrier.await(Duration.ofMillis(50))).isFalse();
        catchUp(client); // ordered after the watch removal
        int before = bench.proxy.events();
        bench.direct().barrier("gate").remove();
        barrier.set(); // a watch event for the removal would precede this response
        assertThat(bench.proxy.events()).isEqualTo(before);
    }

    @Test
    void barrier_interoperates_with_curator_distributed_barrier() throws Exception {
        CuratorFramework curator = bench.curator();
        DistributedBarrier theirs = new DistributedBarrier(curator, "/locks/_barriers/shared");
        DBarrier ours = bench.direct().barrier("shared");
        ours.set();
        catchUp(curator);
        assertThat(theirs.waitOnBarrier(50, TimeUnit.MILLISECONDS)).isFalse();
        ours.remove();
        assertThat(theirs.waitOnBarrier(LONG.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
        theirs.setBarrier();
        assertThat(ours.await(Duration.ofMillis(50))).isFalse();
        theirs.removeBarrier();
        assertThat(ours.await(LONG)).isTrue();
    }
}
