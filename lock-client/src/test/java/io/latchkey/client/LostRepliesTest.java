package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request may be applied although its response is lost. Covers creating, withdrawing and releasing entries. */
class LostRepliesTest extends ClientTestBase {
    private static final Duration ENQUEUE_TIMEOUT = Duration.ofSeconds(2);

    /** Returns the opcode of the request that creates an entry. */
    int createEntryOpcode() {
        return FaultProxy.CREATE;
    }

    @BeforeEach
    void start() {
        try (LockClient warmUp = bench.direct();
                LockLease lease = acquire(warmUp, "door")) {
            lease.ensureValid(); // creates the lock's parent znodes
        }
    }

    private static LockLease acquire(LockClient client, String name) {
        try {
            return client.lock(name).acquire();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Tag("trap-01")
    void trap_1_lost_create_response_does_not_duplicate_the_entry() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        LockLease lease = client.lock("door").acquire();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        assertThat(client.lock("door").inspect().holder().orElseThrow().token()).isEqualTo(lease.token());
        assertThat(get(lease.releaseAsync())).isTrue();
        assertThat(bench.queued("door")).isZero();
    }

    @Test
    @Tag("trap-01")
    void trap_1_lost_create_request_is_retried() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.dropNextRequest(createEntryOpcode());
        LockLease lease = client.lock("door").acquire();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isEqualTo(1);
        lease.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.LIST, FaultProxy.GET_DATA})
    void inspect_is_retried_after_a_lost_response(int request) throws Exception {
        LockClient client = bench.behindProxy();
        try (LockLease lease = client.lock("door").acquire()) {
            bench.proxy.dropNextReplyTo(request);
            LockInfo info = client.lock("door").inspect();
            assertThat(bench.proxy.dropped()).isTrue();
            assertThat(info.queue()).hasSize(1);
            assertThat(info.holder().orElseThrow().token()).isEqualTo(lease.token());
        }
    }

    @Test
    @Tag("trap-02")
    void trap_2_interrupted_create_leaves_no_entry() throws Exception {
        LockClient client = bench.behindProxy();
        bench.proxy.blackhole();
        CompletableFuture<Boolean> flagAfter = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            try (LockLease lease = client.lock("door").acquire()) {
                flagAfter.completeExceptionally(new AssertionError(lease.toString()));
            } catch (InterruptedException e) {
                flagAfter.complete(Thread.currentThread().isInterrupted());
            }
        });
        waiter.start();
        Waiting.untilParked(waiter);
        waiter.interrupt();
        assertThat(get(flagAfter)).isFalse();
        bench.proxy.heal();
        // ordered after the interrupted attempt's requests, because it uses the same session
        LockLease lease = client.lock("door").acquire();
        until("only the new entry remains", () -> bench.queued("door") == 1);
        lease.close();
    }

    @Test
    @Tag("trap-02")
    void trap_2_cancelled_create_with_a_lost_response_leaves_no_entry() throws Exception {
        LockClient client = bench.behindProxy();
        LockClient other = bench.direct();
        LockLease holder = other.lock("door").acquire();
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the reply is lost", bench.proxy::dropped);
        waiting.cancel(true);
        until("the entry is removed", () -> bench.queued("door") == 1);
        holder.close();
    }

    @Test
    @Tag("trap-03")
    void trap_3_entry_of_an_expired_session_is_never_adopted() throws Exception {
        LockClient client = bench.behindProxy();
        long session = sessionOf(client);
        bench.proxy.refuse();
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the reply is lost", bench.proxy::dropped);
        bench.server.expire(session);
        bench.proxy.heal();
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        assertThat(client.lock("door").acquire().isValid()).isTrue();
        assertThat(sessionOf(client)).isNotEqualTo(session);
    }

    @Test
    @Tag("trap-03")
    void trap_3_client_that_abandoned_its_session_acquires_with_a_new_entry() throws Exception {
        LockClient client = bench.behindProxy();
        long session = sessionOf(client);
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        bench.proxy.refuse();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the reply is lost", bench.proxy::dropped);
        // on the server, the session and its entry are still alive
        bench.clock.jump(Duration.ofMinutes(1));
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        assertThat(bench.queued("door")).isEqualTo(1);
        bench.proxy.heal();
        LockLease lease = client.lock("door").acquire();
        get(lease.verify());
        LockInfo.Entry holder = client.lock("door").inspect().holder().orElseThrow();
        assertThat(holder.sessionId()).isEqualTo(sessionOf(client)).isNotEqualTo(session);
        assertThat(holder.token()).isEqualTo(lease.token());
        assertThat(bench.queued("door")).isEqualTo(1);
    }

    private static long sessionOf(LockClient client) {
        return client.core.session().serverSession().id();
    }

    @Test
    @Tag("trap-04")
    void trap_4_short_disconnect_neither_loses_nor_duplicates_an_entry() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease holder = client.lock("door").acquire();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        for (int i = 0; i < 3; i++) {
            bench.proxy.cut();
            get(holder.verify()); // waits for the reconnect
            assertThat(holder.isValid()).isTrue();
            assertThat(bench.queued("door")).isEqualTo(2);
        }
        holder.close();
        LockLease next = get(waiting);
        assertThat(bench.queued("door")).isEqualTo(1);
        next.close();
    }

    @Test
    @Tag("trap-04")
    void trap_4_verify_is_retried_after_a_lost_request_or_response() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease holder = client.lock("door").acquire();
        bench.proxy.dropNextReplyTo(FaultProxy.EXISTS);
        get(holder.verify());
        assertThat(bench.proxy.dropped()).isTrue();
        bench.proxy.dropNextRequest(FaultProxy.EXISTS);
        get(holder.verify());
        assertThat(holder.isValid()).isTrue();
    }

    @Test
    @Tag("trap-04")
    void trap_4_waiter_is_granted_after_a_release_during_its_disconnection() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting =
                client.lock("door").acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        get(holder.releaseAsync());
        assertThat(waiting).isNotDone();
        bench.proxy.heal();
        assertThat(get(waiting).isValid()).isTrue();
    }

    @Test
    @Tag("trap-05")
    void trap_5_release_is_retried_until_confirmed() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease lease = client.lock("door").acquire();
        bench.proxy.dropNextReplyTo(FaultProxy.DELETE);
        assertThat(get(lease.releaseAsync())).isTrue();
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.queued("door")).isZero();

        LockLease again = client.lock("door").acquire();
        bench.proxy.dropNextRequest(FaultProxy.DELETE);
        assertThat(get(again.releaseAsync())).isTrue();
        assertThat(bench.queued("door")).isZero();
        client.lock("door").acquire().close();
    }

    @Test
    @Tag("trap-06")
    void trap_6_timeout_while_disconnected_removes_the_entry_after_reconnect() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting = client.lock("door")
                .acquireAsync(AcquireOptions.within(ENQUEUE_TIMEOUT))
                .toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        bench.proxy.refuse();
        bench.proxy.cut();
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(LockUnavailableException.class);
        bench.proxy.heal();
        until("the entry is removed", () -> bench.queued("door") == 1);
        assertThat(holder.isValid()).isTrue();
    }

    @Test
    @Tag("trap-06")
    void trap_6_entry_of_a_partitioned_waiter_is_removed_on_session_expiry() throws Exception {
        LockLease holder = bench.direct().lock("door").acquire();
        LockClient client = bench.behindProxy();
        CompletableFuture<LockLease> waiting = client.lock("door")
                .acquireAsync(AcquireOptions.within(ENQUEUE_TIMEOUT))
                .toCompletableFuture();
        until("the queue has two entries", () -> bench.queued("door") == 2);
        bench.proxy.blackhole();
        assertThatThrownBy(() -> get(waiting)).isNotNull();
        assertThat(bench.queued("door"))
                .as("the client could not notify the server")
                .isEqualTo(2);
        bench.server.expire(sessionOf(client));
        until("the entry is removed", () -> bench.queued("door") == 1);
        get(holder.releaseAsync());
        assertThat(bench.direct().lock("door").tryAcquire(Waiting.BOUND)).isPresent();
    }

    @Test
    @Tag("trap-20")
    void trap_20_repeated_release_never_frees_a_newer_lease() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease old = client.lock("door").acquire();
        bench.proxy.dropNextReplyTo(FaultProxy.DELETE);
        old.close();
        LockLease newer = client.lock("door").acquire();
        old.close();
        assertThat(get(old.releaseAsync())).isTrue();
        get(newer.verify());
        assertThat(bench.queued("door")).isEqualTo(1);
    }
}
