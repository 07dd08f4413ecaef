package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.FaultProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A response is lost, and the server throttles the request that checks the outcome. */
class BusyServerTest extends ClientTestBase {
    @Test
    @Tag("trap-01")
    void throttled_lookup_after_a_lost_create_response_is_retried() throws Exception {
        for (WaitTarget target : WaitTarget.values()) {
            String name = "busy-" + target;
            LockClient client = bench.behindProxy();
            client.semaphore(name, 2).setMax(2); // avoids an extra exists request for the semaphore
            get(target.acquireAsync(client, name, AcquireOptions.waitForever())).close();
            until("the queue is empty", () -> target.entries(bench, name) == 0);
            bench.proxy.dropNextReplyTo(target == WaitTarget.LOCK ? FaultProxy.CREATE : FaultProxy.MULTI);
            bench.proxy.rejectNext(FaultProxy.EXISTS, FaultProxy.THROTTLED);
            get(target.acquireAsync(client, name, AcquireOptions.waitForever())).close();
            assertThat(bench.proxy.dropped())
                    .as("the fault was injected for " + target)
                    .isTrue();
            until("the request's entries are removed", () -> target.entries(bench, name) == 0);
        }
    }
}
