package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.server.zk.LockTestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost of locks with the native lock protocol, and the fallback on servers that do not support it. */
class NativeLockProtocolTest {

    private LockTestServer node;
    private ClientTestBed bench;

    @BeforeEach
    void start() {
        node = new LockTestServer();
        bench = new ClientTestBed(node, false);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private static CompletableFuture<LockLease> queueUp(LockClient client) {
        return client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
    }

    /**
     * Makes a round trip first, because a watch is counted only when its response arrives, which the client does not
     * wait for.
     */
    private static void assertUses(LockClient client, int watches, int subscribedEntries) throws Exception {
        get(client.lock("elsewhere").inspectAsync());
        assertThat(client.core.session().watchCount()).as("watches").isEqualTo(watches);
        assertThat(client.core.session().subscribedEntryCount())
                .as("subscribed entries")
                .isEqualTo(subscribedEntries);
    }

    // ---- Cost

    @Test
    void acquire_and_release_cost_one_request_and_one_transaction_each() throws Exception {
        LockClient client = bench.behindProxy();
        for (int i = 0; i < 3; i++) { // the first iteration also creates the lock's parent znodes
            int requests = bench.proxy.requests();
            long zxid = node.zxid();
            LockLease lease = client.lock("orders/42/door").acquire();
            assertThat(lease.token().zxid()).isEqualTo(zxid + 1);
            assertThat(bench.proxy.requests() - requests).isEqualTo(1);
            assertUses(client, 0, 1);
            requests = bench.proxy.requests();
            assertThat(get(lease.releaseAsync())).isTrue();
            assertThat(bench.proxy.requests() - requests).isEqualTo(1);
            assertThat(node.zxid() - zxid).isEqualTo(2);
            assertUses(client, 0, 0);
        }
    }

    @Test
    void contended_acquire_costs_one_request() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        int requests = bench.proxy.requests();
        CompletableFuture<LockLease> waiting = queueUp(client);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        long zxid = node.zxid();
        get(holder.releaseAsync());
        LockLease lease = get(waiting);
        assertThat(bench.proxy.requests() - requests).isEqualTo(1);
        assertThat(node.zxid() - zxid).isEqualTo(1);
        assertThat(lease.isValid()).isTrue();
        assertUses(client, 0, 1);
    }

