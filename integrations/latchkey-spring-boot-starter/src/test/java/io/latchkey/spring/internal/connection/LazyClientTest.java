package io.latchkey.spring.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests when the client retries connecting, with attempts that complete immediately. */
class LazyClientTest {
    private final AtomicInteger attempts = new AtomicInteger();

    /** Fails the first attempts, as a server does for an unknown access token. */
    private CompletionStage<String> connect(int failures) {
        return attempts.incrementAndGet() > failures
                ? CompletableFuture.completedFuture("client")
                : CompletableFuture.failedFuture(new ServiceUnavailableException("authentication failed"));
    }

    private LazyClient<String> client(Duration attemptTime, int failures) {
        return new LazyClient<>(
                "test", attemptTime, () -> connect(failures), client -> ConnectionState.CONNECTED, client -> {});
    }

    @Test
    void rejected_connection_is_not_retried_immediately() {
        try (LazyClient<String> rejected = client(Duration.ofDays(1), 10)) {
            rejected.onceOpen(client -> {});
            assertThat(attempts).hasValue(1);
        }
    }

    @Test
    void connection_is_retried_outside_the_common_pool_until_it_is_accepted() {
        try (LazyClient<String> late = client(Duration.ofMillis(1), 3)) {
            CompletableFuture<Boolean> inPool = new CompletableFuture<>();
            late.onceOpen(_ -> inPool.complete(ForkJoinTask.inForkJoinPool()));
            assertThat(inPool.join()).isFalse();
            assertThat(attempts).hasValue(4);
        }
    }
}
