package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More requests than a connection allows in flight. */
@Tag("e2e")
class BacklogTest extends ClientTestBase {
    private static final int REQUESTS = 2_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(100);

    @Test
    void backlogged_requests_do_not_fail_with_the_request_timeout() throws Exception {
        Duration session = Duration.ofMinutes(10); // pings queue behind the requests, which is slow under load
        LockClient client =
                bench.open(bench.options(bench.proxy.address(), session).requestTimeout(REQUEST_TIMEOUT));
        bench.proxy.holdNextRequest(FaultProxy.LIST);
        List<CompletableFuture<LockInfo>> inspections = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            inspections.add(client.lock("n" + i).inspectAsync().toCompletableFuture());
        }
        until("the first request is in flight", bench.proxy::held);
        CompletableFuture<?> healed = CompletableFuture.runAsync(
                bench.proxy::heal,
                CompletableFuture.delayedExecutor(10 * REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        for (CompletableFuture<LockInfo> inspection : inspections) {
            assertThat(get(inspection).queue()).isEmpty();
        }
        get(healed);
    }
}