    @Test
    @Tag("trap-33")
    void try_acquire_of_a_held_lock_costs_one_request_and_no_transaction() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        int requests = bench.proxy.requests();
        long zxid = node.zxid();
        for (int i = 0; i < 10; i++) {
            assertThat(client.lock("door").tryAcquire()).isEmpty();
        }
        assertThat(node.zxid()).isEqualTo(zxid);
        assertThat(bench.proxy.requests() - requests).isEqualTo(10);
        get(holder.releaseAsync());
        Optional<LockLease> lease = client.lock("door").tryAcquire();
        assertThat(lease).isPresent();
        assertThat(node.zxid() - zxid).isEqualTo(2);
    }

    @Test
    @Tag("trap-38")
    void multi_lock_costs_one_transaction_and_a_failed_try_costs_none() throws Exception {
        LockClient client = bench.behindProxy();
        int requests = bench.proxy.requests();
        long zxid = node.zxid();
        MultiLease lease = client.all("a", "b", "c").acquire();
        assertThat(get(lease.releaseAsync())).isTrue();
        assertThat(bench.proxy.requests() - requests).isEqualTo(2);
        assertThat(node.zxid() - zxid).isEqualTo(2);
        LockLease holder = bench.direct().lock("b").acquire();
        zxid = node.zxid();
        requests = bench.proxy.requests();
        assertThat(client.all("a", "b", "c").tryAcquire()).isEmpty();
        assertThat(bench.proxy.requests() - requests).isEqualTo(1);
        assertThat(node.zxid()).isEqualTo(zxid);
        get(holder.releaseAsync());
        assertUses(client, 0, 0);
    }

    @Test
    @Tag("trap-28")
    void queued_readers_are_granted_by_one_transaction_without_requests() throws Exception {
        LockLease writer = bench.direct().readWriteLock("door").writeLock().acquire();
        LockClient client = bench.behindProxy();
        List<CompletableFuture<LockLease>> readers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            readers.add(client.readWriteLock("door")
                    .readLock()
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture());
        }
        until("all waiters are queued", () -> bench.queued("door") == 21);
        int requests = bench.proxy.requests();
        long zxid = node.zxid();
        get(writer.releaseAsync());
        for (CompletableFuture<LockLease> reader : readers) {
            assertThat(get(reader).isValid()).isTrue();
        }
        assertThat(bench.proxy.requests()).isEqualTo(requests);
        assertThat(node.zxid() - zxid).isEqualTo(1);
    }

    @Test
    @Tag("trap-33")
    void permit_acquire_and_release_cost_one_transaction_and_a_failed_try_none() throws Exception {
        DSemaphore pool = bench.behindProxy().semaphore("pool", 2);
        get(pool.acquire().releaseAsync());
        long zxid = node.zxid();
        LockLease first = pool.acquire();
        assertThat(first.token().zxid()).isEqualTo(zxid + 1);
        LockLease second = pool.tryAcquire().orElseThrow();
        assertThat(second.token().zxid()).isEqualTo(zxid + 2);
        get(second.verify()); // ordered after the watches on the held permits
        int requests = bench.proxy.requests();
        assertThat(pool.tryAcquire()).isEmpty();
        assertThat(bench.proxy.requests() - requests).isEqualTo(1);
        assertThat(node.zxid()).isEqualTo(zxid + 2);
        get(first.releaseAsync());
        get(second.releaseAsync());
        assertThat(node.zxid()).isEqualTo(zxid + 4);
    }

    @Test
    @Tag("trap-07")
    void permits_with_a_lost_response_are_recovered_on_a_server_without_the_extension() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.hideExtension(); // for the next connection
        bench.proxy.dropNextReplyTo(FaultProxy.TAKE_PERMITS);
        LockLease lease = client.semaphore("pool", 2).acquire(2);
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("pool/leases")).isEqualTo(2);
        bench.proxy.dropNextReplyTo(FaultProxy.CREATE);
        CompletableFuture<LockLease> waiting = client.semaphore("pool", 2)
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
        until("the request is waiting", () -> bench.queued("pool/locks") == 1);
        assertThat(get(lease.releaseAsync())).isTrue();
        get(get(waiting).releaseAsync());
        assertThat(bench.queued("pool/leases") + bench.queued("pool/locks")).isZero();
    }

    @Test
    void reconnect_costs_one_transaction_regardless_of_queued_entries() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease holder = client.lock("door").acquire();
        List<CompletableFuture<LockLease>> waiting = List.of(queueUp(client), queueUp(client), queueUp(client));
        // A request without a response would be retried, which costs a transaction.
        until("four entries are subscribed", () -> client.core.session().subscribedEntryCount() == 4);
        long zxid = node.zxid();
        bench.proxy.cut();
        get(holder.verify());
        assertThat(node.zxid() - zxid).isEqualTo(1);
        for (CompletableFuture<LockLease> next : waiting) {
            get(holder.releaseAsync());
            holder = get(next);
        }
        assertUses(client, 0, 1);
    }

    // ---- Lost responses and cancellation

    @Test
    void try_acquire_with_a_lost_response_still_holds_the_lock() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.dropNextReplyTo(FaultProxy.ACQUIRE);
        LockLease lease = client.lock("door").tryAcquire().orElseThrow();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        get(lease.verify());
    }

    @Test
    @Tag("trap-01")
    void repeatedly_lost_responses_create_no_duplicate_or_orphaned_entries() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.dropNextRepliesTo(FaultProxy.ACQUIRE, 20);
        MultiLease both = client.all("door", "gate").acquire();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        get(both.releaseAsync());
        bench.proxy.dropNextRepliesTo(FaultProxy.TAKE_PERMITS, 20);
        LockLease permits = client.semaphore("pool", 2).acquire(2);
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("pool/leases")).isEqualTo(2);
        get(permits.releaseAsync());
        assertThat(bench.queued("door") + bench.queued("gate") + bench.queued("pool/leases"))
                .isZero();
    }

    @Test
    @Tag("trap-01")
    void entry_is_removed_if_the_retry_after_a_lost_response_is_rejected() throws Exception {
        LockClient client = bench.behindProxy();
        for (WaitTarget target : WaitTarget.values()) {
            int request = target == WaitTarget.SEMAPHORE ? FaultProxy.TAKE_PERMITS : FaultProxy.ACQUIRE;
            bench.proxy.dropNextReplyTo(request);
            bench.proxy.refuse();
            var waiting = target.acquireAsync(client, "busy", AcquireOptions.waitForever());
            until("the response is dropped", bench.proxy::dropped);
            assertThat(target.entries(bench, "busy")).isPositive();
            bench.proxy.rejectNext(request, FaultProxy.THROTTLED);
            bench.proxy.heal();
            assertThatThrownBy(() -> get(waiting)).hasMessageContaining("THROTTLED");
            until("the request's entries are removed", () -> target.entries(bench, "busy") == 0);
        }
    }

    @Test
    void cancelled_waiter_leaves_the_queue_and_unsubscribes() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.direct();
        CompletableFuture<LockLease> leaving = queueUp(client);
        CompletableFuture<LockLease> staying = queueUp(client);
        until("the queue has three entries", () -> bench.queued("door") == 3);
        leaving.cancel(false);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        get(holder.releaseAsync());
        get(staying).close();
        until("the queue is empty", () -> bench.queued("door") == 0);
        assertUses(client, 0, 0);
    }

    @Test
    void grant_that_races_with_cancellation_is_released() throws Exception {
        LockClient other = bench.direct();
        LockClient client = bench.direct();
        for (int i = 0; i < 200; i++) {
            LockLease holder = other.lock("door").acquire();
            CompletableFuture<LockLease> waiting = queueUp(client);
            holder.close();
            if (i % 2 == 1
                    || !waiting.cancel(false)) { // the grant has won the race, so the caller must release the lock
                var unused = waiting.thenAccept(LockLease::close);
            }
        }
        // The queue can be empty while the client's last request is still in flight, so wait for the client first.
        get(client.lock("elsewhere").inspectAsync());
        until("the client has no entry", () -> client.core.session().subscribedEntryCount() == 0);
        other.lock("door").acquire().close();
        until("the queue is empty", () -> bench.queued("door") == 0);
        assertUses(client, 0, 0);
    }

    @Test
    void entries_removed_while_disconnected_fail_the_holder_and_the_waiter() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease lease = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting = queueUp(client);
        // A request without a response would be retried and create a new entry.
        until("two entries are subscribed", () -> client.core.session().subscribedEntryCount() == 2);
        bench.proxy.refuse();
        bench.proxy.cut();
        for (String entry : bench.server.children("/locks/door")) {
            bench.server.remove("/locks/door/" + entry); // reported after the reconnect
        }
        bench.proxy.heal();
        assertThat(get(lease.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        assertThatThrownBy(() -> get(waiting))
                .hasCauseInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("removed");
    }

    // ---- Servers without the native protocol

    @Test
    void acquire_fails_if_a_latchkey_server_rejects_it_as_unknown() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.rejectNext(FaultProxy.ACQUIRE);

        assertThatThrownBy(client.lock("door")::acquire).isInstanceOf(LockUnavailableException.class);
        assertThat(get(client.lock("door").acquire().releaseAsync())).isTrue();
    }

    @Test
    void holders_and_waiters_fall_back_to_watches_on_a_server_without_the_extension() throws Exception {
        LockLease first = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        LockLease held = client.lock("held").acquire();
        CompletableFuture<LockLease> waiting = queueUp(client);
        until("the queue has two entries", () -> bench.queued("door") == 2);
        assertUses(client, 0, 2);
        bench.proxy.hideExtension();
        bench.proxy.cut();
        get(held.verify());
        until(
                "the waiter watches its predecessor and its own entry",
                () -> client.core.session().watchCount() == 2);
        assertThat(waiting).isNotDone();
        get(first.releaseAsync());
        assertThat(get(waiting).isValid()).isTrue();
        bench.server.remove(
                "/locks/held/" + bench.server.children("/locks/held").get(0));
        assertThat(get(held.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
    }

    @Test
    void lock_with_a_lost_response_is_recovered_on_a_server_without_the_extension() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.hideExtension(); // for the next connection
        bench.proxy.dropNextReplyTo(FaultProxy.ACQUIRE);
        LockLease lease = client.lock("door").acquire();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        assertUses(client, 1, 0);
        assertThat(get(lease.releaseAsync())).isTrue();
    }

    @Test
    void request_queued_while_disconnected_uses_the_stock_protocol_on_a_server_without_the_extension()
            throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.hideExtension();
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        CompletableFuture<LockLease> waiting = queueUp(client);
        List<ConnectionState> states = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> listening = new CompletableFuture<>();
        client.core.onLoop(() -> {
            client.core.session().addListener((state, session) -> states.add(state));
            listening.complete(true);
        });
        get(listening); // otherwise the listener might miss the reconnect
        bench.proxy.heal();
        assertThat(get(get(waiting).releaseAsync())).isTrue();
        assertThat(client.core.session().maySupportExtension()).isFalse();
        assertThat(states).as("the server did not close the connection").containsExactly(ConnectionState.CONNECTED);
    }
}
