package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.session.NetworkLoop;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LoopPatienceTest {
    @AutoClose
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    @Test
    void clients_on_one_event_loop_share_the_limit() {
        AtomicLong seconds = new AtomicLong();
        NetworkLoop loop = NetworkLoop.on(vertx);
        LoopPatience slow = new LoopPatience(loop, () -> TimeUnit.SECONDS.toNanos(seconds.incrementAndGet()));
        LoopPatience other = new LoopPatience(NetworkLoop.on(vertx), () -> 0);

        CompletableFuture<Long> remaining = CompletableFuture.supplyAsync(
                () -> {
                    assertThat(slow.awaits(CompletableFuture.completedFuture(true)))
                            .isTrue();
                    return other.remainingNanos();
                },
                loop);

        assertThat(remaining.join()).isNegative();
    }
}
