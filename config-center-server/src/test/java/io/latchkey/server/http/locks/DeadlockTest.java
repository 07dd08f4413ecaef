package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.EventStreamReader;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients deadlock, and the server reports the deadlock and its resolution. */
class DeadlockTest {
    private HttpTestServer server;
    private String clients;

    @BeforeEach
    void start() {
        server = new HttpTestServer();
        clients = "127.0.0.1:" + server.clientPort();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static CompletionStage<LockLease> request(LockClient client, String lock, String owner) {
        return client.lock(lock).acquireAsync(AcquireOptions.waitForever().withOwnerInfo(owner));
    }

    private static LockLease await(CompletionStage<LockLease> lease) throws Exception {
        return lease.toCompletableFuture().get(5, TimeUnit.MINUTES);
    }

    /** Waits until the queue has this many entries, and returns their names. */
    private List<String> awaitQueue(String lock, int size) throws TimeoutException {
        Waiting.until("the queue length reaches " + size, () -> queue(lock).size() >= size);
        return queue(lock);
    }

    private List<String> queue(String lock) {
        return server.tree().queue("/locks/" + lock).names();
    }

    @Test
    void deadlock_fails_the_youngest_waiter_that_opted_in_and_reports_the_cycle() throws Exception {
        AcquireOptions failOnDeadlock = AcquireOptions.waitForever().withFailOnDeadlock(true);
        try (LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(clients);
                LockClient cat = LockClient.connect(clients);
                LockLease one = ann.lock("v/1").acquire();
                LockLease two = bob.lock("v/2").acquire();
                LockLease three = cat.lock("v/3").acquire()) {
            CompletableFuture<LockLease> annWaits = ann.lock("v/2")
                    .acquireAsync(failOnDeadlock.withOwnerInfo("ann"))
                    .toCompletableFuture();
            awaitQueue("v/2", 2);
            CompletableFuture<LockLease> bobWaits = bob.lock("v/3")
                    .acquireAsync(failOnDeadlock.withOwnerInfo("bob").withRevocable(true))
                    .toCompletableFuture();
            awaitQueue("v/3", 2);
            CompletableFuture<LockLease> catWaits = request(cat, "v/1", "cat").toCompletableFuture();
            assertThatThrownBy(() -> bobWaits.get(5, TimeUnit.MINUTES))
                    .hasCauseInstanceOf(LockUnavailableException.class)
                    .cause()
                    .hasMessageContainingAll("deadlock: ", "bob", "holds v/2 and waits for v/3", "ann", "cat");
            assertThat(annWaits).isNotDone();
            two.close();
            await(annWaits).close();
            one.close();
            await(catWaits).close();
            three.ensureValid();
        }
    }

    @Test
    void deadlocked_waiter_keeps_waiting_unless_it_opted_in_to_fail() throws Exception {
        try (LockClient ann = LockClient.connect(
                        ClientOptions.builder(clients).stockProtocol(true).build());
                LockClient bob = LockClient.connect(clients);
                LockLease one = ann.lock("w/1").acquire();
                LockLease two = bob.lock("w/2").acquire()) {
            CompletableFuture<LockLease> bobWaits = request(bob, "w/1", "bob").toCompletableFuture();
            CompletableFuture<LockLease> annWaits = ann.lock("w/2")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            assertThatThrownBy(() -> annWaits.get(5, TimeUnit.MINUTES)).cause().hasMessageContaining("deadlock: ");
            assertThat(bobWaits).isNotDone();
            one.close();
            await(bobWaits).close();
            two.ensureValid();
        }
    }

    @Test
    void deadlock_reason_is_reported_despite_a_lost_response() throws Exception {
        try (FaultProxy proxy = new FaultProxy(server.clientPort());
                LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(proxy.address());
                LockLease one = ann.lock("u/1").acquire();
                LockLease two = bob.lock("u/2").acquire()) {
            proxy.dropNextReplyTo(FaultProxy.GET_DATA);
            CompletableFuture<LockLease> annWaits = request(ann, "u/2", "ann").toCompletableFuture();
            awaitQueue("u/2", 2);
            CompletableFuture<LockLease> bobWaits = bob.lock("u/1")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            assertThatThrownBy(() -> bobWaits.get(5, TimeUnit.MINUTES)).cause().hasMessageContaining("deadlock: ");
            assertThat(proxy.dropped()).isTrue();
            two.close();
            await(annWaits).close();
            one.ensureValid();
        }
    }

    @Test
    void manually_removed_entry_is_not_reported_as_a_deadlock() throws Exception {
        try (LockClient ann = LockClient.connect(clients);
                LockLease held = ann.lock("x").acquire()) {
            CompletableFuture<LockLease> waits = ann.lock("x")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            String waiting = awaitQueue("x", 2).get(1);
            assertThat(waiting).contains("-victim-lock-");
            server.submit(new Request.Delete("/locks/x/" + waiting, -1));
            assertThatThrownBy(() -> waits.get(5, TimeUnit.MINUTES))
                    .cause()
                    .isInstanceOf(LockUnavailableException.class)
                    .hasMessageContaining("removed")
                    .hasMessageNotContaining("deadlock");
            held.ensureValid();
        }
    }

    @Test
    void threads_that_hold_one_lock_and_block_on_the_other_are_a_certain_deadlock() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CyclicBarrier bothHold = new CyclicBarrier(2);
        try (LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(clients);
                EventStreamReader events = EventStreamReader.of(server, "/api/v1/locks/events")) {
            assertThat(next(events, "deadlocks").getJsonArray("deadlocks")).isEmpty();
            Future<?> withLease = threads.submit(() -> {
                try (LockLease held = ann.lock("a").acquire()) {
                    bothHold.await();
                    ann.lock("b").throughOutages().acquire().close();
                    return held.token();
                }
            });
            Future<?> withView = threads.submit(() -> {
                bob.lock("b").asLock().lock();
                try {
                    bothHold.await();
                    return bob.all("a", "c").acquire();
                } finally {
                    bob.lock("b").asLock().unlock();
                }
            });
            JsonObject deadlock =
                    next(events, "deadlocks").getJsonArray("deadlocks").getJsonObject(0);
            assertThat(deadlock.getBoolean("certain")).isTrue();
            assertThat(json(server.get("/api/v1/locks")).getInteger("certainDeadlocks"))
                    .isEqualTo(1);
            assertThat(json(server.get("/readyz?verbose")).getJsonArray("attention"))
                    .containsExactly("deadlock: " + deadlock.getString("text"));
            assertThat(json(server.get("/api/v1/cluster"))
                            .getJsonArray("warnings")
                            .getJsonObject(0)
                            .getString("kind"))
                    .isEqualTo("deadlock");
            assertThat(server.get("/metrics").body())
                    .contains("\nlatchkey_lock_certain_deadlocks 1.0\n", "\nlatchkey_lock_possible_deadlocks 0.0\n");
            withView.cancel(true);
            withLease.get(5, TimeUnit.MINUTES);
        } finally {
            threads.shutdownNow();
        }
    }

