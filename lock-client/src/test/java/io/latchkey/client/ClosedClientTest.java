package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Calls on a closed client fail immediately instead of waiting for a server. */
class ClosedClientTest extends ClientTestBase {
    private static void assertClosed(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining("the client has been closed");
    }

    private static void assertClosed(CompletionStage<?> stage) {
        assertClosed(() -> get(stage));
    }

    @Test
    void recipes_and_handles_of_a_closed_client_fail_immediately() throws Exception {
        LockClient client = bench.direct();
        LockLease lease = client.lock("door").acquire();
        MultiLease two = client.all("account/7", "account/9").acquire();
        Membership member = client.group("workers").join(new byte[1]);
        client.close();
        assertClosed(() -> client.lock("door").acquire());
        assertClosed(() -> client.semaphore("permits", 1).acquire(1));
        assertClosed(lease::ensureValid);
        assertClosed(two::ensureValid);
        assertClosed(client.election("scheduler").campaign());
        assertClosed(() -> client.election("scheduler").observe(leader -> {}, Runnable::run));
        assertClosed(member.setData(new byte[2]));
        assertClosed(client.group("workers").members().ready());
    }

    @Test
    void view_opened_on_a_closed_client_is_closed_and_never_ready() throws Exception {
        ConfigClient client = ConfigClient.connect(bench.server.address());
        client.close();
        ConfigView view = client.view("app");
        assertThat(view.state()).isEqualTo(ConfigView.State.CLOSED);
        assertClosed(() -> view.ready(Waiting.BOUND));
        assertClosed(view.readyAsync());
    }
}
