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
import org.junit.jupiter.api.Test;

/** More requests than a connection takes at once. */
class BacklogTest extends ClientTestBase {
    private static final int REQUESTS = 2_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(100);

    @Test
    void requests_behind_others_wait_longer_than_for_a_connection() throws Exception {
        Duration session = Duration.ofMinutes(10); // pings wait behind the requests, on a busy machine for long
        LockClient client =
                bench.open(bench.options(bench.proxy.address(), session).requestTimeout(REQUEST_TIMEOUT));
        bench.proxy.holdNextRequest(FaultProxy.LIST);
        List<CompletableFuture<LockInfo>> looks = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            looks.add(client.lock("n" + i).inspectAsync().toCompletableFuture());
        }
        until("the first is under way", bench.proxy::held);
        CompletableFuture<?> later = CompletableFuture.runAsync(
                bench.proxy::heal,
                CompletableFuture.delayedExecutor(10 * REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        for (CompletableFuture<LockInfo> look : looks) {
            assertThat(get(look).queue()).isEmpty();
        }
        get(later);
    }
}
