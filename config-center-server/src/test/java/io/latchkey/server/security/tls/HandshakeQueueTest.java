package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    @Test
    void newest_handshake_runs_first_and_an_abandoned_one_never_runs() throws InterruptedException {
        Vertx vertx = Vertx.vertx();
        try {
            HandshakeQueue queue = new HandshakeQueue(vertx, 1);
            BlockingQueue<String> ran = new LinkedBlockingQueue<>();
            Semaphore proceed = new Semaphore(0);
            queue.execute(new EmbeddedChannel(), () -> {
                ran.add("running");
                proceed.acquireUninterruptibly();
            });
            assertThat(ran.take()).isEqualTo("running");

            EmbeddedChannel abandoned = new EmbeddedChannel();
            queue.execute(new EmbeddedChannel(), () -> ran.add("oldest"));
            queue.execute(abandoned, () -> ran.add("abandoned"));
            queue.execute(new EmbeddedChannel(), () -> ran.add("newest"));
            abandoned.finish();
            proceed.release();

            assertThat(List.of(ran.take(), ran.take())).containsExactly("newest", "oldest");
        } finally {
            vertx.close().await();
        }
    }
}
