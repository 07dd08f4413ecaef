package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Who has no time to wait for a lock has none to wait for servers either. */
class TryWithoutConnectionTest extends ClientTestBase {
    @Test
    void a_try_without_a_time_does_not_wait_as_long_as_requests_may() {
        LockClient client = bench.open(
                bench.options(bench.proxy.address(), Duration.ofMinutes(10)).requestTimeout(Duration.ofHours(1)));
        bench.proxy.refuse();
        bench.proxy.cut();
        // it would take an hour
        assertThatThrownBy(() -> client.lock("door").tryAcquire())
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("timed out while disconnected")
                .hasStackTraceContaining("TryWithoutConnectionTest"); // who has called, not the library's own thread
        bench.proxy.heal();
    }

    /** Else nobody would do what one of all instances does, if the servers elect a leader at that moment. */
    @Test
    void who_wants_to_get_through_outages_hears_whether_it_is_free() throws Exception {
        LockClient client = bench.behindProxy();
        LockLease held = bench.direct().lock("held").acquire();
        bench.proxy.refuse();
        bench.proxy.cut();
        CompletionStage<LockLease> free =
                client.lock("free").throughOutages().acquireAsync(AcquireOptions.within(Duration.ZERO));
        CompletionStage<LockLease> taken =
                client.lock("held").throughOutages().acquireAsync(AcquireOptions.within(Duration.ZERO));
        assertThatThrownBy(() -> client.lock("free").tryAcquire()).isInstanceOf(LockUnavailableException.class);
        bench.proxy.heal();
        get(free).close();
        assertThatThrownBy(() -> get(taken)).hasCauseInstanceOf(TimeoutException.class);
        held.close();
    }
}
