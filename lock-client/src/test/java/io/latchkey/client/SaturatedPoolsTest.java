package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.awaitUninterruptibly;
import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.SaturatedPools;
import io.latchkey.client.testing.ShiftedClock;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The client works while the application occupies the threads that the whole JVM shares. */
@Isolated
class SaturatedPoolsTest extends ClientTestBase {
    private static final Duration BRIEF = Duration.ofMillis(50);
    private static final int MANY = 20;

    @Test
    void locks_timeouts_and_elections_do_not_need_the_common_pool() throws Exception {
        try (var _ = SaturatedPools.commonPool()) {
            LockClient client = bench.direct();
            DLock door = client.lock("door");
            LockLease limited =
                    get(door.acquireAsync(AcquireOptions.waitForever().withMaxHold(BRIEF)));
            assertThat(get(limited.lost())).isEqualTo(LossReason.MAX_HOLD);

            LockLease held = door.acquire();
            DLock contended = bench.direct().lock("door");
            assertThat(contended.tryAcquire(BRIEF)).isEmpty();
            assertThatThrownBy(() -> get(contended.acquireAsync(AcquireOptions.within(BRIEF))))
                    .hasCauseInstanceOf(TimeoutException.class);
            assertThat(held.release()).isTrue();

            try (LeaderElection election = client.election("leader")) {
                assertThat(get(election.campaign()).isValid()).isTrue();
                get(election.closeAsync());
            }
        }
    }

    @Test
    void configuration_does_not_need_the_common_pool() throws Exception {
        try (var _ = SaturatedPools.commonPool();
                ConfigClient config =
                        ConfigClient.connect(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                                .build())) {
            get(config.publish("shop/max", "1"));
            ConfigView view = config.view("shop").ready(Waiting.BOUND);
            CompletableFuture<ConfigChange> change = new CompletableFuture<>();
            view.onChange(change::complete);
            get(config.publish("shop/max", "2"));
            assertThat(get(change).after()).isEqualTo("2");

            bench.proxy.blackhole();
            assertThatThrownBy(() -> config.view("other").ready(BRIEF)).isInstanceOf(ServiceUnavailableException.class);
            bench.proxy.heal();
        }
    }

    @Test
    void blocked_callbacks_do_not_need_the_common_pool() throws Exception {
        try (var _ = SaturatedPools.commonPool()) {
            LockClient client = bench.direct();
            CountDownLatch running = new CountDownLatch(MANY);
            for (int i = 0; i < MANY; i++) {
                client.core.callbacks().execute(() -> {
                    running.countDown();
                    awaitUninterruptibly(running);
                });
            }
            until("all callbacks run concurrently", () -> running.getCount() == 0);
        }
    }

    @Test
    void lost_leases_are_reported_without_a_carrier_thread_while_callbacks_block() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient client = bench.behindProxy(clock);
        CountDownLatch reports = new CountDownLatch(2 * MANY);
        for (int i = 0; i < MANY; i++) {
            LockLease lease = client.lock("door-" + i).acquire();
            lease.onLost(_ -> reports.countDown(), Runnable::run);
            var unused = lease.lost().thenRun(reports::countDown);
        }
        for (int i = 0; i < MANY; i++) {
            client.core.callbacks().execute(() -> awaitUninterruptibly(reports));
        }

        try (var _ = SaturatedPools.carriers()) {
            bench.proxy.blackhole();
            clock.fastForwardUntil("every loss is reported", () -> reports.getCount() == 0);
        }
    }
}
