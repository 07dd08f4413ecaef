package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * A null executor must fail at registration, not later as an undelivered loss notification. Applications that use a
 * nullness checker would get a compile error instead.
 */
@SuppressWarnings("NullAway")
class MissingExecutorTest extends ClientTestBase {
    @Test
    void callback_registration_rejects_a_null_executor_or_callback() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        assertRequiresExecutor(() -> lease.onLost(reason -> {}, null));
        assertRequiresExecutor(() -> lease.onRevoke(() -> {}, null));
        MultiLease both = client.all("left", "right").acquire();
        assertRequiresExecutor(() -> both.onLost(reason -> {}, null));
        Attendance member =
                client.doubleBarrier("race", 1).enter(Duration.ofMinutes(5)).orElseThrow();
        assertRequiresExecutor(() -> member.onLost(reason -> {}, null));
        assertRequiresExecutor(() -> client.election("captain").observe(leader -> {}, null));
        assertRequiresExecutor(() -> client.group("crew").join(new byte[0]).onState(state -> {}, null));
        assertRequiresExecutor(() -> ConfigClient.sharing(client).view("ship").onChange(change -> {}, null));
        assertThatThrownBy(() -> lease.onLost(null, Runnable::run)).hasMessage("callback");
        assertThatThrownBy(() -> client.group("crew").members(null, Runnable::run))
                .hasMessage("listener");
    }

    private static void assertRequiresExecutor(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(NullPointerException.class).hasMessage("executor");
    }
}
