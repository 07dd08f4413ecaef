package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.test.LatchkeyServerBuilder.Setup;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A stall of any one thread that heartbeats depend on, as in slow class loading, does not count against sessions. */
class ActiveClockTest {
    private static final Duration SESSION_TIMEOUT = Setup.USUAL.sessionTimeoutMin();

    private final ActiveClock clock = new ActiveClock();
    private final Vertx vertx = LatchkeyServer.newVertx(clock);
    private final Ensemble ensemble = Ensemble.start(vertx, clock.start(vertx), Setup.USUAL);
    private final CompletableFuture<Duration> counted = new CompletableFuture<>();

    @AfterEach
    void stop() {
        ensemble.stopAll();
        vertx.close().await();
    }

    private void stallOnce() {
        if (!counted.isDone()) {
            long before = clock.nanos();
            Await.sleep(SESSION_TIMEOUT.multipliedBy(2));
            counted.complete(Duration.ofNanos(clock.nanos() - before));
        }
    }

    private void assertClockStopped() {
        assertThat(Await.await("the stall", counted)).isLessThan(SESSION_TIMEOUT);
        long stopped = clock.nanos();
        Await.until("the clock to resume", () -> clock.nanos() - stopped > SESSION_TIMEOUT.toNanos() / 2);
    }

    @Test
    void stops_while_the_engine_stalls() {
        ensemble.awaitLeader().engine().subscribe(batch -> stallOnce());
        assertClockStopped();
    }

    @Test
    void stops_while_a_worker_stalls() {
        vertx.executeBlocking(() -> {
            stallOnce();
            return null;
        });
        assertClockStopped();
    }

    /** A client considers its connection broken after a third of the session timeout. */
    @Test
    void consecutive_short_stalls_do_not_add_up_to_a_timeout() {
        long countedNanos = 0;
        for (int stall = 0; stall < 10; stall++) {
            countedNanos += vertx.executeBlocking(() -> {
                        long before = clock.nanos();
                        Await.sleep(Duration.ofMillis(100));
                        return clock.nanos() - before;
                    })
                    .await();
        }
        assertThat(Duration.ofNanos(countedNanos))
                .isLessThan(Setup.USUAL.clientTimeout().dividedBy(3));
    }

    @Test
    void timed_freeze_is_extended_by_a_stall() {
        CompletableFuture<Long> ended = new CompletableFuture<>();
        long began = clock.nanos();
        vertx.runOnContext(ignored -> {
            new FreezeTimer(vertx, clock).begin(SESSION_TIMEOUT, () -> ended.complete(clock.nanos()));
            stallOnce();
        });
        assertThat(Duration.ofNanos(Await.await("the freeze", ended) - began)).isGreaterThanOrEqualTo(SESSION_TIMEOUT);
    }

    @Test
    void stops_while_the_network_thread_of_a_client_stalls() {
        ServerNetwork network = new ServerNetwork(vertx, clock, ensemble::setFrozen);
        TestClients clients = new TestClients(
                name -> NetworkLink.open(network, name, ensemble.ports(Node::clientPort)), clock, Setup.USUAL);
        try {
            ConfigClient client = clients.configClient(
                    "slow",
                    options -> options.executor(task -> {
                        if (Thread.currentThread().getName().equals("latchkey-client")) {
                            stallOnce();
                        }
                        ForkJoinPool.commonPool().execute(task);
                    }));
            Await.until("a callback", () -> {
                Await.await(
                        "the write",
                        client.publish("orders/a", "1").thenRun(() -> {}).toCompletableFuture());
                return counted.isDone();
            });
            assertClockStopped();
        } finally {
            clients.closeAll();
            network.close();
        }
    }
}
