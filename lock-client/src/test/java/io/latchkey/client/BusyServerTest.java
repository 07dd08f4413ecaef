package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.FaultProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An answer is lost, and who asks what became of it is told that there is no time for that. */
class BusyServerTest extends ClientTestBase {
    @Test
    @Tag("trap-01")
    void what_may_have_been_made_is_looked_for_until_a_server_has_time() throws Exception {
        for (WaitTarget goal : WaitTarget.values()) {
            String name = "busy-" + goal;
            LockClient client = bench.behindProxy();
            client.semaphore(name, 2).setMax(2); // else somebody asks whether that exists
            get(goal.ask(client, name, AcquireOptions.waitForever())).close();
            until("nobody is there", () -> goal.entries(bench, name) == 0);
            bench.proxy.dropNextReplyTo(goal == WaitTarget.LOCK ? FaultProxy.CREATE : FaultProxy.MULTI);
            bench.proxy.refuseNext(FaultProxy.EXISTS, FaultProxy.THROTTLED);
            get(goal.ask(client, name, AcquireOptions.waitForever())).close();
            assertThat(bench.proxy.dropped()).as("all happened for " + goal).isTrue();
            until("nothing of it is left", () -> goal.entries(bench, name) == 0);
        }
    }
}
