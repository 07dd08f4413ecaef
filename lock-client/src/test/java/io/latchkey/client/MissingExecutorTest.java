package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Who forgets the executor of a callback hears of it at once, and not by a loss that nobody is told of. The compiler
 * would say so too, if the application had one that looks for null.
 */
@SuppressWarnings("NullAway")
class MissingExecutorTest extends ClientTestBase {
    @Test
    void every_callback_needs_an_executor() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        wantsExecutor(() -> lease.onLost(reason -> {}, null));
        wantsExecutor(() -> lease.onRevoke(() -> {}, null));
        MultiLease both = client.all("left", "right").acquire();
        wantsExecutor(() -> both.onLost(reason -> {}, null));
        Attendance member =
                client.doubleBarrier("race", 1).enter(Duration.ofMinutes(5)).orElseThrow();
        wantsExecutor(() -> member.onLost(reason -> {}, null));
        wantsExecutor(() -> client.election("captain").observe(leader -> {}, null));
        wantsExecutor(() -> client.group("crew").join(new byte[0]).onState(state -> {}, null));
        wantsExecutor(() -> ConfigClient.sharing(client).view("ship").onChange(change -> {}, null));
        assertThatThrownBy(() -> lease.onLost(null, Runnable::run)).hasMessage("callback");
        assertThatThrownBy(() -> client.group("crew").members(null, Runnable::run))
                .hasMessage("listener");
    }

    private static void wantsExecutor(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(NullPointerException.class).hasMessage("executor");
    }
}