    private static JsonObject next(EventStreamReader events, String type) {
        EventStreamReader.Event event = events.next();
        while (!event.type().equals(type)) {
            event = events.next();
        }
        return event.data();
    }

    @Test
    void lock_event_stream_signals_each_acquire_and_release() throws Exception {
        try (LockClient ann = LockClient.connect(clients);
                EventStreamReader events = EventStreamReader.of(server, "/api/v1/locks/events")) {
            long before = next(events, "locks").getLong("changes");
            LockLease held = ann.lock("seen").acquire();
            long taken = next(events, "locks").getLong("changes");
            assertThat(taken).isGreaterThan(before);
            assertThat(json(server.get("/api/v1/locks")).getJsonArray("locks")).hasSize(1);
            held.close();
            assertThat(next(events, "locks").getLong("changes")).isGreaterThan(taken);
        }
    }

    @Test
    void deadlock_and_its_resolution_are_reported_by_events_api_health_and_metrics() throws Exception {
        try (LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(clients);
                EventStreamReader events = EventStreamReader.of(server, "/api/v1/locks/events")) {
            assertThat(next(events, "deadlocks").getJsonArray("deadlocks")).isEmpty();
            LockLease held = await(request(ann, "a", "ann"));
            await(request(bob, "b", "bob"));
            CompletionStage<LockLease> annWaits = request(ann, "b", "ann");
            CompletionStage<LockLease> bobWaits = request(bob, "a", "bob");
            JsonObject event = next(events, "deadlocks");
            JsonObject deadlock = event.getJsonArray("deadlocks").getJsonObject(0);
            assertThat(deadlock.getString("text")).contains("ann", "bob", "holds a", "waits for a");
            assertThat(deadlock.getJsonArray("cycle")).hasSize(2);

            JsonObject listed = json(server.get("/api/v1/locks/deadlocks"));
            assertThat(listed.getJsonArray("deadlocks")).isEqualTo(event.getJsonArray("deadlocks"));
            assertThat(json(server.get("/api/v1/locks")).getInteger("deadlocks"))
                    .isEqualTo(1);
            assertThat(json(server.get("/readyz?verbose")).getJsonArray("attention"))
                    .containsExactly("possible deadlock: " + deadlock.getString("text"));
            assertThat(json(server.get("/readyz?verbose")).getBoolean("ready")).isTrue();
            assertThat(server.get("/metrics").body())
                    .contains("\nlatchkey_lock_deadlocks 1.0\n", "\nlatchkey_lock_deadlocks_total 1.0\n")
                    .contains("\nlatchkey_lock_possible_deadlocks 1.0\n", "\nlatchkey_lock_certain_deadlocks 0.0\n");
            assertThat(deadlock.getBoolean("certain")).isFalse();

            held.close();
            await(bobWaits).close();
            assertThat(next(events, "deadlocks").getJsonArray("deadlocks")).isEmpty();
            assertThat(json(server.get("/readyz?verbose")).getJsonArray("attention"))
                    .isEmpty();
            assertThat(annWaits.toCompletableFuture()).isNotDone();
        }
    }
}
