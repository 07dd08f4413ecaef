package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What is left of a client: it has no server to wait for. */
class ClosedClientTest extends ClientTestBase {
    private static void assertClosed(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining("the client has been closed");
    }

    private static void assertClosed(CompletionStage<?> stage) {
        assertClosed(() -> get(stage));
    }

    @Test
    void all_that_it_has_made_says_at_once_that_it_is_closed() throws Exception {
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
    void so_does_a_view_that_has_not_been_read() throws Exception {
        ConfigClient client = ConfigClient.connect(bench.server.address());
        client.close();
        ConfigView view = client.view("app");
        assertThat(view.state()).isEqualTo(ConfigView.State.CLOSED);
        assertClosed(() -> view.ready(Waiting.BOUND));
        assertClosed(view.readyAsync());
    }
}
