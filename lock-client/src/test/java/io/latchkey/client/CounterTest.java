package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counters and latches apply each change exactly once, even if the response is lost. */
class CounterTest extends ClientTestBase {
    private static final int REQUESTS_BETWEEN_FAULTS = 200;

    @Test
    void counter_starts_at_zero_supports_add_and_cas_and_resets_on_delete() throws Exception {
        DCounter counter = bench.direct().counter("shop/orders");
        DCounter other = bench.direct().counter("shop/orders");
        assertThat(counter.get()).isZero();
        assertThat(counter.add(0)).isZero();
        assertThat(bench.server.children("/locks/_counters/shop")).isEmpty();
        assertThat(counter.increment()).isEqualTo(1);
        assertThat(other.add(-4)).isEqualTo(-3);
        assertThat(counter.compareAndSet(-4, 7)).isFalse();
        assertThat(counter.compareAndSet(-3, Long.MAX_VALUE)).isTrue();
        assertThatThrownBy(other::increment).isInstanceOf(ArithmeticException.class);
        assertThat(other.get()).isEqualTo(Long.MAX_VALUE);
        other.delete();
        assertThat(bench.server.children("/locks/_counters/shop")).isEmpty();
        assertThat(counter.get()).isZero();
    }

    @Test
    void invalid_counter_names_and_non_counter_data_are_rejected() throws Exception {
        LockClient client = bench.direct();
        client.latch("x").trySetCount(1);
        assertThatThrownBy(() -> client.counter("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.counter("a//b")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.counter("a".repeat(513))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.lock("_latches/x")).isInstanceOf(IllegalArgumentException.class);
        bench.curator().create().creatingParentsIfNeeded().forPath("/locks/_counters/text", new byte[5]);
        assertThatThrownBy(() -> client.counter("text").increment())
                .isInstanceOf(LatchkeyException.class)
                .hasMessageContaining("5 bytes");
    }

    @Test
    @Tag("trap-01")
    void add_is_applied_once_if_the_request_or_response_is_lost() throws Exception {
        DCounter counter = bench.behindProxy().counter("hits");
        for (int i = 0; i < 10; i++) {
            bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
            assertThat(counter.increment()).isEqualTo(2 * i + 1);
            assertThat(bench.proxy.dropped()).isTrue();
            bench.proxy.dropNextRequest(FaultProxy.MULTI);
            assertThat(counter.increment()).isEqualTo(2 * i + 2);
            assertThat(bench.proxy.dropped()).isTrue();
        }
    }

    @Test
    void lost_add_is_not_confused_with_an_identical_add_by_another_client() throws Exception {
        DCounter counter = bench.behindProxy().counter("hits");
        DCounter other = bench.direct().counter("hits");
        assertThat(counter.increment()).isEqualTo(1);
        // our request is lost, and the other client writes the same value that ours would have written
        bench.proxy.refuse();
        bench.proxy.dropNextRequest(FaultProxy.MULTI);
        CompletableFuture<Long> mine = counter.addAsync(1).toCompletableFuture();
        until("the request is lost", bench.proxy::dropped);
        assertThat(other.increment()).isEqualTo(2);
        bench.proxy.heal();
        assertThat(get(mine)).isEqualTo(3);
        assertThat(other.get()).isEqualTo(3);
    }

    @Test
    void add_with_a_lost_response_is_not_repeated_after_session_expiry() throws Exception {
        LockClient client = bench.behindProxy();
        DCounter counter = client.counter("hits");
        assertThat(counter.increment()).isEqualTo(1);
        long session = client.core.session().serverSession().id();
        bench.proxy.refuse();
        bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
        CompletableFuture<Long> mine = counter.addAsync(1).toCompletableFuture();
        until("the response is dropped", bench.proxy::dropped);
        bench.server.expire(session);
        bench.proxy.heal();
        // the add was applied, but only the receipt could distinguish it from an identical add by another client
        assertThatThrownBy(() -> get(mine)).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(counter.get()).isEqualTo(2);
    }

    @Test
    void add_with_a_lost_request_is_retried_in_the_next_session() throws Exception {
        LockClient client = bench.behindProxy();
        DCounter counter = client.counter("hits");
        assertThat(counter.increment()).isEqualTo(1);
        long session = client.core.session().serverSession().id();
        bench.proxy.refuse();
        bench.proxy.dropNextRequest(FaultProxy.MULTI);
        CompletableFuture<Long> mine = counter.addAsync(1).toCompletableFuture();
        until("the request is lost", bench.proxy::dropped);
        bench.server.expire(session);
        bench.proxy.heal();
        assertThat(get(mine)).isEqualTo(2);
    }

    @Test
    void eight_clients_count_to_exactly_800_despite_message_loss() throws Exception {
        incrementWithFaults(100);
    }

    @Test
    @Tag("long")
    void eight_clients_count_to_exactly_8000_despite_message_loss() throws Exception {
        incrementWithFaults(1_000);
    }

    private void incrementWithFaults(int timesEach) throws Exception {
        List<CompletableFuture<?>> all = new ArrayList<>();
        CompletableFuture<Void> finished = new CompletableFuture<>();
        for (int i = 0; i < 8; i++) {
            DCounter counter = bench.behindProxy().counter("hits");
            all.add(CompletableFuture.runAsync(() -> count(counter, timesEach), task -> new Thread(task).start()));
        }
        CompletableFuture<Integer> faults =
                CompletableFuture.supplyAsync(() -> injectFaults(finished), task -> new Thread(task).start());
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        finished.complete(null);
        assertThat(get(faults)).isGreaterThan(5);
        assertThat(bench.direct().counter("hits").get()).isEqualTo(8 * timesEach);
    }

    private static void count(DCounter counter, int times) {
        try {
            for (int i = 0; i < times; i++) {
                counter.increment();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Drops another request or response after the previous fault has fired. Returns the number of faults. */
    private int injectFaults(CompletableFuture<Void> finished) {
        int faults = 0;
        int seen = 0;
        while (!finished.isDone()) {
            if (bench.proxy.dropped() && bench.proxy.requests() > seen + REQUESTS_BETWEEN_FAULTS) {
                seen = bench.proxy.requests();
                faults++;
                if (faults % 3 == 0) {
                    bench.proxy.dropNextRequest(FaultProxy.MULTI);
                } else {
                    bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
                }
            }
            LockSupport.parkNanos(100_000);
        }
        return faults;
    }

    @Test
    void counter_interoperates_with_curator_distributed_atomic_long() throws Exception {
        CuratorFramework curator = bench.curator();
        DistributedAtomicLong theirs =
                new DistributedAtomicLong(curator, "/locks/_counters/shared", new RetryNTimes(10, 10));
        DCounter ours = bench.direct().counter("shared");
        assertThat(theirs.increment().postValue()).isEqualTo(1);
        assertThat(ours.add(41)).isEqualTo(42);
        catchUp(curator);
        assertThat(theirs.get().postValue()).isEqualTo(42);
        assertThat(theirs.compareAndSet(42L, -1L).succeeded()).isTrue();
        assertThat(ours.get()).isEqualTo(-1);
    }

    @Test
    void latch_opens_at_zero_and_counts_down_once_after_a_lost_response() throws Exception {
        LockClient client = bench.behindProxy();
        DLatch latch = client.latch("start");
        DLatch other = bench.direct().latch("start");
        assertThat(other.await(Waiting.BOUND)).isTrue();
        assertThat(latch.countDown()).isZero();
        assertThat(latch.trySetCount(3)).isTrue();
        assertThat(other.trySetCount(5)).isFalse();
        assertThat(other.await(Duration.ofMillis(50))).isFalse();
        CompletableFuture<Boolean> open = other.awaitAsync(Waiting.BOUND).toCompletableFuture();
        bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
        assertThat(latch.countDown()).isEqualTo(2);
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(latch.countDown()).isEqualTo(1);
        assertThat(other.getCount()).isEqualTo(1);
        assertThat(open).isNotDone();
        latch.countDown();
        assertThat(get(open)).isTrue();
        assertThatThrownBy(() -> latch.trySetCount(0)).isInstanceOf(IllegalArgumentException.class);
        other.delete();
        assertThat(bench.server.children("/locks/_latches")).isEmpty();
    }

    @Test
    void latch_waiter_sees_an_open_and_reset_that_happened_while_disconnected() throws Exception {
        LockClient waiter = bench.behindProxy();
        DLatch latch = bench.direct().latch("start");
        latch.trySetCount(1);
        CompletableFuture<Boolean> open =
                waiter.latch("start").awaitAsync(Waiting.BOUND).toCompletableFuture();
        until("the watch is set", () -> waiter.core.session().watchCount() == 1);
        assertThat(waiter.latch("start").getCount())
                .as("the waiter's earlier response has therefore arrived")
                .isEqualTo(1);
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> waiter.state() == ConnectionState.SUSPENDED);
        latch.countDown();
        latch.trySetCount(1);
        bench.proxy.heal();
        assertThat(get(open)).isTrue();
        until("no watch is left", () -> waiter.core.session().watchCount() == 0);
    }

    @Test
    void throttled_add_is_retried_and_denied_add_is_not() throws Exception {
        DCounter counter = bench.behindProxy().counter("hits");
        assertThat(counter.increment()).isEqualTo(1);

        bench.proxy.rejectNext(FaultProxy.MULTI, FaultProxy.THROTTLED);
        assertThat(counter.increment()).isEqualTo(2);
        assertThat(bench.proxy.dropped()).isTrue();

        bench.proxy.rejectNext(FaultProxy.MULTI, KeeperException.Code.NOAUTH.intValue());
        assertThatThrownBy(counter::increment).isExactlyInstanceOf(LatchkeyException.class);
        assertThat(counter.increment()).isEqualTo(3);
    }

    private void removeWriteMarker() throws Exception {
        bench.server.remove(
                "/locks/_receipts/" + bench.server.children("/locks/_receipts").get(0));
    }

    /** Adds 1, and returns with the response lost and the client disconnected until the proxy is healed. */
    private CompletableFuture<Long> addWithLostResponse(DCounter counter) throws Exception {
        bench.proxy.refuse();
        bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
        CompletableFuture<Long> result = counter.addAsync(1).toCompletableFuture();
        until("the response is dropped", bench.proxy::dropped);
        return result;
    }

    @Test
    void add_is_applied_once_if_the_read_of_its_write_marker_is_also_lost() throws Exception {
        DCounter counter = bench.behindProxy().counter("hits");
        assertThat(counter.increment()).isEqualTo(1);

        CompletableFuture<Long> mine = addWithLostResponse(counter);
        bench.proxy.dropNextReplyTo(FaultProxy.GET_DATA);
        bench.proxy.heal();

        assertThat(get(mine)).isEqualTo(2);
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(counter.get()).isEqualTo(2);
    }

    @Test
    void deleted_write_marker_is_replaced_and_never_causes_a_duplicate_add() throws Exception {
        DCounter counter = bench.behindProxy().counter("hits");
        assertThat(counter.increment()).isEqualTo(1);
        removeWriteMarker();
        assertThat(counter.increment()).isEqualTo(2);

        CompletableFuture<Long> mine = addWithLostResponse(counter);
        removeWriteMarker();
        bench.proxy.heal();

        assertThatThrownBy(() -> get(mine)).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(counter.get()).isEqualTo(3);
    }
}
