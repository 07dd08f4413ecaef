package io.latchkey.server.http;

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

/** Clients wait for each other; the server tells of it, and of its end. */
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

    private static CompletionStage<LockLease> want(LockClient client, String lock, String owner) {
        return client.lock(lock).acquireAsync(AcquireOptions.waitForever().withOwnerInfo(owner));
    }

    private static LockLease have(CompletionStage<LockLease> lease) throws Exception {
        return lease.toCompletableFuture().get(5, TimeUnit.MINUTES);
    }

    /** Waits until so many stand in a queue, and gives the names of their entries. */
    private List<String> awaitQueue(String lock, int places) throws TimeoutException {
        Waiting.until("a queue of " + places, () -> queue(lock).size() >= places);
        return queue(lock);
    }

    private List<String> queue(String lock) {
        return server.tree().queue("/locks/" + lock).names();
    }

    @Test
    void the_youngest_of_those_who_agreed_fails_and_is_told_the_circle() throws Exception {
        AcquireOptions agreed = AcquireOptions.waitForever().withFailOnDeadlock(true);
        try (LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(clients);
                LockClient cat = LockClient.connect(clients);
                LockLease one = ann.lock("v/1").acquire();
                LockLease two = bob.lock("v/2").acquire();
                LockLease three = cat.lock("v/3").acquire()) {
            CompletableFuture<LockLease> annWaits =
                    ann.lock("v/2").acquireAsync(agreed.withOwnerInfo("ann")).toCompletableFuture();
            awaitQueue("v/2", 2);
            CompletableFuture<LockLease> bobWaits = bob.lock("v/3")
                    .acquireAsync(agreed.withOwnerInfo("bob").withRevocable(true))
                    .toCompletableFuture();
            awaitQueue("v/3", 2);
            CompletableFuture<LockLease> catWaits = want(cat, "v/1", "cat").toCompletableFuture();
            assertThatThrownBy(() -> bobWaits.get(5, TimeUnit.MINUTES))
                    .hasCauseInstanceOf(LockUnavailableException.class)
                    .cause()
                    .hasMessageContainingAll("deadlock: ", "bob", "holds v/2 and waits for v/3", "ann", "cat");
            assertThat(annWaits).isNotDone();
            two.close();
            have(annWaits).close();
            one.close();
            have(catWaits).close();
            three.ensureValid();
        }
    }

    @Test
    void who_did_not_agree_waits_on() throws Exception {
        try (LockClient ann = LockClient.connect(
                        ClientOptions.builder(clients).stockProtocol(true).build());
                LockClient bob = LockClient.connect(clients);
                LockLease one = ann.lock("w/1").acquire();
                LockLease two = bob.lock("w/2").acquire()) {
            CompletableFuture<LockLease> bobWaits = want(bob, "w/1", "bob").toCompletableFuture();
            CompletableFuture<LockLease> annWaits = ann.lock("w/2")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            assertThatThrownBy(() -> annWaits.get(5, TimeUnit.MINUTES)).cause().hasMessageContaining("deadlock: ");
            assertThat(bobWaits).isNotDone();
            one.close();
            have(bobWaits).close();
            two.ensureValid();
        }
    }

    @Test
    void the_reason_is_told_though_the_connection_is_lost_when_it_is_asked_for() throws Exception {
        try (FaultProxy proxy = new FaultProxy(server.clientPort());
                LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(proxy.address());
                LockLease one = ann.lock("u/1").acquire();
                LockLease two = bob.lock("u/2").acquire()) {
            proxy.dropNextReplyTo(FaultProxy.GET_DATA);
            CompletableFuture<LockLease> annWaits = want(ann, "u/2", "ann").toCompletableFuture();
            awaitQueue("u/2", 2);
            CompletableFuture<LockLease> bobWaits = bob.lock("u/1")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            assertThatThrownBy(() -> bobWaits.get(5, TimeUnit.MINUTES)).cause().hasMessageContaining("deadlock: ");
            assertThat(proxy.dropped()).isTrue();
            two.close();
            have(annWaits).close();
            one.ensureValid();
        }
    }

    @Test
    void an_entry_that_is_removed_by_hand_is_no_deadlock() throws Exception {
        try (LockClient ann = LockClient.connect(clients);
                LockLease held = ann.lock("x").acquire()) {
            CompletableFuture<LockLease> waits = ann.lock("x")
                    .acquireAsync(AcquireOptions.waitForever().withFailOnDeadlock(true))
                    .toCompletableFuture();
            String waiting = awaitQueue("x", 2).get(1);
            assertThat(waiting).contains("-victim-lock-");
            server.submit(new Request.Delete("/locks/x/" + waiting, -1));
            assertThatThrownBy(() -> waits.get(5, TimeUnit.MINUTES)).cause().hasMessageContaining("has been removed");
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
            assertThat(server.get("/metrics").body())
                    .contains("\nlatchkey_lock_certain_deadlocks 1\n", "\nlatchkey_lock_possible_deadlocks 0\n");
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
    void whoever_shows_locks_is_told_when_to_look_again() throws Exception {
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
    void a_deadlock_is_told_everywhere_and_its_end_too() throws Exception {
        try (LockClient ann = LockClient.connect(clients);
                LockClient bob = LockClient.connect(clients);
                EventStreamReader events = EventStreamReader.of(server, "/api/v1/locks/events")) {
            assertThat(next(events, "deadlocks").getJsonArray("deadlocks")).isEmpty();
            LockLease held = have(want(ann, "a", "ann"));
            have(want(bob, "b", "bob"));
            CompletionStage<LockLease> annWants = want(ann, "b", "ann");
            CompletionStage<LockLease> bobWants = want(bob, "a", "bob");
            JsonObject told = next(events, "deadlocks");
            JsonObject deadlock = told.getJsonArray("deadlocks").getJsonObject(0);
            assertThat(deadlock.getString("text")).contains("ann", "bob", "holds a", "waits for a");
            assertThat(deadlock.getJsonArray("cycle")).hasSize(2);

            JsonObject asked = json(server.get("/api/v1/locks/deadlocks"));
            assertThat(asked.getJsonArray("deadlocks")).isEqualTo(told.getJsonArray("deadlocks"));
            assertThat(json(server.get("/api/v1/locks")).getInteger("deadlocks"))
                    .isEqualTo(1);
            assertThat(json(server.get("/readyz?verbose")).getJsonArray("attention"))
                    .containsExactly("possible deadlock: " + deadlock.getString("text"));
            assertThat(json(server.get("/readyz?verbose")).getBoolean("ready")).isTrue();
            assertThat(server.get("/metrics").body())
                    .contains("\nlatchkey_lock_deadlocks 1\n", "\nlatchkey_lock_deadlocks_total 1\n")
                    .contains("\nlatchkey_lock_possible_deadlocks 1\n", "\nlatchkey_lock_certain_deadlocks 0\n");
            assertThat(deadlock.getBoolean("certain")).isFalse();

            held.close();
            have(bobWants).close();
            assertThat(next(events, "deadlocks").getJsonArray("deadlocks")).isEmpty();
            assertThat(json(server.get("/readyz?verbose")).getJsonArray("attention"))
                    .isEmpty();
            assertThat(annWants.toCompletableFuture()).isNotDone();
        }
    }
}
