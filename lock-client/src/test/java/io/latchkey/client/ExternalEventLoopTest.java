package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.awaitUninterruptibly;
import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.session.NetworkLoop;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client runs on an event loop that the application provides and may block or stop. */
class ExternalEventLoopTest extends ClientTestBase {
    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();

    private final ShiftedClock clock = new ShiftedClock();

    @Test
    @Tag("trap-21")
    void lease_becomes_invalid_while_a_blocked_event_loop_prevents_renewal() throws Exception {
        Vertx vertx = Vertx.vertx();
        NetworkLoop loop = NetworkLoop.on(vertx);
        CountDownLatch release = new CountDownLatch(1);
        try {
            LockClient client = bench.open(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                    .clock(clock)
                    .loop(loop));
            long session = client.core.session().serverSession().id();
            LockLease lease = client.lock("door").acquire();
            CompletableFuture<LossReason> lossReason = new CompletableFuture<>();
            lease.onLost(lossReason::complete, Runnable::run);
            CompletableFuture<LockLease> next =
                    bench.direct().lock("door").acquireAsync(FOREVER).toCompletableFuture();
            until("the queue has two entries", () -> bench.queued("door") == 2);
            loop.execute(() -> awaitUninterruptibly(release)); // application code blocks the loop
            clock.jump(ClientTestBed.LONG_SESSION_TIMEOUT
                    .multipliedBy(5)
                    .dividedBy(6)); // too early for a server-side expiry
            assertThat(lease.isValid()).as("while the entry still exists").isFalse();
            assertThat(bench.queued("door")).isEqualTo(2);
            bench.server.expire(session);
            get(next).close();
            assertThat(lease.isValid()).isFalse();
            release.countDown();
            // events that arrived during the stall may be processed before the clock is checked
            assertThat(get(lossReason)).isIn(LossReason.SESSION_EXPIRED, LossReason.ENTRY_REMOVED);
            client.close();
        } finally {
            release.countDown();
            get(vertx.close().toCompletionStage());
        }
    }

    @Test
    @Tag("trap-21")
    void lease_expires_by_the_clock_after_the_application_stops_the_event_loop() throws Exception {
        Vertx vertx = Vertx.vertx();
        LockClient client = bench.open(bench.options(bench.server.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .clock(clock)
                .loop(NetworkLoop.on(vertx)));
        long session = client.core.session().serverSession().id();
        LockLease lease = client.lock("door").acquire();
        get(vertx.close().toCompletionStage());
        assertThat(lease.isValid()).isTrue();
        clock.jump(ClientTestBed.LONG_SESSION_TIMEOUT);
        assertThat(lease.isValid()).isFalse();
        client.close();
        assertThat(get(lease.lost())).isEqualTo(LossReason.CLIENT_CLOSED);
        assertThat(bench.queued("door"))
                .as("the client could not notify the server")
                .isEqualTo(1);
        bench.server.expire(session);
        until("the server has expired the session", () -> bench.queued("door") == 0);
    }
}
