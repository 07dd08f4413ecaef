package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void retained_thread_survives_garbage_collection_until_the_verticle_is_undeployed() throws Exception {
        String verticle = vertx.deployVerticle(context -> {
                    WorkerPool.retainAll(vertx);
                    return Future.succeededFuture();
                })
                .await();
        Thread first = threadOfNextTask();

        awaitClosingOfUnreachableExecutors();
        // The first pass may still have been closing other executors.
        awaitClosingOfUnreachableExecutors();

        assertThat(threadOfNextTask()).isSameAs(first);
        vertx.undeploy(verticle).await();
        Waiting.until("the thread exits", () -> !first.isAlive());
    }

    private Thread threadOfNextTask() {
        return WorkerPool.ROLLOUTS.run(vertx, Thread::currentThread).await();
    }

    private void awaitClosingOfUnreachableExecutors() throws Exception {
        Thread abandoned = vertx.createSharedWorkerExecutor("abandoned", 1)
                .executeBlocking(Thread::currentThread, false)
                .await();
        Waiting.until("Vert.x closes an unreachable executor", () -> {
            System.gc();
            return !abandoned.isAlive();
        });
    }
}
